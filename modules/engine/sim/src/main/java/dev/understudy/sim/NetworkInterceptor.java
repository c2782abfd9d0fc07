package dev.understudy.sim;

import dev.understudy.sim.Network.Fate;
import dev.understudy.sim.internal.DropReason;
import dev.understudy.sim.internal.NodeAddress;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Puts the network between the nodes of a world. It intercepts each message as it leaves, lets the
 * network decide its fate for each receiver, and delivers it when it is due. Senders and receivers
 * are identified by their event loops. The outbound interceptors of an application belong to the
 * sender, so they run before this one, whenever they were added.
 *
 * <p>A message with one receiver is handed to the event bus on arrival, so the handler that is
 * registered by then gets it. A message that is published, or whose receiver Vert.x chooses among
 * several, is handed to the bus when it leaves, and the bus's task for each receiver is delayed.
 */
final class NetworkInterceptor {
  private final World world;
  private final Vertx vertx;
  private final Network network;
  private final AddressBook addresses;
  private final TurnedLoop wire;
  private final Handler<DeliveryContext<Object>> onLeaving = this::leaving;

  /** Messages with a delay, by sender, in the order in which they left. */
  private final Map<String, ArrayDeque<Flight>> underWay = new TreeMap<>();

  private final RandomStream random;

  private World.DropListener dropListener = (from, to, body, reason) -> {};

  /** Takes outgoing messages in place of the network; null if the network has them. */
  private Consumer<Flight> holder;

  NetworkInterceptor(
      World world, Vertx vertx, Network network, AddressBook addresses, TurnedLoop wire) {
    this.world = world;
    this.vertx = vertx;
    this.network = network;
    this.addresses = addresses;
    this.wire = wire;
    random = world.random("crash");
    vertx.eventBus().addOutboundInterceptor(onLeaving);
    network.onDelayEnded(this::hasten);
  }

  void onDrop(World.DropListener listener) {
    dropListener = listener;
  }

  List<World.InFlight> inFlight() {
    return underWay.values().stream()
        .flatMap(ArrayDeque::stream)
        .filter(flight -> !flight.hasArrived())
        .map(flight -> new World.InFlight(
            flight.delivery.body(),
            Duration.ofNanos(flight.arrivalNanos),
            () -> flight.lose("loss")))
        .toList();
  }

  void dropped(String from, String to, Object body, String reason) {
    dropListener.dropped(from, to, body, reason);
  }

  private void leaving(DeliveryContext<Object> delivery) {
    if (VertxInternals.yieldsToLater(onLeaving, delivery)) {
      return;
    }
    TurnedLoop current = world.current();
    if (current == wire && world.gate.isOpen()) {
      delivery.next(); // a duplicate that sendAgain has addressed to one receiver
      return;
    }
    TurnedLoop sender = senderOf(delivery, current);
    if (sender != null && sender.isDead()) {
      return; // it crashed in this task, before it sent the message
    }
    if (sender != null) {
      world.sockets.observer(it -> it.onSend(sender.name, delivery.message().address()));
    }
    List<AddressBook.Listener> receivers = addresses.at(delivery.message().address());
    if (!delivery.send() || receivers.size() > 1) {
      spread(delivery, sender);
      return;
    }
    TurnedLoop receiver = receiverOf(delivery);
    if (sender == null) {
      new Flight(this, delivery, "", receiver).arrive();
    } else if (receiver == null || receiver == sender || !world.isNode(receiver)) {
      reportIfNotStarted(sender.name, delivery);
      delivery.next();
    } else {
      VertxInternals.keepAsSent(delivery.message());
      travel(new Flight(this, delivery, sender.name, receiver));
    }
  }

  /** The sending node, or null. Another interceptor may pass a message on from any task. */
  private TurnedLoop senderOf(DeliveryContext<Object> delivery, TurnedLoop current) {
    TurnedLoop origin = VertxInternals.interceptedSender(delivery);
    if (origin != null && world.isNode(origin)) {
      return origin;
    }
    return current != null && world.isNode(current) ? current : null;
  }

  /** Decides the fate of the message for each receiver. */
  private void spread(DeliveryContext<Object> delivery, TurnedLoop sender) {
    String name = sender == null ? "" : sender.name;
    if (!delivery.send()) {
      for (TurnedLoop crashed : addresses.silenced(delivery.message().address())) {
        dropped(name, crashed.name, delivery.body(), DropReason.CRASHED.text());
      }
    }
    pass(delivery, (listener, loop, handling) -> {
      Flight flight = new Flight(this, delivery, name, loop, listener, handling);
      if (sender == null || !world.isNode(loop)) {
        flight.arrive();
      } else {
        travel(flight);
      }
    });
  }

  /** Hands all messages to this holder from now on; they bypass the network. */
  void hold(Consumer<Flight> newHolder) {
    if (wire.nextReadyNanos() != Long.MAX_VALUE) {
      throw new IllegalStateException(
          "messages are under way: let them arrive before the world is held");
    }
    holder = newHolder;
  }

  private void travel(Flight flight) {
    if (holder != null) {
      holder.accept(flight);
      return;
    }
    Fate fate = network.fate(flight.sender, flight.receiver().name, flight.delivery.body());
    if (fate.dropped() != null) {
      flight.lose(fate.dropped());
      return;
    }
    if (fate.delayNanos() == 0) {
      flight.arrive();
    } else {
      carry(flight, fate.delayNanos());
    }
    if (fate.duplicateDelayNanos() >= 0) {
      carry(flight.copy(), fate.duplicateDelayNanos());
    }
  }

  private void carry(Flight flight, long delayNanos) {
    remember(flight);
    flight.arrivalNanos = world.nowNanos() + delayNanos;
    flight.timer = world.later(wire, delayNanos, flight);
  }

  /**
   * A delay has ended: the messages that it held back arrive soon, and later ones stay in order.
   */
  private void hasten() {
    for (ArrayDeque<Flight> flights : underWay.values()) {
      for (Flight flight : flights) {
        if (!flight.hasArrived()) {
          hasten(flight);
        }
      }
    }
  }

  private void hasten(Flight flight) {
    String receiver = flight.receiver().name;
    long arrival =
        network.arrival(flight.sender, receiver, flight.delivery.body(), flight.arrivalNanos);
    if (arrival < flight.arrivalNanos) {
      flight.timer.cancel();
      flight.arrivalNanos = arrival;
      flight.timer = world.later(wire, arrival - world.nowNanos(), flight);
    }
  }

  private void remember(Flight flight) {
    ArrayDeque<Flight> flights = underWay.computeIfAbsent(flight.sender, key -> new ArrayDeque<>());
    while (!flights.isEmpty() && flights.peek().hasArrived()) {
      flights.poll();
    }
    flights.add(flight);
  }

  /**
   * Loses what a crashed node had not yet put on the wire: on each of its links the last few
   * messages, as many as chance decides.
   */
  void crashed(String sender) {
    ArrayDeque<Flight> flights = underWay.getOrDefault(sender, new ArrayDeque<>());
    Map<String, List<Flight>> byLink = new TreeMap<>();
    for (Flight flight : flights) {
      if (!flight.hasArrived() && !flight.isCopy && !flight.hasLeft) {
        flight.hasLeft = true;
        byLink.computeIfAbsent(flight.receiver().name, key -> new ArrayList<>()).add(flight);
      }
    }
    for (List<Flight> link : byLink.values()) {
      int onTheWire = random.nextInt(link.size() + 1);
      link.subList(onTheWire, link.size())
          .forEach(flight -> flight.lose(DropReason.CRASHED.text()));
    }
    flights.removeIf(Flight::hasArrived);
  }

  /** Delivers a message, unless its receiver has crashed. The sender does not learn of this. */
  void handOver(Flight flight) {
    String address = flight.delivery.message().address();
    TurnedLoop crashed = addresses.silent(address);
    TurnedLoop receiver = flight.receiver();
    if (crashed != null) {
      dropped(flight.sender, crashed.name, flight.delivery.body(), DropReason.CRASHED.text());
    } else if (receiver != null && receiver.isDead() && addresses.at(address).isEmpty()) {
      flight.lose(DropReason.CRASHED.text());
    } else {
      reportIfNotStarted(flight.sender, flight.delivery);
      pass(flight.delivery, flight);
    }
  }

  /** Only the address of a cluster's node names a receiver before that listens. */
  private void reportIfNotStarted(String sender, DeliveryContext<Object> delivery) {
    String address = delivery.message().address();
    if (addresses.at(address).isEmpty()) {
      NodeAddress.nodeIn(address)
          .ifPresent(node -> dropped(sender, node, delivery.body(), DropReason.NOT_STARTED.text()));
    }
  }

  private void pass(DeliveryContext<Object> delivery, Gate.Passage passage) {
    Gate.Passage before = world.gate.open(passage);
    try {
      delivery.next();
    } finally {
      world.gate.open(before);
    }
  }

  /**
   * Sends a message again, from the wire and so past the sender's interceptors and the network. A
   * reply to this copy is lost.
   */
  void sendAgain(Flight flight) {
    VertxInternals.sendOnlyThrough(onLeaving, vertx.eventBus(), () -> sendCopy(flight));
  }

  private void sendCopy(Flight flight) {
    Message<Object> message = flight.delivery.message();
    Object body = flight.delivery.body();
    DeliveryOptions options = VertxInternals.optionsOf(message);
    if (flight.chosen != null) {
      Gate.Passage before = world.gate.open((listener, loop, handling) -> {
        if (listener == flight.chosen) {
          new Flight(this, flight.delivery, flight.sender, loop, listener, handling).arrive();
        }
      });
      vertx.eventBus().publish(message.address(), body, options);
      world.gate.open(before);
    } else if (message.replyAddress() == null) {
      vertx.eventBus().send(message.address(), body, options);
    } else {
      vertx.eventBus().request(message.address(), body, options);
    }
  }

  private TurnedLoop receiverOf(DeliveryContext<Object> delivery) {
    String address = delivery.message().address();
    List<AddressBook.Listener> receivers = addresses.at(address);
    return receivers.isEmpty() ? addresses.silent(address) : receivers.get(0).loop();
  }
}
