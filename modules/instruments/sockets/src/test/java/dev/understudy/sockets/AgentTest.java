package dev.understudy.sockets;

import static dev.understudy.sockets.Stage.ask;
import static dev.understudy.sockets.Stage.in;
import static dev.understudy.sockets.Stage.on;
import static dev.understudy.sockets.Stage.serveName;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.World;
import dev.understudy.sim.junit.WorldTest;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import shop.Chancy;
import shop.Statics;

class AgentTest {
  private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  @WorldTest(seeds = 1)
  @DisplayName("A task reads the clock of its node, and the test that of the machine")
  void clocks(World world) {
    world.runFor(ofHours(1));
    world.node("rome").skew(ofSeconds(5));
    List<Instant> times = in(world, "rome", vertx -> Chancy.times());
    assertThat(times).containsOnly(EPOCH.plusSeconds(3605));
    assertThat(Chancy.times())
        .allMatch(time -> Duration.between(time, Instant.now()).abs().toHours() == 0);
  }

  @WorldTest(seeds = 1)
  @DisplayName("A clock in a static field tells the time of the node that reads it")
  void staticClocks(World world) {
    assertThat(Statics.Clocks.times()).doesNotContain(EPOCH); // the test runs the initializer
    world.runFor(ofHours(1));
    assertThat(Stage.<List<Instant>>in(world, "rome", vertx -> Statics.Clocks.times()))
        .containsOnly(EPOCH.plusSeconds(3600));
    assertThat(Stage.<Instant>in(world, "rome", vertx -> Statics.Clocks.fixed()))
        .isEqualTo("1970-01-02T00:00:00Z");
  }

  @Test
  @DisplayName("A static initializer draws nothing from the seed of the first world")
  void initializer() {
    Supplier<String> run = () -> {
      try (World world = World.fromSeed(1)) {
        return world.node("rome").run(vertx -> {
          IntStream.range(0, 500).forEach(many -> Chancy.draws());
          return Future.succeededFuture(Statics.Ids.next());
        });
      }
    };
    assertThat(run.get()).isEqualTo(run.get());
  }

  @Test
  @DisplayName("A test that asks for it shares the clock and the seed, until its world is closed")
  void shared() {
    Supplier<List<Object>> run = () -> {
      try (World world = World.fromSeed(1).shareClockAndRandom()) {
        world.runFor(ofHours(1));
        assertThat(Chancy.times()).containsOnly(EPOCH.plusSeconds(3600));
        return Chancy.draws();
      }
    };
    assertThat(run.get()).isEqualTo(run.get());
    assertThat(Chancy.times()).doesNotContain(EPOCH.plusSeconds(3600));
  }

  @Test
  @DisplayName("A task draws from the seed, and the test does not")
  void chance() {
    assertThat(draws(1)).isEqualTo(draws(1)).doesNotContainAnyElementsOf(draws(2));
    assertThat(Chancy.draws()).doesNotContainAnyElementsOf(Chancy.draws());
  }

  private static List<Object> draws(long seed) {
    try (World world = World.fromSeed(seed).withSockets()) {
      assertThat(Stage.<Long>in(world, "rome", vertx -> Chancy.seeded()))
          .isEqualTo(Chancy.seeded());
      return in(world, "rome", vertx -> Chancy.draws());
    }
  }

  @Test
  @DisplayName(
      "A world that wants no sockets keeps the JDK's chance, even if the agent is attached")
  void otherWorlds() {
    List<Object> seeded = draws(1);
    try (World world = World.fromSeed(1)) {
      List<Object> real = in(world, "rome", vertx -> Chancy.draws());
      assertThat(real).doesNotContainAnyElementsOf(seeded);
    }
  }

  @WorldTest(seeds = 1)
  @DisplayName("The JDK's lookups ask the world, and its sockets open only in blocking code")
  void realNetwork(World world) {
    world.node("rome").deploy(context -> {
      assertThat(Chancy.lookUp("rome")).containsOnly("10.0.0.1");
      assertThatThrownBy(Chancy::listen).hasMessageContaining("would open a real socket");
      return Future.succeededFuture();
    });
    world.allowBlockingCode();
    assertThat(Stage.<Boolean>on(world, "rome", vertx -> vertx.executeBlocking(Chancy::listen)))
        .isTrue();
  }

  @WorldTest(seeds = 1)
  @DisplayName("A client's local address is looked up in the world")
  void localAddress(World world) {
    serveName(world, "rome");
    NetClientOptions options = new NetClientOptions().setLocalAddress("paris");
    NetSocket socket =
        on(world, "paris", vertx -> vertx.createNetClient(options).connect(80, "rome"));
    assertThat(socket.localAddress().hostAddress()).isEqualTo("10.0.0.2");
  }

  @WorldTest(seeds = 5)
  @DisplayName(
      "An undeploy stops child verticles and closes their clients in the order of their start")
  void order(World world) {
    List<Integer> stopped = new ArrayList<>();
    String id = world
        .node("rome")
        .deploy(context -> Future.all(Stream.of(1, 2, 3, 4, 5, 6)
            .map(number -> context.owner().deployVerticle(new VerticleBase() {
              @Override
              public Future<?> stop() {
                return Future.succeededFuture(stopped.add(number));
              }
            }))
            .toList()));
    world.await(world.vertx().undeploy(id));
    assertThat(stopped).containsExactly(1, 2, 3, 4, 5, 6);
  }

  @Test
  @Tag("thorough")
  @DisplayName("The agent attaches at the first socket, and the first run is like the second")
  void attachesLate() throws IOException {
    assertThat(inNewJvm())
        .containsSubsequence(
            "no agent",
            "Statics$Clocks was loaded before the first world",
            "rome true",
            "cannot rewrite shop.Future (",
            "Warning: the agent cannot rewrite shop.Future");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Where the agent cannot attach, a world names an option with which it runs")
  void cannotAttach() throws IOException {
    String refusal = inNewJvm("-XX:-EnableDynamicAgentLoading");
    assertThat(refusal).contains("cannot attach").doesNotContain("rome true");
    String option = refusal.replaceAll("(?s).*\\n  (-javaagent:.*?\\.jar).*", "$1");
    assertThat(inNewJvm("-XX:-EnableDynamicAgentLoading", option)).contains("rome true");
  }

  private static String inNewJvm(String... options) throws IOException {
    List<String> command = new ArrayList<>(List.of(options));
    command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(
        "-XX:TieredStopAtLevel=1",
        "-cp",
        System.getProperty("java.class.path"),
        AgentTest.class.getName()));
    Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
    return String.join("\n", jvm.inputReader().lines().toList());
  }

  public static void main(String[] arguments) {
    try (World world = World.fromSeed(1)) {
      on(world, "rome", vertx -> vertx.fileSystem().exists("pom.xml"));
      assertThatThrownBy(ByteBuddyAgent::getInstrumentation);
      System.out.println("no agent");
    } catch (AssertionError attached) {
      System.out.println("an agent");
    }
    assertThat(Statics.Clocks.times()).isNotEmpty();
    List<Long> fingerprints = new ArrayList<>();
    for (int run = 0; run < 2; run++) {
      try (World world = World.fromSeed(1)) {
        serveName(world, "rome");
        String answer = ask(world, "rome");
        world.runFor(ofMinutes(10));
        fingerprints.add(world.fingerprint());
        System.out.println(answer + " " + (run > 0 && fingerprints.get(0) == world.fingerprint()));
      }
    }
    loadClassOfAFutureJdk();
    System.out.println(WorldChaos.of(world -> world).search(1).report());
  }

  /** The JVM refuses it too, but only after the agent has seen it. */
  private static void loadClassOfAFutureJdk() {
    byte[] bytes =
        ClassFile.of().build(ClassDesc.of("shop.Future"), file -> file.withVersion(999, 0));
    assertThatThrownBy(() -> new ClassLoader() {
      {
        defineClass("shop.Future", bytes, 0, bytes.length);
      }
    });
  }
}
