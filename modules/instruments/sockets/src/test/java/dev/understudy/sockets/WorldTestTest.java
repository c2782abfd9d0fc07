package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.ask;
import static dev.understudy.sockets.Stage.serve;
import static dev.understudy.sockets.Stage.serveName;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import shop.Dice;

class WorldTestTest {
  /** Fails on purpose. Only the tests below run it. */
  static final class Fails {
    @WorldTest(seeds = 1)
    void wrongAnswer(World world) {
      serveName(world, "rome");
      assertThat(ask(world, "rome")).isEqualTo("oslo");
    }
  }

  /** Its answers differ in their bytes only. */
  static final class Differs {
    @WorldTest(seeds = 1)
    void realChance(World world) {
      String id = UUID.randomUUID().toString();
      serve(world, "rome", request -> request.response().end(id));
      ask(world, "rome");
    }
  }

  /** The test itself creates the verticle, and so its random field. */
  static final class HasField {
    @WorldTest(seeds = 1)
    void field(World world) {
      world.node("rome").deploy(new Dice());
      ask(world, "rome");
    }
  }

  @TempDir
  Path folder;

  @Test
  @DisplayName("A failure lists its last HTTP events and draws them")
  void draws() {
    assertThat(failuresOf(Fails.class).get(0)).contains("GET /", "200 /", "diagram: file:");
    assertThat(folder.resolve("Fails.wrongAnswer-seed-1.svg")).content().contains("<svg", "GET /");
  }

  @Test
  @DisplayName("Bytes that no seed decides are noticed")
  void notices() {
    assertThat(failuresOf(Differs.class))
        .singleElement()
        .asString()
        .contains("two runs of seed 1 differ");
  }

  @Test
  @DisplayName("The message says where two runs first differ, and names the likely causes")
  void where() {
    assertThat(failuresOf(HasField.class).get(0))
        .containsPattern("first run: +at [\\d.]+ ms 'rome' writes to 'paris': HTTP/1.1 200.*dice")
        .contains("second run:", "a field of a verticle");
  }

  private List<String> failuresOf(Class<?> tests) {
    return EngineTestKit.engine("junit-jupiter")
        .configurationParameter("understudy.diagrams", folder.toString())
        .selectors(selectClass(tests))
        .execute()
        .testEvents()
        .failed()
        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
        .map(result -> result.getThrowable().orElseThrow().getMessage())
        .toList();
  }
}
