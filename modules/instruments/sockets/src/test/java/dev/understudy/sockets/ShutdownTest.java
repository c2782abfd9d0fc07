package dev.understudy.sockets;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.World;
import dev.understudy.sockets.WorldChaos.Mishap;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import shop.Lives;
import shop.Waits;

/** Hooks, exits and pools behave as in a JVM, or the world warns. */
class ShutdownTest {
  private final World world = World.fromSeed(1);
  private final SimulatedNode shop = world.node("shop");
  private final List<Object> notes = new ArrayList<>();

  @AfterEach
  void close() {
    world.close();
  }

  private void start(Consumer<Vertx> main) {
    world.allowBlockingCode();
    shop.run(vertx -> {
      main.accept(vertx);
      return Future.succeededFuture();
    });
    world.runFor(ofMillis(10));
  }

  /** Returns the warnings. */
  private String stop() {
    world.await(shop.terminate(ofSeconds(5)));
    return String.join("\n", Layer.of(world).warnings().all());
  }

  @Test
  @DisplayName("A hook that adds or removes a hook ends there, and the others go on")
  void lateChange() {
    start(vertx -> {
      Runnable remove = Lives.addHook(() -> notes.add("other"));
      Lives.addHook(() -> notes.add(Lives.addHook(() -> 1)));
      Lives.addHook(() -> notes.add(Executors.callable(remove).call()));
    });
    assertThat(stop()).contains("Shutdown in progress");
    assertThat(notes).containsExactly("other");
  }

  @Test
  @DisplayName("Any other exception of a hook fails the test")
  void thrown() {
    start(vertx -> Lives.addHook(() -> Integer.parseInt("bear")));
    assertThatThrownBy(this::stop).hasMessageContaining("bear");
  }

  @ParameterizedTest
  @CsvSource({"System.exit, 5", "Runtime.halt, 0"})
  @DisplayName("An exit in a hook hangs the process, and a halt does not")
  void exitInAHook(String how, int seconds) {
    start(vertx -> Lives.addHook(Executors.callable(() -> Lives.exit(how))));
    assertThat(stop().contains("hangs until it is killed")).isEqualTo(seconds > 0);
    assertThat(world.now().toSeconds()).isEqualTo(seconds);
  }

  @ParameterizedTest
  @CsvSource({"handler, true", "pool, false", "scheduled, false"})
  @DisplayName("Only an exit on the event loop deadlocks with a hook that closes Vert.x")
  void exitOnTheLoop(String place, boolean deadlocks) {
    start(vertx -> Lives.launch(vertx)
        .onSuccess(id -> Waits.places().get(place).accept(vertx, () -> Lives.exit("System.exit"))));
    world.runFor(ofSeconds(2));
    assertThat(shop.isCrashed()).isTrue();
    assertThat(stop().contains("would deadlock")).isEqualTo(deadlocks);
  }

  @Test
  @DisplayName("shutdownNow drops the jobs that wait, and warns that it interrupts none")
  void shutdownNow() {
    start(vertx -> notes.add("dropped " + Waits.abort(Waits.threeJobs(notes))));
    assertThat(stop()).contains("would interrupt a job");
    assertThat(notes).containsExactly("dropped 2", 0);
  }

  @ParameterizedTest
  @CsvSource({"true, 1000, false", "true, 2000, true", "false, 1000, false", "false, 2000, true"})
  @DisplayName("The jobs of one thread end in order, and awaitTermination counts their sleep")
  void awaitTermination(boolean beginInHook, long millis, boolean isInTime) {
    start(vertx -> {
      ExecutorService early = beginInHook ? null : Waits.threeJobs(notes);
      Lives.addHook(
          () -> notes.add(Waits.drain(beginInHook ? Waits.threeJobs(notes) : early, millis)));
    });
    assertThat(stop().isEmpty()).isEqualTo(isInTime);
    assertThat(notes).containsExactly(0, 1, 2, isInTime);
  }

  @Test
  @DisplayName("A hook waits for all the permits that it asks for")
  void permits() {
    Semaphore permits = new Semaphore(1);
    start(vertx -> {
      vertx.setPeriodic(100, timer -> permits.release());
      Lives.addHook(() -> notes.add(Waits.acquireThree(permits)));
    });
    assertThat(stop()).isEmpty();
    assertThat(notes).containsExactly(true);
  }

  @Test
  @DisplayName("A pool that outlives its process is open for the next one")
  void staticPool() {
    ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
    for (int life = 0; life < 2; life++) {
      start(vertx -> {
        Waits.soon(pool, () -> notes.add("ran"));
        Lives.addHook(() -> notes.add(Waits.drain(pool, 1)));
      });
      assertThat(stop()).isEmpty();
      assertThat(pool.isShutdown()).as("for the test").isTrue();
    }
    assertThat(notes).containsExactly("ran", true, "ran", true);
  }

  @Test
  @DisplayName("A search warns of a hook that never ends")
  void endlessHook() {
    var search = WorldChaos.of(each -> each.node("shop")
        .run(vertx -> Future.succeededFuture(Lives.addHook(() -> Lives.dawdle(notes)))));
    assertThat(search.faults("shop").only(Mishap.TERMINATE).search(1).report())
        .contains("a shutdown hook had not ended");
  }
}
