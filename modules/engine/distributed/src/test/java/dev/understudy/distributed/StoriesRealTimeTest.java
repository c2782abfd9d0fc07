package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.scenario.RaftScenarios;
import dev.understudy.replica.scenario.ReplicationScenarios;
import dev.understudy.replication.ReplicationMessage;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The stories of {@code ./lab sim} about Raft and replication, which are written against the verbs of a
 * cluster, in real time.
 */
@Tag("real-time")
@Timeout(600)
class StoriesRealTimeTest {
  private static final List<String> CITIES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus", "faiyum", "gortyn");

  @TempDir
  private Path data;

  private int worlds; // guarded by this

  /** How many members a story starts. */
  private static int members(Scenario story) {
    return story.name().equals("raft-figure-7") ? 7 : 3;
  }

  /** What was seen instead of a good end; "" if it ended well. */
  private static String tell(Scenario story, Function<Scenario, Cluster> world) {
    try (Cluster cluster = world.apply(story)) {
      Verdict verdict = story.story().play(cluster);
      return verdict.holds() ? "" : story.name() + ": " + verdict.seen();
    }
  }

  /** Tells all of them at once, since they mostly wait. */
  private static void assertAllEndWell(Function<Scenario, Cluster> world) {
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<CompletableFuture<String>> told = Stream.concat(
              RaftScenarios.all().stream(), ReplicationScenarios.all().stream())
          .filter(story -> story.whyVirtualTime().isEmpty())
          .map(story -> CompletableFuture.supplyAsync(() -> tell(story, world), threads))
          .toList();
      assertThat(told).hasSizeGreaterThanOrEqualTo(8);
      assertThat(told.stream().map(CompletableFuture::join)).containsOnly("");
    } finally {
      threads.shutdownNow();
    }
  }

  /** One after the other, or two choose the same free port. */
  private synchronized Cluster onTheEventBus(Scenario story) {
    boolean isRaft = story.name().startsWith("raft");
    return Cluster.placed(
        new SeveralPlacements(
            data.resolve("world " + ++worlds), // a member goes on with the data that it finds
            CITIES.subList(0, members(story)),
            List.of("alice", "operator", "past"),
            isRaft ? RaftMessage.class : ReplicationMessage.class,
            isRaft ? new RaftMessage.PreVote(0, 0) : new ReplicationMessage.Survey(0)),
        Vertx.vertx());
  }

  @Test
  @Tag("thorough")
  @DisplayName("The stories of Raft and replication end well on the event loops of this process")
  void onEventLoops() {
    assertAllEndWell(story -> Cluster.local());
  }

  @Test
  @Tag("thorough")
  @DisplayName("They also do on real disks and the event bus that connects processes")
  void onTheEventBus() {
    assertAllEndWell(this::onTheEventBus);
  }
}
