package dev.understudy.sim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts a world under manual control: no message arrives before it is handed over, no node runs
 * before its turn, and no time passes by itself. Use it for tests that need one specific order of
 * events, and to search through all orders. The only chance left is what the verticles draw
 * themselves.
 *
 * <pre>{@code
 * ManualControl control = ManualControl.of(world);
 * control.turn(paris);                              // paris asks rome
 * control.messages().get(0).handOver();
 * control.turn(rome);                               // rome answers
 * control.messages().get(0).lose("on purpose");
 * control.passTo(control.nextTimer(paris));
 * control.turn(paris);                              // its time-out
 * }</pre>
 *
 * <p>Latencies and faults of the {@link Network} have no effect. A node that crashes loses none of
 * the messages that it had sent; use {@link Message#lose} for that. A node that wakes handles its
 * messages first; for the other order, give it a turn before you hand them over.
 */
public final class ManualControl {
  /** A message that was sent and has not arrived. */
  public final class Message {
    private final Flight flight;

    private Message(Flight flight) {
      this.flight = flight;
    }

    /** The sending node's name. */
    public String from() {
      return flight.sender;
    }

    /** The name of the receiving node, as known when the message was sent. */
    public String to() {
      return flight.receiver().name;
    }

    /** The content of the message. */
    public Object body() {
      return flight.delivery.body();
    }

    /**
     * Delivers the message. The receiver handles it in its next turn, or never if it has crashed.
     */
    public void handOver() {
      messages.remove(this);
      world.run(flight::arrive);
    }

    /** Loses the message, and reports it to the listener for lost messages. */
    public void lose(String reason) {
      messages.remove(this);
      flight.lose(reason);
    }

    @Override
    public String toString() {
      return from() + " -> " + to() + " " + body();
    }
  }

  private final World world;
  private final List<Message> messages = new ArrayList<>();

  private ManualControl(World world) {
    this.world = world;
  }

  /**
   * Takes control of a world. This cannot be undone.
   *
   * @throws IllegalStateException if a message is under way
   */
  public static ManualControl of(World world) {
    ManualControl control = new ManualControl(world);
    world.interceptor.hold(flight -> control.messages.add(control.new Message(flight)));
    world.wakeOrder(WakeOrder.MESSAGES_FIRST);
    return control;
  }

  /** The messages that have neither arrived nor been lost, in the order in which they were sent. */
  public List<Message> messages() {
    return List.copyOf(messages);
  }

  /**
   * Runs everything that this node can do now: messages that have arrived, timers that are due, and
   * what follows from them without time passing.
   *
   * @throws SimulationFailure if a verticle fails
   */
  public void turn(SimulatedNode node) {
    TurnedLoop loop = node.loop();
    world.run(() -> {
      while (loop.isReady() || world.outside.isReady()) {
        world.turning().turn(loop.isReady() ? loop : world.outside);
        world.throwFailure();
      }
    });
  }

  /**
   * Moves time forward to this instant; does nothing if it has passed. Timers fire in their node's
   * next turn.
   */
  public void passTo(Duration instant) {
    world.turning().passTo(Math.max(instant.toNanos(), world.nowNanos()));
  }
}
