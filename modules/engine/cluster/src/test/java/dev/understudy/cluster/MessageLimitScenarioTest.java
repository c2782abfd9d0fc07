package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.internal.diagnostics.MessageLimit;
import dev.understudy.cluster.trace.Recorder.Keep;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A lower limit keeps these runs short; the first test has the default. */
class MessageLimitScenarioTest {
  private static final int LIMIT = 4000;
  private static final Duration TICK = Duration.ofMillis(50);

  record Go() {}

  record Ball(String load) {}

  private static final Ball BALL = new Ball("");

  /** Does what the test says when it is told to go, and with each ball. */
  static final class Player extends Node {
    private final Consumer<Player> onGo;
    private final BiConsumer<Player, String> onBall;
    int balls;

    Player(Consumer<Player> onGo, BiConsumer<Player, String> onBall) {
      this.onGo = onGo;
      this.onBall = onBall;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Go.class, (from, go) -> onGo.accept(this))
          .on(Ball.class, (from, ball) -> {
            balls++;
            onBall.accept(this, from);
          });
    }

    void toAll() {
      peers().forEach(peer -> send(peer, BALL));
    }

    void toLima(int balls) {
      IntStream.range(0, balls).forEach(_ -> send("lima", BALL));
    }

    void beat() {
      toAll();
      setTimer("beat", TICK, this::beat);
    }

    void split(String name) {
      setTimer(name + "a", TICK, () -> split(name + "a"));
      setTimer(name + "b", TICK, () -> split(name + "b"));
    }
  }

  private static Cluster going(Consumer<Player> onGo, BiConsumer<Player, String> onBall) {
    Cluster cluster =
        Cluster.simulated(1).start(() -> new Player(onGo, onBall), "oslo", "lima", "kyiv");
    cluster.limitMessages(LIMIT);
    cluster.tell("anna", "oslo", new Go());
    return cluster;
  }

  private static void assertStopped(Cluster cluster, String... words) {
    try (cluster) {
      assertThatThrownBy(() -> cluster.runFor(Duration.ofSeconds(20)))
          .cause()
          .isInstanceOf(InvariantBroken.class)
          .hasMessageStartingWith(MessageLimit.PROMISE)
          .hasMessageContainingAll(words)
          .hasMessageContaining("cluster.limitMessages");
    }
  }

  private static int ballsAfter(Cluster cluster, Duration time) {
    try (cluster) {
      cluster.keep(Keep.NOTHING);
      cluster.runFor(time);
      return cluster.read("lima", Player.class, player -> player.balls);
    }
  }

  @Test
  @DisplayName("Passing every message on to all is stopped, with its type and its senders")
  void flood() {
    Cluster cluster = Cluster.simulated(1)
        .start(
            () -> new Player(Player::toAll, (player, from) -> player.toAll()),
            "oslo",
            "lima",
            "kyiv");
    cluster.tell("anna", "oslo", new Go());
    assertStopped(cluster, "mostly Ball, sent by kyiv, lima, oslo", "100,000");
    assertThat(cluster.trace().events()).hasSizeLessThan(70_000);
  }

  @Test
  @DisplayName("Slow growth is stopped too: each heartbeat begins an exchange that never ends")
  void answersEveryAnswer() {
    assertStopped(going(Player::beat, (player, from) -> player.reply(BALL)), "answer every answer");
  }

  @Test
  @DisplayName("Large messages count by their size")
  void large() {
    Cluster cluster = going(
        Player::toAll,
        (player, from) ->
            player.peers().forEach(peer -> player.send(peer, new Ball("x".repeat(100_000)))));
    assertStopped(cluster, "mostly Ball");
    assertThat(cluster.trace().events()).hasSizeLessThan(400);
  }

  @Test
  @DisplayName("A handler that sends without end is stopped within its turn")
  void endlessLoop() {
    assertStopped(
        going(player -> player.toLima(Integer.MAX_VALUE), (player, from) -> {}),
        "a single turn",
        "Ball, sent by oslo");
  }

  @Test
  @DisplayName("Messages that keep time from passing are stopped")
  void timeStandsStill() {
    assertStopped(
        going(player -> player.toLima(1), (player, from) -> player.toLima(1)),
        "time stands still",
        "Ball, sent by lima");
  }

  @Test
  @DisplayName("Timers that multiply are stopped, and so is a loop that sets them without end")
  void timers() {
    Cluster splitting = going(player -> player.split("t"), (player, from) -> {});
    assertStopped(splitting, "oslo has ever more timers");
    assertThat(splitting.trace().events()).hasSizeLessThan(3 * LIMIT);
    assertStopped(
        going(
            player -> IntStream.iterate(0, i -> i + 1).forEach(i -> player.split("t" + i)),
            (player, from) -> {}),
        "oslo has ever more timers");
  }

  @Test
  @DisplayName("A steady load far above the limit is not stopped")
  void steady() {
    Cluster cluster = going(player -> player.toLima(300), (player, from) -> player.reply(BALL));
    assertThat(ballsAfter(cluster, Duration.ofMillis(200))).isGreaterThan(3 * LIMIT);
  }

  @Test
  @DisplayName("A load that doubles is not stopped if it comes from outside")
  void fromOutside() {
    Cluster cluster = going(Player::toAll, (player, from) -> {});
    for (int calls = 32; calls <= 2 * LIMIT; calls *= 2) {
      IntStream.range(0, calls).forEach(_ -> cluster.tell("anna", "oslo", new Go()));
      cluster.runFor(Duration.ofMillis(10));
    }
    assertThat(ballsAfter(cluster, TICK)).isGreaterThan(2 * LIMIT);
  }

  @Test
  @DisplayName("A node that was paused for long may answer everything at once")
  void backlog() {
    Cluster cluster = going(Player::beat, (player, from) -> player.send("anna", BALL));
    cluster.limitMessages(600);
    cluster.pause("lima", Duration.ofSeconds(200));
    assertThat(ballsAfter(cluster, Duration.ofSeconds(201))).isGreaterThan(4000);
  }

  @Test
  @DisplayName("A higher limit lets a larger burst pass")
  void raised() {
    Consumer<Player> burst = player -> player.toLima(4 * LIMIT);
    assertStopped(going(burst, (player, from) -> {}), "more than 4,000");
    Cluster cluster = going(burst, (player, from) -> {});
    cluster.limitMessages(2 * LIMIT);
    assertThat(ballsAfter(cluster, TICK)).isEqualTo(4 * LIMIT);
    assertThatThrownBy(() -> cluster.limitMessages(0)).hasMessageContaining("at least 1");
  }
}
