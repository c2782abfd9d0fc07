import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.ext.web.client.WebClient;
import java.time.Duration;
import java.util.function.Supplier;

/** JaCoCo's agent and Mockito's run next to ours. */
class ToyServiceTest {
  @WorldTest // runs 20 times, each with another seed
  void aRequestWaitsOutAPause(World world) {
    world.node("shop").deploy(new ToyService(() -> "bear")); // starts it on the machine "shop"
    world.node("shop").pause(); // or kill the process, crash the machine, cut its network
    var answer = WebClient.create(world.vertx()).get(8080, "shop", "/toys").send();
    world.runFor(Duration.ofMinutes(10));
    world.node("shop").resume();
    assertEquals("bear", world.await(answer).bodyAsString());
  }

  @WorldTest(seeds = 2)
  void aMockStandsInForTheDatabase(World world) {
    Supplier<String> database = mock();
    when(database.get()).thenReturn("owl");
    world.node("shop").deploy(new ToyService(database));
    var client = WebClient.create(world.vertx());
    assertEquals("owl", world.await(client.get(8080, "shop", "/").send()).bodyAsString());

    world.node("shop").kill();
    var refused = client.get(8080, "shop", "/").send();
    world.runFor(Duration.ofSeconds(1));
    assertTrue(refused.failed());
  }
}
