package dev.understudy.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.embedded.EmbeddedMemberRealTimeTest.Sum;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("real-time")
@Timeout(300)
@Isolated("it reads the log of all clusters")
class CallbacksRealTimeTest {
  private final Vertx vertx = Vertx.vertx();
  private final Logger logger = Logger.getLogger(Cluster.class.getName());
  private final BlockingQueue<String> log = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    logger.setFilter(null);
    vertx.close().await();
  }

  private static void throwAfter(Future<?> future, String message) {
    future.onFailure(cause -> {}).onComplete(done -> {
      throw new IllegalStateException(message);
    });
  }

  private void assertLogged(String message) throws InterruptedException {
    assertThat(log.take())
        .startsWith("'athens")
        .contains(" at CallbacksRealTimeTest.java:")
        .endsWith(message);
  }

  @Test
  @DisplayName("A member logs what the callbacks of its futures throw, and goes on")
  void logged(@TempDir Path data) throws InterruptedException {
    logger.setFilter(entry -> !log.add(entry.getMessage()));
    String address = ClusterFile.local("sum", Duration.ofSeconds(1), List.of("athens"), 0)
        .members()
        .get("athens");
    EmbeddedMember<Integer, Integer> member = EmbeddedMember.inCluster("sum")
        .members("athens=" + address)
        .name("athens")
        .folder(data)
        .deadline(Duration.ofMinutes(4))
        .start(vertx, new Sum())
        .await();
    throwAfter(member.submit(1), "after submit");
    assertLogged("after submit");
    throwAfter(member.snapshot(), "after snapshot");
    assertLogged("after snapshot");
    throwAfter(member.watch(0, sum -> {}), "after watch");
    assertLogged("after watch");
    assertThat(member.submit(1).await()).isEqualTo(2);
    throwAfter(member.stopped(), "at the end");
    throwAfter(member.close(), "at the end");
    assertLogged("at the end");
    assertLogged("at the end");
  }
}
