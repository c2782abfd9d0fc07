package dev.understudy.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.storage.KeyValueStore;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OwnNodesChaosTest {
  record Add(int amount) {}

  static final class Counter extends Node {
    int total;
    boolean isBusy;

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Add.class, (from, add) -> {
        total += add.amount();
        isBusy = true;
        setTimer("rest", Duration.ofMillis(1), () -> isBusy = false);
        if (from.equals("anna")) {
          peers().forEach(peer -> send(peer, add));
        }
      });
    }
  }

  static final class Store extends Node {
    final KeyValueStore data = new KeyValueStore();

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(
              Request.class,
              (from, request) ->
                  reply(new Done(request.sequence(), data.apply(request.command()))));
    }
  }

  static final class InRole extends Node {
    private final String name;

    InRole(String name) {
      this.name = name;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      setTimer("role", Duration.ofMillis(10), () -> traceRole(name, 1));
    }
  }

  static final class Untraced extends Node {
    final String role;

    Untraced(String role) {
      this.role = role;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }
  }

  private final Chaos counters = Chaos.of(Counter::new, "a", "b")
      .action("anna adds %d", (cluster, n) -> cluster.tell("anna", "a", new Add(n)));

  @Test
  @DisplayName(
      "A promise that needs a fault to break is kept without it, and shrunk to two steps with it")
  void shrinks() {
    Chaos agree = counters.eventually(
        "all agree",
        cluster -> cluster.read(Counter.class, node -> node.total).values().stream()
                .distinct()
                .count()
            == 1);
    assertThat(agree.search(5).text())
        .startsWith("All 5 runs kept the promise: all agree.\nEach had no faults");

    Findings findings = agree.faults(Fault.Partition.class).search(10);
    assertThat(findings.text()).contains("broke the promise: all agree.", "partition", "total=0");
    assertThat(findings.report()).containsOnlyOnce("anna adds");
    assertThat(findings.html()).contains("<img");
    assertThatThrownBy(findings::assertKept).hasMessage(findings.text());
    assertThat(findings.diagram().svg()).contains(">partition: ");
    assertThat(findings.drawing(d -> d.without("partition")).diagram().svg())
        .doesNotContain(">partition: ");
    assertThat(findings.html()).contains(findings.diagram().html());
  }

  @Test
  @DisplayName(
      "A promise that is broken for one millisecond is caught, with the message that broke it")
  void brief() {
    Findings findings = counters
        .always("b rests", cluster -> !cluster.read("b", Counter.class, node -> node.isBusy))
        .search(10);
    assertThat(findings.failures()).isEqualTo(10);
    assertThat(findings.text())
        .contains("highlighted: #2 a -> b Add", "We promised \"b rests\", but it");
  }

  @Test
  @DisplayName(
      "A promise about leaders is no pass if the nodes have another word for them, or none")
  void leaders() {
    assertThat(oneLeader(() -> new InRole("leader")).failures()).isEqualTo(2);
    assertThatThrownBy(oneLeader(() -> new InRole("master"))::assertKept)
        .hasMessageContainingAll("is unknown", "the roles [master]", "traceRole(");
    assertThatThrownBy(oneLeader(Counter::new)::assertKept)
        .hasMessageContainingAll("is unknown", "no role");
    assertThatThrownBy(oneLeader(() -> new Untraced("leader"))::assertKept)
        .hasMessageContainingAll("is unknown", "the roles [leader]");
    oneLeader(() -> new Untraced("pre-candidate")).assertKept();
    oneLeader(() -> new InRole("Candidate")).assertKept();
    oneLeader(() -> new InRole("standby")).assertKept();
    Chaos.of(() -> new InRole("master"), "a")
        .always("it runs", cluster -> cluster.isRunning("a"))
        .once("somebody looks", Cluster::leaders)
        .search(2)
        .assertKept();
  }

  private static Findings oneLeader(Supplier<Node> node) {
    return Chaos.of(node, "a", "b")
        .always("one leader", cluster -> cluster.leaders().size() <= 1)
        .search(2);
  }

  @Test
  @DisplayName("A search that finds nothing states its bounds, and a longer one sees more")
  void bounds() {
    Chaos late = counters
        .faults(Fault.Pause.class)
        .always("early", cluster -> cluster.now().toSeconds() < 3);
    assertThat(late.search(2).summary())
        .contains("All 2 runs kept", "1 to 4 faults (Pause) within 1000 ms", "during(...)");
    assertThat(late.during(Duration.ofSeconds(5)).search(2).failures()).isEqualTo(2);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A fault that the healing cuts short is not shown with its full length")
  void cutShort() {
    Chaos paused = Chaos.of(Counter::new, "a")
        .faults(Fault.Pause.class)
        .eventually("no pause", cluster -> !cluster.trace().text().contains("FAULT pause"));
    assertThat(paused.search(3).report()).contains("pause: a, until all is healed");
  }

  @Test
  @DisplayName("A store in memory is linearizable until it loses its machine")
  void keyValue() {
    Chaos store = Chaos.of(Store::new, "a").keyValueClients();
    store.search(5).assertKept();
    assertThat(store.faults(Fault.Crash.class).search(5).report()).contains("is not linearizable");
    assertThat(store.faults(Fault.DiskLost.class).search(5).report())
        .contains("is not linearizable", "shrunk to 2 of");
  }

  @Test
  @DisplayName("A store that never answers does not pass, nor does a node that throws")
  void provesSomething() {
    Chaos dead = Chaos.of(cluster -> cluster.start(Store::new, "a").crash("a"));
    assertThat(dead.keyValueClients().search(1).summary())
        .contains("broke the promise: the store answers");
    assertThat(Chaos.of(Counter::new, "a").keyValueClients().search(1).report())
        .contains("nothing throws an exception", "none of its messages");
  }

  @Test
  @DisplayName("A story is played with every seed, and one that does not repeat is reported")
  void stories() {
    assertThat(Chaos.seeds(9, "odd", cluster -> cluster.trace().seed() % 2 == 1).report())
        .isEqualTo("4 of 9 runs broke the promise: odd.\nThe shortest of them has seed 2.");
    AtomicInteger shared = new AtomicInteger();
    assertThatThrownBy(Chaos.seeds(2, "later", cluster -> shared.incrementAndGet() > 1)::report)
        .hasMessageContaining("keep all state in the nodes");
  }

  @Test
  @DisplayName("A search that could not do what was asked is refused")
  void refuses() {
    assertThatThrownBy(() -> counters.search(0)).hasMessageContaining("give 1 to");
    assertThatThrownBy(() -> counters.faults(Fault.Bridge.class).search(1))
        .hasMessageContaining("start more nodes");
  }

  @Test
  @DisplayName("A history that was not kept is neither linearizable nor a broken promise")
  void unjudgedHistory() {
    Findings findings = Chaos.of(cluster -> {
          cluster.keep(Keep.NOTHING);
          cluster.start(Store::new, "a");
        })
        .keyValueClients()
        .faults(Fault.Crash.class)
        .search(5);
    assertThat(findings.summary())
        .isEqualTo("The verdict on 5 of 5 runs is unknown: the checker gave up.");
    assertThatThrownBy(findings::assertKept).hasMessageContaining("the trace has no calls");
  }

  @Test
  @DisplayName("A batch without runs has a problem")
  void noRuns() {
    assertThat(Batch.of(new KeeperSubject(Keeper::new), 1, 0).problems())
        .anyMatch(problem -> problem.contains("unknown, because nothing was run"));
  }
}
