package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SendDuringSyncScenarioTest {
  private record Line(String text) {}

  /** Lets the line "early" leave during a sync. */
  private static final class Eager extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected boolean mayLeaveDuringSync(Record message) {
      return message.equals(new Line("early"));
    }

    Future<Void> turn(Consumer<Eager> more) {
      return begin(done -> {
        append(new Line("entry"));
        send("rome", new Line("late"));
        send("rome", new Line("early"));
        more.accept(this);
        done.complete();
      });
    }
  }

  /** What was sent, and when the turn was durable. */
  private static List<String> order(Consumer<Eager> more) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.join("rome", new Puppet(Line.class));
      Eager eager = new Eager();
      cluster.start(() -> eager, "athens");
      cluster.await(eager.turn(more));
      return cluster.trace().events().stream()
          .flatMap(event -> event instanceof TraceEvent.Sent sent
              ? Stream.of(((Line) sent.message()).text())
              : event instanceof TraceEvent.Flushed ? Stream.of("durable") : Stream.empty())
          .toList();
    }
  }

  @Test
  @DisplayName("Only the messages that a node names leave while its entries are synced")
  void entries() {
    assertThat(order(node -> {})).containsExactly("early", "durable", "late");
  }

  @Test
  @DisplayName("Nothing leaves early in a turn that saves a term or cuts the log")
  void otherRecords() {
    assertThat(order(node -> node.save(new Line("term"))))
        .containsExactly("durable", "late", "early");
    assertThat(order(node -> node.truncateLog(0))).containsExactly("durable", "late", "early");
  }
}
