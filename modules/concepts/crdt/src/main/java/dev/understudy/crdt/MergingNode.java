package dev.understudy.crdt;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import io.vertx.core.Future;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Replicates any record that has a merge function, such as a set with its union. If neither the order
 * of merges nor a repeated one matters, the record is a conflict-free replicated data type (CRDT): nodes
 * that have received the same changes have the same value, however the network delivers them.
 *
 * <p>Each change is sent to all peers as a <em>delta</em>, which is itself a small value. That of a set
 * holds only the new element. That of a counter says "athens has counted 5", and never "add 1". As
 * deltas can get lost, each node also regularly sends its whole value to a random peer. Receivers merge
 * both. The value survives a restart.
 *
 * @param <S> an immutable record that {@link dev.understudy.cluster.RecordCodec} can write and read.
 *     It has no type parameters, but its components may, and they may be {@link Crdt}s
 */
public class MergingNode<S extends Record> extends Node {
  private final BinaryOperator<S> mergeFunction;

  // Durable.
  private final DurableValue<S> value;

  // Volatile.
  private S delta; // the changes of this turn; null if there are none
  final ValueListeners<S> listeners;
  private final GossipTimer gossipTimer = new GossipTimer(this);

  /**
   * Creates a node. All nodes must have the same initial value and the same function.
   *
   * @param merge commutative, associative and idempotent; it must not change its arguments. A
   *     simulation also calls it to try these laws, and warns once if they are broken
   */
  public MergingNode(S initial, BinaryOperator<S> merge) {
    this.value = new DurableValue<>(this, Require.given("initial", initial), merge);
    this.mergeFunction = MergeCheck.around(Require.given("merge", merge), this);
    this.listeners = new ValueListeners<>(this::begin, value::get);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(value.type()).on(value.type(), this::onGossip);
  }

  @Override
  protected void onStart() {
    value.load();
    listeners.tellWhenDurable();
    gossip();
  }

  /**
   * Changes the value. The future completes with the new value once it is durable. It fails if
   * this node is down, or goes down first.
   *
   * @param change gets the value and the name of this replica, and returns a delta or the whole new
   *     value, which is merged in
   */
  public Future<S> update(BiFunction<S, String, S> change) {
    return begin(promise -> {
      S changed;
      S merged;
      try {
        changed = Require.given("the result of the change", change.apply(value.get(), replica()));
        merged = mergeFunction.apply(value.get(), changed);
      } catch (RuntimeException refused) {
        promise.fail(refused);
        return;
      }
      become(merged, changed);
      delta = delta == null ? changed : mergeFunction.apply(delta, changed);
      promise.complete(value.get());
    });
  }

  /**
   * Tells a listener the current value, and then each changed one, in order and once it is durable.
   * Several changes may come as one. Any thread may call this, also before the node has started.
   *
   * <p>The listener runs on the caller's Vert.x context, and ends with the caller's verticle or with
   * this node. A node's factory acts for the verticle that has started the node. If the caller has no
   * context, the listener runs on this node's event loop and must not block.
   */
  public void onChange(Consumer<? super S> listener) {
    listeners.add(listener);
  }

  @Override
  protected void endOfTurn() {
    if (delta != null) {
      peers().forEach(peer -> send(peer, messageOf(delta)));
      delta = null;
    }
  }

  /** Sends the whole value to one peer every 100 ms; less often if it is large and the peer has it. */
  protected void gossip() {
    if (!peers().isEmpty()) {
      String peer = peers().get(random().nextInt(peers().size()));
      gossipTimer.sendIfDue(peer, value.get(), () -> send(peer, messageOf(value.get())));
    }
    gossipTimer.awaitRound(this::gossip);
  }

  /** The value is its own message. Only {@link CrdtNode} wraps it. */
  Record messageOf(S valueOrDelta) {
    return valueOrDelta;
  }

  void onGossip(String peer, Object message) {
    S received = value.type().cast(message);
    become(merge(value.get(), received), received);
    gossipTimer.onMessage(peer, received.equals(value.get()));
  }

  /** Merges what a peer has sent. A subclass may treat that differently from its own changes. */
  protected S merge(S mine, S received) {
    return mergeFunction.apply(mine, received);
  }

  private void become(S merged, S change) {
    if (!merged.equals(value.get())) {
      value.set(merged, change); // of a large value, the disk gets only the change
      gossipTimer.onChange();
      listeners.tellWhenDurable();
    }
  }

  /**
   * The name under which this node counts or adds. It is new after a lost disk: a node that counted
   * from 0 again under its old name would lose against the higher count that its peers have.
   */
  protected String replica() {
    return replicaId();
  }

  @Override
  protected boolean mayRejoinEmpty() {
    return true;
  }

  @Override
  public S state() {
    return value.get();
  }
}
