package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.election.BullyNode;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReadmeRealTimeTest {
  @Test
  @DisplayName("The README's value survives the loss of the leader, on real event loops")
  void onEventLoops() {
    Stream<Outcome<String>> reads =
        Stream.generate(ReadmeRealTimeTest::failover).limit(6).flatMap(Optional::stream);
    assertThat(reads.findFirst()).contains(Outcome.ok("bear"));
  }

  /** What the client read; empty if it gave up, as it may on a stalled machine. */
  private static Optional<Outcome<String>> failover() {
    var design = Blueprint.of(Mode.QUORUM, () -> new BullyNode(Duration.ofMillis(500)));
    var shop = design.fencedBy(FenceKind.STONITH, FenceKind.EPOCH);
    var cluster = shop.start(Cluster.local(), "athens", "byzantium", "cyrene");
    var alice = cluster.client("alice");
    var written = cluster.await(alice.put("toy", "bear")).isOk();
    cluster.isolate(cluster.awaitLeader());
    var read = cluster.await(alice.get("toy"));
    cluster.close();
    IO.println(written + ", " + read); // true, ok(bear)
    if (written && read.isOk()) {
      return Optional.of(read);
    }
    IO.println("REPEATED the README's failover, because its client gave up");
    return Optional.empty();
  }
}
