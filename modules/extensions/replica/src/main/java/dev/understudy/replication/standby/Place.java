package dev.understudy.replication.standby;

import dev.understudy.replica.HostNode;
import dev.understudy.replica.ReplicaData;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import dev.understudy.replication.standby.StandbyMessage.Unsubscribe;
import java.util.List;

/**
 * The place of a standby in the tree: its upstream and its label. When it no longer hears from the
 * leader, it asks other replicas, one after the other, for a new upstream. {@link Label}s ensure that
 * it follows none of its downstreams.
 */
public final class Place {
  private static final int MOST_STALE_BEATS = 8;
  private static final int PATIENCE_WITH_ONE = 6; // beats
  private static final int PATIENCE_AFTER_RESTART =
      14; // until others have a better label than ours

  /**
   * The search for an upstream as a value.
   *
   * @param asked the replica that was asked last; "" if there is no search
   * @param tries how often it was asked
   * @param staleBeats the number of its own beats since it last heard from the leader
   */
  public record State(String asked, int tries, int staleBeats) {}

  private final List<String> candidates;
  private final ReplicaData data;
  private final TreeRules rules;
  private final HostNode.Host host;

  private Label told; // durable: no label that we sent may be better than our next one
  private Label label = Label.NONE; // volatile: learned from the upstream
  private String upstream = ""; // volatile, like the search: it may find another one
  private String asked = "";
  private int tries;
  private int staleBeats;

  /**
   * Creates a place without an upstream.
   *
   * @param told the best label that it may have sent before
   * @param candidates the replicas that it asks, in this order
   */
  Place(
      Label told, List<String> candidates, ReplicaData data, TreeRules rules, HostNode.Host host) {
    if (candidates.isEmpty()) {
      throw new IllegalArgumentException(
          "a standby has nobody to follow: name an upstream, or start the members first");
    }
    this.told = told;
    this.candidates = candidates;
    this.data = data;
    this.rules = rules;
    this.host = host;
  }

  /** The replica that feeds it; "" if there is none. */
  String upstream() {
    return upstream;
  }

  /** Its label. */
  Label label() {
    return label;
  }

  /** A label that is at least as good as any that it has ever had. */
  Label bound() {
    return label.isKnown() ? label : rules.remembered(told);
  }

  /** Whether it has heard nothing new from the leader for longer than expected. */
  boolean isCutOff() {
    return staleBeats > MOST_STALE_BEATS;
  }

  /** Asks the next replica if it has no upstream, or one that does not hear from the leader. */
  void beat() {
    staleBeats++;
    if (upstream.isEmpty() || isCutOff()) {
      int patience = label.isKnown() ? PATIENCE_WITH_ONE : PATIENCE_AFTER_RESTART;
      if (asked.isEmpty() || tries >= patience) {
        asked = candidates.get((candidates.indexOf(asked) + 1) % candidates.size());
        tries = 0;
      }
      tries++;
      subscribe(asked, data.lastIndex());
    }
  }

  /** Asks the upstream to continue after this index, up to which both logs may be the same. */
  void subscribeFrom(long index) {
    subscribe(upstream, index);
  }

  private void subscribe(String to, long index) {
    host.send(
        to, new Subscribe(bound(), index, data.log().epochAt(index), data.log().base()));
  }

  void onRefused(String from) {
    if (from.equals(upstream)) {
      upstream = ""; // it has forgotten us
    } else if (asked.equals(from) && label.isKnown()) {
      tries = PATIENCE_AFTER_RESTART; // continue with the next one
    }
  }

  /** Whether it accepts messages from this replica with this label. If so, that is its upstream. */
  boolean isFedBy(String from, Label theirs) {
    if (!from.equals(upstream) && !asked.equals(from)) {
      host.send(from, new Unsubscribe());
      return false;
    }
    if (!rules.mayFeed(theirs, bound())) {
      return false; // an old message, or its sender has heard no more from the leader than we have
    }
    if (!from.equals(upstream)) {
      leave();
      upstream = from;
      host.trace("follows " + from);
    }
    hear(theirs);
    return true;
  }

  private void hear(Label theirs) {
    Label next = theirs.deeper();
    if (next.isFresherThan(label)) {
      endSearch();
    }
    label = next;
    if (label.isBetterThan(told)) {
      told = label.ahead(rules.beatsAhead());
      host.save(new Standby.Told(told)); // before others hear of it
    }
  }

  private void endSearch() {
    staleBeats = 0;
    asked = "";
  }

  /** Leaves its upstream, and looks for no other one. */
  void end() {
    leave();
    endSearch();
  }

  private void leave() {
    if (!upstream.isEmpty()) {
      host.send(upstream, new Unsubscribe());
      upstream = "";
    }
  }

  State state() {
    return new State(asked, tries, staleBeats);
  }
}
