package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Handlers for sealed interfaces. The game is the example of {@code docs/NODES.md}. */
class HandlersTest {
  sealed interface Game {}

  record Ping(int round) implements Game {}

  record Pong(int round) implements Game {}

  static class Player extends Node {
    int score; // volatile

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Game.class, this::onMessage);
    }

    private void onMessage(String sender, Game message) {
      switch (message) {
        case Ping(int round) -> send(sender, new Pong(round));
        case Pong _ -> score++;
      }
    }
  }

  record Bonus(int points) {}

  /** Adds a message to the family, and takes over one of its records. */
  static final class Cheat extends Player {
    @Override
    protected Handlers handlers() {
      return super.handlers()
          .on(Bonus.class, (_, bonus) -> score += bonus.points())
          .replace(Pong.class, (_, _) -> score += 10);
    }
  }

  sealed interface Toy {}

  sealed interface Soft extends Toy {}

  sealed interface Round extends Toy {}

  record Bear() implements Soft {}

  record Ball() implements Round {}

  record Cushion() implements Soft, Round {}

  record Kite() implements Toy {}

  private static final List<Record> TOYS =
      List.of(new Bear(), new Ball(), new Cushion(), new Kite());

  private final List<String> heard = new ArrayList<>();

  @Test
  @DisplayName("The handler of a sealed interface gets each of its records, with the sender")
  void family() {
    try (Cluster cluster = Cluster.simulated(1).start(Player::new, "a", "b")) {
      cluster.tell("anna", "a", new Pong(1));
      cluster.tell("anna", "b", new Ping(7));
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(cluster.read(Player.class, it -> it.score).values()).containsExactly(1, 0);
      assertThat(sentTo("anna", cluster)).containsExactly(new Pong(7));
    }
  }

  @Test
  @DisplayName("A subclass adds a message and replaces one record, and the switch keeps the others")
  void subclass() {
    try (Cluster cluster = Cluster.simulated(1).start(Cheat::new, "a")) {
      cluster.tell("anna", "a", new Pong(1));
      cluster.tell("anna", "a", new Bonus(100));
      cluster.tell("anna", "a", new Ping(7));
      cluster.runFor(Duration.ofSeconds(1));
      assertThat(cluster.read(Cheat.class, it -> it.score).values()).containsExactly(110);
      assertThat(sentTo("anna", cluster)).containsExactly(new Pong(7));
    }
  }

  @Test
  @DisplayName("A type that no message has as its class is refused")
  void open() {
    for (Class<?> type : List.of(Runnable.class, Record.class, Object.class)) {
      assertThatThrownBy(() -> Handlers.of().on(type, (_, _) -> {}))
          .hasMessageContainingAll(type.getSimpleName(), "a sealed interface of records");
    }
  }

  @Test
  @DisplayName("Nested interfaces count, and a record of two of them is no clash")
  void nested() {
    assertThat(receivers(Handlers.of().on(Toy.class, as("toy"))))
        .containsExactly("toy", "toy", "toy", "toy");
  }

  @Test
  @DisplayName("A record has one handler, whichever of the two comes first")
  void clash() {
    assertThatThrownBy(() -> Handlers.of().on(Toy.class, as("toy")).on(Ball.class, as("ball")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("two handlers for Ball: use replace(...) to change the first one");
    assertThatThrownBy(() -> Handlers.of().on(Ball.class, as("ball")).on(Toy.class, as("toy")))
        .hasMessageContaining("two handlers for Ball");
    assertThatThrownBy(() -> Handlers.of().on(Soft.class, as("soft")).answers(Round.class))
        .hasMessageContaining("two handlers for Cushion");
  }

  @Test
  @DisplayName("A sealed interface can be replaced, but only if each of its records has a handler")
  void replacesFamily() {
    Handlers handlers = Handlers.of().on(Toy.class, as("toy")).replace(Soft.class, as("soft"));
    assertThat(receivers(handlers)).containsExactly("soft", "toy", "soft", "toy");
    assertThatThrownBy(
            () -> Handlers.of().on(Bear.class, as("bear")).replace(Soft.class, as("soft")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("no handler for Cushion to replace: add one with on(...)");
  }

  @Test
  @DisplayName("A whole family can be ignored")
  void answersFamily() {
    assertThat(receivers(Handlers.of().answers(Toy.class))).isEmpty();
  }

  @Test
  @DisplayName("A node starts only if each record of its declared family has a handler")
  void checkAtStart() {
    assertThatThrownBy(() -> start(Handlers.of(Toy.class).on(Soft.class, as("soft"))))
        .hasStackTraceContaining("node 'a' has no handler for Ball, Kite");
    start(Handlers.of(Toy.class).on(Soft.class, as("soft")).answers(Ball.class, Kite.class));
  }

  private BiConsumer<String, Object> as(String name) {
    return (_, _) -> heard.add(name);
  }

  private List<String> receivers(Handlers handlers) {
    TOYS.forEach(toy -> handlers.table.handle("a", "anna", toy));
    return heard;
  }

  private static List<Object> sentTo(String node, Cluster cluster) {
    return cluster.trace().events().stream()
        .<Object>mapMulti((event, messages) -> {
          if (event instanceof TraceEvent.Sent sent && sent.to().equals(node)) {
            messages.accept(sent.message());
          }
        })
        .toList();
  }

  private static void start(Handlers handlers) {
    class Declared extends Node {
      @Override
      protected Handlers handlers() {
        return handlers;
      }
    }
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(Declared::new, "a");
    }
  }
}
