package dev.understudy.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ManualControlTest {
  @AutoClose
  private final World world = World.fromSeed(1);

  private final SimulatedNode rome = world.node("rome");
  private final SimulatedNode paris = world.node("paris");
  private final List<String> heard = new ArrayList<>();

  /** Records what it hears, and sends it back. */
  private final class Listener extends AbstractVerticle {
    @Override
    public void start() {
      vertx.eventBus().consumer("rome", this::onGreeting);
    }

    private void onGreeting(Message<String> message) {
      heard.add(message.body());
      message.reply("re: " + message.body());
    }
  }

  /** Sends two messages immediately, and a third one after a second. */
  private final class Speaker extends AbstractVerticle {
    @Override
    public void start() {
      vertx.setTimer(1, now -> {
        say("one");
        say("two");
      });
      vertx.setTimer(1000, later -> say("three"));
    }

    private void say(String what) {
      vertx.eventBus().<String>request("rome", what).onSuccess(answer -> heard.add(answer.body()));
    }
  }

  private ManualControl control;

  @BeforeEach
  void deploy() {
    rome.deploy(new Listener());
    paris.deploy(new Speaker());
    control = ManualControl.of(world);
  }

  private void speak() {
    control.passTo(nextTimer(paris));
    control.turn(paris);
  }

  @Test
  @DisplayName("Nothing happens by itself: messages wait for delivery, and nodes for their turn")
  void byHand() {
    assertThat(control.messages()).isEmpty();
    speak();
    assertThat(control.messages()).hasToString("[paris -> rome one, paris -> rome two]");
    control.turn(rome);
    assertThat(heard).isEmpty();
    control.messages().get(0).handOver();
    assertThat(heard).isEmpty();
    control.turn(rome);
    assertThat(heard).containsExactly("one");
    assertThat(control.messages()).hasToString("[paris -> rome two, rome -> paris re: one]");
  }

  @Test
  @DisplayName("Any order is possible, even one that no network would choose")
  void anyOrder() {
    speak();
    control.messages().get(1).handOver();
    control.turn(rome);
    control.messages().get(1).handOver();
    control.turn(paris);
    control.messages().get(0).handOver();
    control.turn(rome);
    assertThat(heard).containsExactly("two", "re: two", "one");
  }

  @Test
  @DisplayName("Time passes only on request, and runs no timer of a node without a turn")
  void time() {
    Duration first = nextTimer(paris);
    control.passTo(Duration.ofHours(1));
    assertThat(world.now()).isEqualTo(Duration.ofHours(1));
    assertThat(first).isLessThan(Duration.ofMillis(10));
    assertThat(control.messages()).isEmpty();
    assertThat(nextTimer(rome)).isNull();
    control.passTo(Duration.ofMinutes(1));
    assertThat(world.now()).isEqualTo(Duration.ofHours(1));
    control.turn(paris);
    assertThat(control.messages()).hasSize(3);
  }

  @Test
  @DisplayName("Lost messages are reported, including those to a crashed node")
  void lost() {
    List<String> drops = new ArrayList<>();
    world.onDrop((from, to, body, reason) -> drops.add(from + to + body + reason));
    speak();
    control.messages().get(0).lose("on purpose");
    rome.crash();
    control.messages().get(0).handOver();
    assertThat(control.messages()).isEmpty();
    assertThat(drops).containsExactly("parisromeoneon purpose", "parisrometwocrashed");
  }

  @Test
  @DisplayName("Messages survive the crash of their sender, and reach a restarted receiver")
  void crash() {
    speak();
    paris.crash();
    rome.crash();
    assertThat(control.messages()).hasSize(2);
    world.await(rome.deploying(new Listener(), new DeploymentOptions()));
    control.messages().get(0).handOver();
    control.turn(rome);
    assertThat(heard).containsExactly("one");
  }

  @Test
  @DisplayName(
      "A world with messages in transit cannot be held, because they would arrive by themselves")
  void quiet() {
    try (World busy = World.fromSeed(1)) {
      busy.node("rome").deploy(new Listener());
      busy.node("paris").deploy(new Speaker());
      busy.runFor(Duration.ofMillis(1));
      assertThatThrownBy(() -> ManualControl.of(busy))
          .isInstanceOf(IllegalStateException.class)
          .hasMessage("messages are under way: let them arrive before the world is held");
    }
  }

  @Test
  @DisplayName("An exception in a verticle fails the turn, with the seed")
  void failure() {
    paris.deploy(new AbstractVerticle() {
      @Override
      public void start() {
        vertx.setTimer(1, fired -> {
          throw new IllegalStateException("on purpose");
        });
      }
    });
    assertThatThrownBy(this::speak)
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining("on purpose")
        .hasMessageContaining("seed 1");
  }

  /** When the next timer of this node is due, as time since the world began; null if it has none. */
  private static Duration nextTimer(SimulatedNode node) {
    long next = node.loop().nextReadyNanos();
    return next == Long.MAX_VALUE ? null : Duration.ofNanos(next);
  }
}
