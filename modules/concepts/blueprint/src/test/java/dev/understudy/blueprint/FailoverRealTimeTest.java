package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.storage.Command;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Waits for events, and judges only what holds under any delay. */
class FailoverRealTimeTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir
  Path folder;

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("dev.understudy.blueprint.Combination#four")
  @DisplayName("Four designs survive a paused and a crashed leader on event loops")
  void four(Combination design) {
    failOver(design);
  }

  @ParameterizedTest
  @MethodSource("others")
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("So do the other twenty")
  void twenty(Combination design) {
    failOver(design);
  }

  static Stream<Combination> others() {
    return Combination.all().filter(design -> Combination.four().noneMatch(design::equals));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A backup in a folder takes the data from virtual time to event loops")
  void restore() {
    Vertx vertx = Vertx.vertx();
    Blueprint design = new Combination("quorum", "bully", "epoch").blueprint();
    try (Cluster old = design.start(Cluster.simulated(1), "a", "b", "c")) {
      var vault = DirectoryTarget.in(vertx, folder);
      served(old, new Command.Put("toy", "bear"));
      BlueprintBackups.of("shop", vault, new SettableClock()).full(old);
      try (Cluster next = design.restoring(Restore.from(vault)).start(Cluster.local(), "x", "y")) {
        assertThat(served(next, new Command.Get("toy"))).isEqualTo(Outcome.ok("bear"));
      }
    } finally {
      vertx.close().await();
    }
  }

  private void failOver(Combination design) {
    try (Cluster cluster = design.blueprint().start(Cluster.local(folder), "a", "b", "c")) {
      for (String key : new String[] {"pause", "crash"}) {
        served(cluster, new Command.Put(key, "bear"));
        String old = cluster.awaitLeader();
        long fault =
            cluster.begin(key.equals("pause") ? new Fault.Pause(old) : new Fault.Crash(old, null));
        long alone = cluster.begin(new Fault.Isolate(old)); // or it may win again after a reboot
        cluster.runUntil(
            "another member leads",
            () -> cluster.leaders().stream().anyMatch(name -> !name.equals(old)),
            LIMIT);
        if (!design.mode().equals("sync")) {
          served(cluster, new Command.Put("during " + key, "fox"));
        }
        cluster.end(alone);
        cluster.end(fault);
        Outcome<String> read = served(cluster, new Command.Get(key));
        if (!design.mode().equals("async")) {
          assertThat(read).isEqualTo(Outcome.ok("bear"));
        }
      }
      if (design.fence().equals("epoch")) {
        assertThat(cluster.state(Blueprint.STORAGE, FencedStorage.State.class).overwritten())
            .isZero();
      }
    }
  }

  /** Waits for service: on a stalled machine, the client's own deadline may pass first. */
  private static Outcome<String> served(Cluster cluster, Command command) {
    AtomicReference<Outcome<String>> last = new AtomicReference<>();
    cluster.runUntil(
        command + " is answered",
        () -> {
          last.set(cluster.await(cluster.client("alice").execute(command)));
          return last.get().isOk();
        },
        LIMIT);
    return last.get();
  }
}
