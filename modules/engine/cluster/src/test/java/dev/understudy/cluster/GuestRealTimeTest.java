package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
class GuestRealTimeTest extends GuestContract {
  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @Test
  void theGuestIsStoppedWithItsHost() {
    AtomicBoolean isStopped = new AtomicBoolean();
    Outer host = cluster.join("cyrene", new Outer(new Inner() {
      @Override
      public Future<?> stop() throws Exception {
        isStopped.set(true);
        return super.stop();
      }
    }));
    cluster.await(cluster.undeploy(host));
    assertThat(isStopped).isTrue();
  }
}
