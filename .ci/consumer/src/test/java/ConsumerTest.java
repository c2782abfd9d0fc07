import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.raft.RaftNode;
import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ConsumerTest {
  static final class Clock extends VerticleBase {
    int ticks;

    @Override
    public Future<?> start() {
      vertx.setPeriodic(1000, _ -> ticks++);
      return Future.succeededFuture();
    }
  }

  @WorldTest
  void aVerticleOfOnesOwnRunsInVirtualTime(World world) {
    Clock clock = new Clock();
    world.node("rome").deploy(clock);
    world.runFor(Duration.ofHours(1).plusMillis(500));
    assertEquals(3600, clock.ticks);
  }

  @Test
  void aLessonServesAsALibrary() {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new RaftNode(Duration.ofMillis(150)), "athens", "byzantium", "cyrene");
      assertEquals(Outcome.ok(null), cluster.await(cluster.client("alice").put("toy", "here")));
    }
  }
}
