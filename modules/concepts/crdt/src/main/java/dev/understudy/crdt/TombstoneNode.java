package dev.understudy.crdt;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Replicates a set whose removals leave tombstones, and drops each tombstone when no replica needs
 * it any more. Elements are unique, like order numbers: a removed one is never added again.
 *
 * <p>Without the tombstone a replica that has not seen the removal would bring the element back. So
 * it stays until the removal is <em>causally stable</em>: every replica is known to have seen it. A
 * replica that is gone for good therefore keeps all tombstones in place.
 */
public class TombstoneNode extends Node {
  /**
   * The whole state, and the only message.
   *
   * @param tombstones the removed elements; its context contains all removals that were seen, also
   *     those whose tombstones were dropped
   */
  public record State(Set<String> elements, OrSet tombstones) {
    public State {
      elements = Table.of(elements);
    }
  }

  // Durable.
  private State state = new State(Collections.emptySet(), OrSet.EMPTY);

  // Volatile.
  private final SortedMap<String, DotContext> seen = new TreeMap<>(); // by peer, as reported
  private boolean hasNews = true; // since all tombstones were last checked
  private final GossipTimer gossipTimer = new GossipTimer(this);
  private final ValueSaver saver =
      new ValueSaver(this::runBeforeFlush, this::saveWhole, () -> compactLog(0, List.of()));

  @Override
  protected Handlers handlers() {
    return Handlers.of(State.class).on(State.class, this::onState);
  }

  @Override
  protected void onStart() {
    state = load(State.class).map(saver::onLoaded).orElse(state);
    gossip();
  }

  private void gossip() {
    peers().forEach(peer -> gossipTimer.sendIfDue(peer, state, () -> send(peer, state)));
    gossipTimer.awaitRound(this::gossip);
  }

  /** Adds an element. The future completes once this is durable. */
  public Future<State> add(String element) {
    return begin(promise -> {
      merge(new State(Collections.singleton(element), OrSet.EMPTY));
      promise.complete(state);
    });
  }

  /** Removes an element. The future completes once this is durable. */
  public Future<State> remove(String element) {
    return begin(promise -> {
      if (!state.tombstones().elements().contains(element)) {
        merge(new State(Collections.emptySet(), state.tombstones().add(self(), element)));
      }
      promise.complete(state);
    });
  }

  private void onState(String peer, State other) {
    seen.merge(peer, other.tombstones().context(), DotContext::merge);
    hasNews = true;
    if (!isLate(other)) {
      merge(other);
    }
    gossipTimer.onMessage(peer, other.equals(state));
  }

  /**
   * Whether the sender had not yet seen a removal whose tombstone was dropped here. Its message may
   * contain the removed element, so it is ignored; the sender's next one is not late.
   */
  protected boolean isLate(State other) {
    OrSet tombstones = state.tombstones();
    DotContext seenOrKept =
        other.tombstones().context().merge(tombstones.clear().context());
    return !seenOrKept.containsAll(tombstones.context());
  }

  private boolean saveWhole(Record value) {
    save(value);
    return true;
  }

  private void merge(State other) {
    OrSet tombstones = state.tombstones().merge(other.tombstones());
    Set<String> elements = Table.union(state.elements(), other.elements());
    for (String element : Table.union(other.elements(), other.tombstones().elements())) {
      if (tombstones.elements().contains(element)) {
        elements = Table.without(elements, element);
      }
    }
    // Only news from a peer makes an old removal stable, unless a subclass has a rule of its own.
    boolean checksAll = hasNews || getClass() != TombstoneNode.class;
    hasNews = false;
    for (String element : (checksAll ? tombstones : other.tombstones()).elements()) {
      if (isStable(tombstones.remove(element).context())) {
        tombstones = tombstones.merge(tombstones.remove(element));
      }
    }
    State merged = new State(elements, tombstones);
    if (!merged.equals(state)) {
      state = merged;
      saver.onChange(state);
      gossipTimer.onChange();
    }
  }

  /** Whether all peers have said that they have seen these removals. */
  protected boolean isStable(DotContext removals) {
    return peers().stream()
        .allMatch(peer -> seen.getOrDefault(peer, DotContext.EMPTY).containsAll(removals));
  }

  @Override
  public State state() {
    return state;
  }
}
