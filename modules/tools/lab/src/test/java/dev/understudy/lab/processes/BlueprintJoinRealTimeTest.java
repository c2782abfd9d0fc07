package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.FenceKind;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.election.BullyMessage;
import dev.understudy.election.BullyNode;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each join stands for a process: it has its own port, event bus and folder. */
@Tag("real-time")
@Tag("thorough")
@Timeout(600)
class BlueprintJoinRealTimeTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Blueprint SHOP =
      Blueprint.of(Mode.QUORUM, () -> new BullyNode(TIMEOUT)).withTimeout(Duration.ofSeconds(3));

  @TempDir
  private Path data;

  private static ClusterFile listOf(String... names) {
    return ClusterFile.local("shop", TIMEOUT, List.of(names), 0);
  }

  private Cluster join(String name, ClusterFile list) {
    return DistributedCluster.join(
        JoinOptions.member(name, list, data.resolve(name), BullyMessage.class));
  }

  @Test
  @DisplayName("The same call starts a member in one process, and its storage in another")
  void parts() {
    Blueprint fenced = SHOP.fencedBy(FenceKind.EPOCH);
    ClusterFile list = listOf("athens", "storage").withAttached(fenced.attachedNodes());
    try (Cluster storage = fenced.start(join("storage", list), "athens");
        Cluster athens = fenced.start(join("athens", list), "athens")) {
      storage.runUntil(
          () -> !storage.state("storage", FencedStorage.State.class).accepted().isEmpty(), LIMIT);
      assertThat(athens.members()).containsExactly("athens");
    }
  }

  @Test
  @DisplayName("A refusal says what the list lacks, and a design without fences needs nothing more")
  void refusals() {
    try (Cluster here = join("athens", listOf("athens"))) {
      assertThatThrownBy(() -> SHOP.fencedBy(FenceKind.LEASE).start(here, "athens"))
          .hasMessageContainingAll("[storage, lock]", "withAttached");
      assertThatThrownBy(() -> SHOP.start(here, "cyrene")).hasMessageContaining("its own name");
      SHOP.start(here, "athens").runUntil(() -> !here.leaders().isEmpty(), LIMIT);
    }
  }

  @Test
  @DisplayName("An attached node keeps what it saves for the next process, and a client does not")
  void attached() {
    ClusterFile list = listOf("athens");
    for (int process = 0; process < 2; process++) {
      try (Cluster here = SHOP.start(join("athens", list), "athens")) {
        here.attach(StartCounter::new, "athens/../My counter");
        assertThat(here.state("athens/../My counter", Starts.class).count()).isEqualTo(process + 1);
        assertThat(here.join("athens/client", new StartCounter()).state().count())
            .isOne();
      }
    }
  }

  @Test
  @DisplayName("A member is not ready while a peer in reach has writes that it lacks")
  void ready() {
    Blueprint cart = Blueprint.activeActive(new ConflictStrategy.Siblings());
    ClusterFile list = listOf("athens", "cyrene");
    try (Cluster athens = cart.start(join("athens", list), "athens");
        Cluster cyrene = cart.start(join("cyrene", list), "cyrene")) {
      ProgressProbe.join(athens, "athens");
      ProgressProbe probe = ProgressProbe.join(cyrene, "cyrene");
      Supplier<String> verdict =
          () -> cyrene.await(probe.check().map("ready").otherwise(Throwable::getMessage));
      athens.cut("athens", "cyrene"); // only the nodes, and not their probes
      athens.tell("athens/alice", "athens", new Write("toy", "bear", Context.NONE));
      cyrene.runUntil(() -> verdict.get().equals("it has applied 0 of 1 entries"), LIMIT);
      athens.heal();
      cyrene.runUntil(() -> verdict.get().equals("ready"), LIMIT);
    }
  }

  record Starts(int count) {}

  private static final class StartCounter extends Node {
    private volatile Starts starts = new Starts(0);

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      starts = new Starts(load(Starts.class).orElse(starts).count() + 1);
      save(starts);
    }

    @Override
    public Starts state() {
      return starts;
    }
  }
}
