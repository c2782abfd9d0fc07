import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.understudy.cluster.Cluster;
import dev.understudy.raft.*;
import io.vertx.core.*;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.io.TempDir;

/** Runs three instances of the programs in docs/LIBRARY.md in one process. */
@Timeout(300)
class InstancesRealTimeTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  void theStockRunsWithoutSockets() {
    for (Cluster cluster : List.of(Cluster.simulated(1), Cluster.local())) {
      try (cluster) {
        cluster.start(() -> new RaftServer(new Stock()), "athens", "byzantium", "cyrene").awaitLeader();
        var stock = RaftClient.of(Stock.class, cluster.client("alice"));
        assertEquals(1, cluster.await(stock.submit(new Stock.Change("bear", 1))));
      }
    }
  }

  @Test
  void theJobMovesOnWithAHigherToken(@TempDir Path data) throws IOException, InterruptedException {
    record Report(String writer, long token) {}
    BlockingQueue<Report> reports = new LinkedBlockingQueue<>();
    Instances shops = new Instances(data);
    List<String> deployments = Instances.NAMES.stream()
        .map(name -> new Reports(shops.settings(name), token -> reports.add(new Report(name, token))))
        .map(instance -> vertx.deployVerticle(instance).await())
        .toList();
    Report first = reports.take();
    vertx.undeploy(deployments.get(Instances.NAMES.indexOf(first.writer()))).await();
    Report next = reports.take();
    while (next.writer().equals(first.writer())) {
      next = reports.take();
    }
    assertTrue(next.token() > first.token(), next + " follows " + first);
  }
}
