package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultEnded;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a node and a cluster promise in every world. */
abstract class NodeContract {

  @AutoClose
  private Cluster cluster;

  private Probe prober;

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster();
    cluster.start(Probe::new, "athens", "byzantium", "cyrene");
    prober = cluster.join("prober", new Probe());
  }

  private Probe.State state(String name) {
    return cluster.state(name, Probe.State.class);
  }

  private boolean answers(String name) {
    return cluster.await(Probes.ping(prober, name, 1, Probe.LONG)).isOk();
  }

  private boolean isSilent(String name) {
    return !cluster.await(Probes.ping(prober, name, 1, Probe.SHORT)).isOk();
  }

  private Outcome<Probe.Message.Kept> keep(String name, long number) {
    return cluster.await(prober.keepAt(name, number, Probe.LONG));
  }

  private void until(BooleanSupplier condition) {
    cluster.runUntil(condition, Probe.LONG);
  }

  @Test
  @DisplayName("What a handler asks for is done after it, and nothing is said before it is durable")
  void durableBeforeVisible() {
    for (long n = 1; n <= 20; n++) {
      assertThat(keep("athens", n)).isEqualTo(Outcome.ok(new Probe.Message.Kept(n)));
    }
    assertThat(DurableBeforeVisible.violation(cluster.trace())).isEmpty();
  }

  /** Takes its time to answer a ping, and has no answer to a negative number. */
  private static final class Slow extends Probe {
    @Override
    protected Handlers handlers() {
      return Handlers.of(Message.class)
          .on(Message.Ping.class, (from, ping) -> replyWhen(pong(ping.number())))
          .answers(Message.Pong.class, Message.Keep.class, Message.Kept.class);
    }

    private Future<Message.Pong> pong(long number) {
      Promise<Message.Pong> pong = Promise.promise();
      setTimer("pong", Duration.ofMillis(5), () -> {
        if (number < 0) {
          pong.fail("negative");
        } else {
          pong.complete(new Message.Pong(number));
        }
      });
      return pong.future();
    }
  }

  @Test
  @DisplayName("An answer that takes time reaches the node that asked; if it fails there is none")
  void lateAnswer() {
    cluster.attach(Slow::new, "delphi");
    assertThat(cluster.await(Probes.ping(prober, "delphi", 3, Probe.LONG)))
        .isEqualTo(Outcome.ok(new Probe.Message.Pong(3)));
    assertThat(cluster.await(Probes.ping(prober, "delphi", -3, Probe.SHORT)))
        .isEqualTo(Outcome.unknown("no answer from delphi"));
  }

  private static Future<Probe.Message.Pong> pong(Node asker, String to, Duration timeout) {
    return asker.ask(to, new Probe.Message.Ping(5), timeout, Probe.Message.Pong.class);
  }

  @Test
  @DisplayName("Code outside a node asks through it, one request after another")
  void askFromOutside() {
    Future<Probe.Message.Pong> second =
        pong(prober, "athens", Probe.LONG).compose(first -> pong(prober, "cyrene", Probe.LONG));
    assertThat(cluster.await(second)).isEqualTo(new Probe.Message.Pong(5));
  }

  @Test
  @DisplayName("A request without an answer fails with a timeout that names the silent node")
  void askInVain() {
    cluster.crash("athens");
    assertThat(cluster.await(
            pong(prober, "athens", Probe.SHORT).<Throwable>mapEmpty().otherwise(e -> e)))
        .isInstanceOf(TimeoutException.class)
        .hasMessage("no answer from athens within 200 ms");
  }

  @Test
  @DisplayName("When a handler asks, the callbacks of its future may save and send")
  void askFromAHandler() {
    cluster.await(prober.begin(done -> {
      pong(prober, "athens", Probe.LONG).onSuccess(pong -> {
        prober.save(new Probe.Number(pong.number()));
        prober.send("cyrene", new Probe.Message.Keep(pong.number()));
      });
      done.complete();
    }));
    until(() -> state("cyrene").kept() == 5);
    assertThat(DurableBeforeVisible.violation(cluster.trace())).isEmpty();
  }

  @Test
  @DisplayName("A crash fails the requests of outside code, and runs no callback of the node's own")
  void askAndCrash() {
    cluster.crash("athens");
    Future<?> outside = pong(prober, "athens", Probe.LONG);
    Future<?> own = cluster.await(
        prober.<Future<?>>begin(done -> done.complete(pong(prober, "athens", Probe.LONG))));
    cluster.crash("prober");
    assertThat(outside.cause()).hasMessageContaining("has crashed or stopped");
    assertThat(own.isComplete()).isFalse();
    assertThat(pong(prober, "cyrene", Probe.LONG).cause()).hasMessageContaining("has crashed");
  }

  @Test
  @DisplayName("A node that has not started cannot ask, and says how to start it")
  void askTooEarly() {
    assertThat(pong(new Probe(), "athens", Probe.LONG).cause())
        .hasMessageContaining("cluster.join");
  }

  @Test
  @DisplayName("What was said survives a crash; every field is forgotten, what was saved is back")
  void crashAndRestart() {
    keep("athens", 7);
    assertThat(answers("athens")).isTrue();
    keep("athens", 8);
    cluster.crash("athens");
    assertThat(cluster.await(prober.keepAt("athens", 9, Probe.SHORT)))
        .isEqualTo(Outcome.unknown("no answer from athens"));
    cluster.restart("athens");
    assertThat(state("athens").kept()).isEqualTo(8);
    assertThat(state("athens").log()).containsExactly(7L, 8L);
    assertThat(state("athens").heard()).isEmpty();
    assertThat(answers("athens")).isTrue();
  }

  @Test
  @DisplayName("Events that come together, or while the disk works, share one flush")
  void groupCommit() {
    cluster.pause("athens"); // or in real time it could be done with each before the next is said
    cluster.await(Probes.tell(prober, "athens", 1, 100));
    assertThat(answers("byzantium")).as("all has been said").isTrue();
    cluster.resume("athens");
    while (state("athens").kept() < 100) {
      assertThat(answers("athens")).isTrue();
    }
    assertThat(answers("athens")).as("the last flush is over").isTrue();
    List<TraceEvent.Flushed> flushes = cluster.trace().events().stream()
        .filter(TraceEvent.Flushed.class::isInstance)
        .map(TraceEvent.Flushed.class::cast)
        .toList();
    assertThat(flushes.stream().mapToInt(TraceEvent.Flushed::records).sum()).isEqualTo(200);
    assertThat(flushes.size()).isLessThan(100);
  }

  @Test
  @DisplayName("A timer set again replaces itself, and a cancelled one never fires")
  void timers() {
    cluster.await(Probes.timers(prober));
    assertThat(state("prober").heard()).containsExactly("second");
  }

  @Test
  @DisplayName("No timer outlives a crash")
  void timersDieWithTheNode() {
    Probe delphi = cluster.join("delphi", new Probe());
    cluster.await(Probes.timer(delphi, Duration.ofMillis(20)));
    cluster.crash("delphi");
    List<String> heard =
        delphi.state().heard(); // on a busy machine the timer may have fired before
    cluster.runFor(Duration.ofMillis(60));
    assertThat(delphi.state().heard()).isEqualTo(heard);
  }

  @Test
  @DisplayName("A paused node says nothing, and afterwards misses nothing that waited for it")
  void pause() {
    cluster.pause("athens");
    Future<Outcome<Probe.Message.Kept>> asked = prober.keepAt("athens", 5, Probe.SHORT);
    assertThat(cluster.await(asked)).isEqualTo(Outcome.unknown("no answer from athens"));
    cluster.resume("athens");
    assertThat(answers("athens")).isTrue();
    assertThat(state("athens").kept()).isEqualTo(5);
  }

  @Test
  @DisplayName("A pause with a duration ends by itself")
  void shortPause() {
    cluster.pause("athens", Duration.ofMillis(100));
    assertThat(answers("athens")).isTrue();
    until(() -> cluster.trace().events().stream().anyMatch(FaultEnded.class::isInstance));
  }

  @Test
  @DisplayName("Isolated means both ways, a cut one way, a partition between its groups only")
  void network() {
    Probe byzantium = cluster.join("guest", new Probe());
    cluster.isolate("athens");
    assertThat(isSilent("athens")).isTrue();
    assertThat(answers("byzantium")).isTrue();
    cluster.heal();
    assertThat(answers("athens")).isTrue();
    cluster.cut("athens", "prober");
    assertThat(cluster.await(prober.keepAt("athens", 3, Probe.SHORT)).isOk()).isFalse();
    until(() -> state("athens").kept() == 3); // it heard, but its answer was lost
    cluster.heal();
    cluster.partition("athens prober", "byzantium guest");
    assertThat(answers("athens")).isTrue();
    assertThat(isSilent("byzantium")).isTrue();
    assertThat(answers("cyrene")).as("in no group").isTrue();
    assertThat(cluster.await(Probes.ping(byzantium, "byzantium", 1, Probe.LONG)).isOk())
        .isTrue();
    cluster.heal();
    assertThat(answers("byzantium")).isTrue();
    List<FaultKind> kinds = cluster.trace().events().stream()
        .filter(FaultBegan.class::isInstance)
        .map(event -> ((FaultBegan) event).kind())
        .toList();
    assertThat(kinds).containsExactly(FaultKind.PARTITION, FaultKind.CUT, FaultKind.PARTITION);
  }

  @Test
  @DisplayName("With loss some messages arrive and some do not, and the trace says which")
  void loss() {
    cluster.lose(0.5);
    cluster.await(Probes.tell(prober, "athens", 1, 200));
    cluster.heal();
    assertThat(answers("athens")).isTrue();
    long lost = cluster.trace().events().stream()
        .filter(event -> event instanceof TraceEvent.Dropped d && d.reason().equals("loss"))
        .filter(event -> event.where().equals("athens"))
        .count();
    assertThat(lost).isBetween(50L, 150L);
    assertThat(state("athens").log()).hasSize(200 - (int) lost);
  }

  @Test
  @DisplayName("A duplicate is handled twice, an answer only once")
  void duplicates() {
    cluster.network().duplication(1);
    assertThat(keep("athens", 4).isOk()).isTrue();
    cluster.network().heal();
    while (state("athens").log().size() < 2) {
      assertThat(answers("athens")).isTrue();
    }
    assertThat(state("athens").log()).containsExactly(4L, 4L);
  }

  @Test
  @DisplayName("A slow node answers late, and is quick again afterwards")
  void slow() {
    cluster.slow("athens", Duration.ofMillis(30));
    Duration before = cluster.now();
    for (int i = 0; i < 3; i++) {
      assertThat(answers("athens")).isTrue();
    }
    assertThat(cluster.now().minus(before)).isGreaterThanOrEqualTo(Duration.ofMillis(90));
    cluster.slow("athens", Duration.ZERO);
    assertThat(answers("athens")).isTrue();
  }

  @Test
  @DisplayName("A skewed wall clock is off by what it was told")
  void skew() {
    cluster.skew("athens", Duration.ofMinutes(-5));
    assertThat(prober.wallClock().minusSeconds(290)).isAfter(clockOf("athens"));
    cluster.skew("athens", Duration.ZERO);
    assertThat(prober.wallClock().minusSeconds(10)).isBefore(clockOf("athens"));
    assertThat(cluster.trace().events())
        .filteredOn(FaultEnded.class::isInstance)
        .hasSize(1);
  }

  private java.time.Instant clockOf(String name) {
    return cluster.nodeOf(name).wallClock();
  }

  @Test
  @DisplayName("A fault as a value begins and ends alone, in every world")
  void faultsAsValues() {
    long crash = cluster.begin(new Fault.Crash("athens", null));
    assertThat(cluster.begin(new Fault.Crash("athens", null))).isZero();
    assertThat(cluster.isRunning("athens")).isFalse();
    assertThat(isSilent("athens")).isTrue();
    cluster.end(crash);
    until(() -> cluster.isRunning("athens"));
    assertThat(answers("athens")).isTrue();
    long pause = cluster.begin(new Fault.Pause("athens"));
    long cut = cluster.begin(new Fault.Broken("athens", "prober"));
    cluster.end(pause);
    assertThat(isSilent("athens")).isTrue();
    cluster.end(cut);
    assertThat(answers("athens")).isTrue();
    cluster.begin(new Fault.RegionLoss(List.of("athens", "byzantium"), false));
    assertThat(isSilent("athens")).isTrue();
    cluster.heal();
    assertThat(answers("athens")).isTrue();
    long slow = cluster.begin(
        new Fault.Delay(new Fault.Traffic("", "athens", "Ping"), Probe.LONG, Probe.LONG, 0));
    assertThat(isSilent("athens")).isTrue();
    cluster.end(slow);
    assertThat(answers("athens")).as("what was late is not waited for").isTrue();
    cluster.begin(new Fault.Step("athens", Duration.ofMinutes(-5)));
    assertThat(prober.wallClock().minusSeconds(290)).isAfter(clockOf("athens"));
    cluster.begin(new Fault.Flapping(
        new Fault.Isolate("athens"), Duration.ofMillis(700), Duration.ofMillis(700)));
    until(() -> isSilent("athens"));
    until(() -> !isSilent("athens"));
    long region = cluster.begin(new Fault.RegionLoss(List.of("byzantium"), true));
    assertThat(cluster.isRunning("byzantium")).isFalse();
    cluster.heal();
    assertThat(isSilent("byzantium")).as("no network brings the power back").isTrue();
    cluster.end(region);
    until(() -> cluster.isRunning("byzantium"));
    assertThat(answers("byzantium")).isTrue();
    assertThat(answers("athens")).isTrue();
  }

  @Test
  @DisplayName("Wrong verbs say what was wrong and what to do")
  void misuse() {
    assertThatThrownBy(() -> cluster.crash("sparta"))
        .hasMessage("there is no 'sparta' here, only athens, byzantium, cyrene, prober");
    assertThatThrownBy(() -> cluster.restart("athens")).hasMessageContaining("crash it first");
    assertThatThrownBy(() -> cluster.start(Probe::new, "athens")).hasMessageContaining("already");
    assertThatThrownBy(() -> cluster.start(Probe::new, " ")).hasMessageContaining("blank");
    cluster.crash("prober");
    assertThatThrownBy(() -> cluster.restart("prober")).hasMessageContaining("not a member");
    assertThatThrownBy(() -> cluster.pause("sparta")).hasMessageContaining("no 'sparta' here");
  }

  @Test
  @DisplayName("A crash, pause or slowness of a node that is down has no effect, now or later")
  void faultOfCrashedNode() {
    cluster.crash("athens");
    cluster.crash("athens");
    cluster.pause("athens");
    cluster.pause("athens", Duration.ofHours(1));
    cluster.slow("athens", Duration.ofHours(1));
    assertThat(cluster.trace().events())
        .filteredOn(FaultBegan.class::isInstance)
        .hasSize(1);

    cluster.restart("athens");
    assertThat(answers("athens")).isTrue();
  }

  @Test
  @DisplayName("A node without a handler for one of its messages does not start")
  void missingHandler() {
    Node incomplete = new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of(Probe.Message.class).on(Probe.Message.Ping.class, (from, ping) -> {});
      }

      @Override
      public Record state() {
        return new Probe.Number(0);
      }
    };
    assertThatThrownBy(() -> cluster.join("delphi", incomplete))
        .hasMessageContaining("node 'delphi' has no handler for Keep, Kept, Pong");
  }
}
