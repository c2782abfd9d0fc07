import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.cluster.Cluster;
import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.raft.RaftNode;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class FirstStartRealTimeTest {
  @Test
  void aLocalNodeStarts() {
    try (Cluster cluster = Cluster.local()) {
      cluster.start(() -> new RaftNode(Duration.ofMillis(150)), "athens");
      assertEquals("athens", cluster.awaitLeader());
    }
  }

  @Test
  void aWorkerReadsAndAnOpenCallEnds() {
    Vertx vertx = Vertx.vertx();
    try (Cluster cluster = Cluster.local().start(() -> new RaftNode(Duration.ofMillis(150)), "athens")) {
      var alice = cluster.client("alice");
      cluster.pause("alice");
      assertEquals("athens", vertx.executeBlocking(() -> cluster.read("athens", RaftNode.class, RaftNode::self)).await());
      var isOk = vertx.timer(1).map(now -> alice.put("toy", "bear").map(outcome -> outcome.isOk())).await();
      vertx.close().await();
      cluster.crash("alice");
      assertEquals(false, cluster.await(isOk));
    }
  }

  @Test
  void anEmbeddedMemberStarts(@TempDir Path folder) throws Exception {
    int port;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Vertx vertx = Vertx.vertx();
    try {
      var member = EmbeddedMember.inCluster("stock").members("athens=127.0.0.1:" + port).name("athens").folder(folder)
          .start(vertx, new Stock()).await();
      assertEquals(3, member.submit(new Stock.Change("bear", 3)).await());
      member.close().await();
    } finally {
      vertx.close().await();
    }
  }
}
