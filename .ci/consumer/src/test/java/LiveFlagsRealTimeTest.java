import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.testkit.MachineChaos;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class LiveFlagsRealTimeTest {
  @Test
  void aBrowserHearsOfEachChange(@TempDir Path folder) throws Exception {
    String address = ClusterFile.local("flags", Duration.ofSeconds(1), List.of("athens"), 0).members().get("athens");
    int port = Integer.parseInt(address.replaceAll(".*:", "")) + 1000; // which a local list leaves free
    var builder = EmbeddedMember.inCluster("flags").members("athens=" + address).name("athens").folder(folder);
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpRequest.Builder beta = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/beta"));
    Vertx vertx = Vertx.vertx();
    try {
      vertx.deployVerticle(new LiveFlags(builder, port)).await();
      Iterator<String> events = http.send(beta.GET().build(), BodyHandlers.ofLines()).body()
          .filter(line -> line.startsWith("data: ")).iterator();
      assertEquals("data: []", events.next());
      http.send(beta.PUT(HttpRequest.BodyPublishers.noBody()).build(), BodyHandlers.discarding());
      assertEquals("data: [\"beta\"]", events.next());
      http.send(beta.DELETE().build(), BodyHandlers.discarding());
      assertEquals("data: []", events.next());
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void listenersSurviveChaos() {
    MachineChaos.of(Flags::new, random -> random.nextInt(4) == 0
            ? new Flags.Enabled()
            : new Flags.Switch("flag " + random.nextInt(3), random.nextBoolean()))
        .run(2);
  }
}
