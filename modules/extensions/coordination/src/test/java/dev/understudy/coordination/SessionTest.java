package dev.understudy.coordination;

import dev.understudy.cluster.Cluster;
import dev.understudy.coordination.suite.CoordinationSuite;
import io.vertx.core.Future;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;

/** {@link Session} keeps the promises of {@link Coordination}, as ZooKeeper does. */
class SessionTest extends CoordinationSuite {
  @AutoClose
  private final Cluster cluster = Cluster.simulated(1)
      .start(() -> new CoordinationNode(Duration.ofMillis(150)), "athens", "byzantium", "cyrene");

  @Override
  protected Coordination join(String name) {
    return cluster.join(name, new Session(Duration.ofSeconds(1)));
  }

  @Override
  protected void crash(String name) {
    cluster.crash(name);
  }

  @Override
  protected <T> T await(Future<T> future) {
    return cluster.await(future);
  }
}
