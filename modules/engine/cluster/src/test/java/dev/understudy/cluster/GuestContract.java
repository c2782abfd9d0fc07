package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.Truncated;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a node that runs inside another can rely on, in every world. */
abstract class GuestContract {
  record Note(int number) {}

  /** Host and guest save the same type, and so would overwrite each other. */
  abstract static class Keeper extends Node {
    final List<Object> heard = new ArrayList<>();
    Log<Note> log;
    Note loaded;

    @Override
    protected void onStart() {
      log = openLogAfterSnapshot(Note.class);
      loaded = load(Note.class).orElse(null);
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(ClientMessage.Request.class, (from, request) -> heard.add(request))
          .on(ConnectionRefused.class, (from, hint) -> heard.add(hint));
    }
  }

  static class Inner extends Keeper {
    record Ping() {}

    record State(String role) {}

    String shown = "";

    @Override
    protected Handlers handlers() {
      return super.handlers().on(Inner.Ping.class, (from, ping) -> reply(new Note(1)));
    }

    @Override
    public State state() {
      return new State(shown);
    }
  }

  static class Outer extends Keeper {
    record Ping() {}

    private final Node inner;

    Outer(Node inner) {
      this.inner = inner;
    }

    @Override
    protected Handlers handlers() {
      return super.handlers()
          .hosts("inner", inner, heard::add)
          .on(Outer.Ping.class, (from, ping) -> reply(new Note(2)));
    }
  }

  @AutoClose
  Cluster cluster;

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster().start(() -> new Outer(new Inner()), "athens", "byzantium");
  }

  final <N extends Node> N athens(Class<N> type) {
    return cluster.read("athens", type, node -> node);
  }

  final <N extends Node> void inTurnOf(Class<N> type, Consumer<N> action) {
    N node = athens(type);
    cluster.await(node.begin(done -> {
      action.accept(node);
      done.complete();
    }));
  }

  private List<Object> heard(Class<? extends Keeper> type) {
    return cluster.read("athens", type, node -> List.copyOf(node.heard));
  }

  @Test
  void eachAsksAndAnswersByClassAndNotByName() {
    for (Node asker : List.of(athens(Inner.class), athens(Outer.class))) {
      assertThat(cluster.await(asker.ask("byzantium", new Inner.Ping(), Probe.LONG, Note.class)))
          .isEqualTo(new Note(1));
      assertThat(cluster.await(asker.ask("byzantium", new Outer.Ping(), Probe.LONG, Note.class)))
          .isEqualTo(new Note(2));
    }
  }

  @Test
  void theHostGetsRequestsAndBothGetHints() {
    Record request = new ClientMessage.Request("alice", 1, null);
    cluster.tell("alice", "athens", request);
    cluster.tell("alice", "athens", new ConnectionRefused());
    cluster.runUntil(() -> heard(Outer.class).size() == 2, Probe.LONG);
    assertThat(heard(Inner.class)).containsExactly(new ConnectionRefused());
  }

  @Test
  void timersOfOneNameStayApart() {
    Outer host = athens(Outer.class);
    inTurnOf(Inner.class, inner -> {
      host.setTimer("tick", Duration.ofMillis(2), () -> host.heard.add("host"));
      inner.cancelTimer("tick");
      inner.setTimer("tick", Duration.ofMillis(1), () -> host.heard.add("guest"));
    });
    cluster.runUntil(() -> heard(Outer.class).size() == 2, Probe.LONG);
  }

  @Test
  void onlyTheHostLearnsThatTheGuestLeads() {
    inTurnOf(Inner.class, inner -> {
      inner.shown = "LEADER";
      inner.traceRole("leader", 3);
    });
    assertThat(cluster.leaders()).isEmpty();
    assertThat(cluster.trace().events()).noneMatch(TraceEvent.RoleChanged.class::isInstance);
    assertThat(cluster.view().toString()).contains("leader, epoch 3");
    assertThat(cluster.read(Inner.class, Node::self)).containsOnlyKeys("athens", "byzantium");
    assertThat(cluster.state("athens", Inner.State.class).role()).isEqualTo("LEADER");

    inTurnOf(Inner.class, inner -> inner.shown = "PRE_CANDIDATE");
    assertThat(cluster.view().toString()).contains("pre-candidate");
    assertThat(heard(Outer.class)).as("only views read the field").containsExactly("leader");
  }

  @Test
  void whatEachSavedSurvivesTheSnapshotsOfTheHost() {
    inTurnOf(Inner.class, inner -> {
      inner.save(new Note(10));
      List.of(1, 2, 3).forEach(number -> inner.log.append(new Note(number)));
      inner.log.truncate(1);
    });
    inTurnOf(Outer.class, host -> {
      host.save(new Note(20));
      host.log.append(new Note(21));
      host.log.compact(1, List.of(new Note(21)));
    });
    cluster.runUntil(
        () -> cluster.read("athens", Outer.class, host -> !host.log.isCompacting()), Probe.LONG);
    cluster.crash("athens");
    cluster.restart("athens");
    inTurnOf(Inner.class, inner -> inner.log.append(new Note(4)));
    inTurnOf(Outer.class, host -> host.log.replace(7, List.of(new Note(22))));
    cluster.crash("athens");
    cluster.restart("athens");

    assertThat(athens(Inner.class).log.entries()).containsExactly(new Note(1), new Note(4));
    assertThat(athens(Inner.class).loaded).isEqualTo(new Note(10));
    assertThat(athens(Outer.class).log.lastIndex()).isEqualTo(7);
    assertThat(athens(Outer.class).loaded).isEqualTo(new Note(20));
    assertThat(cluster.trace().events())
        .noneMatch(it -> it instanceof TraceEvent.Saved one && one.saved() instanceof Truncated);
  }

  final void checkThatTheDiskGrowsLinearly(Callable<Long> bytes) throws Exception {
    Consumer<Inner> hundredElections = inner -> {
      for (int term = 0; term < 100; term++) {
        inner.save(new Note(term));
        inner.log.append(new Note(term));
      }
    };
    inTurnOf(Inner.class, hundredElections);
    long first = bytes.call();
    for (int i = 1; i < 10; i++) {
      inTurnOf(Inner.class, hundredElections);
    }
    assertThat(bytes.call()).isGreaterThan(first).isLessThan(11 * first);
  }

  @Test
  void theGuestEndsWithItsHost() {
    Inner inner = athens(Inner.class);
    cluster.crash("byzantium");
    Future<Note> open = inner.ask("byzantium", new Inner.Ping(), Probe.LONG, Note.class);
    cluster.crash("athens");
    cluster.await(inner.endOfLife());
    assertThatThrownBy(() -> cluster.await(open)).hasStackTraceContaining("crashed or stopped");
  }

  final void checkRefused(Node guest, String reason) {
    assertThatThrownBy(() -> cluster.attach(() -> new Outer(guest), "cyrene"))
        .hasMessageContainingAll(guest.getClass().getName(), reason);
  }

  @Test
  void aClashNamesTheGuest() {
    checkRefused(new Puppet(Outer.Ping.class), "both handle " + Outer.Ping.class.getName());
  }

  @Test
  void aUsedGuestIsNamed() {
    checkRefused(athens(Inner.class), "'athens' has used this instance");
  }

  @Test
  void aGuestHasNoGuest() {
    checkRefused(new Outer(new Inner()), "cannot host another node");
  }
}
