package dev.understudy.replication.standby;

import dev.understudy.cluster.Handlers;
import dev.understudy.replica.HostNode;
import dev.understudy.replica.ReplicaData;
import dev.understudy.replica.ReplicaLog;
import dev.understudy.replica.Snapshot;
import dev.understudy.replica.Snapshot.Sending;
import dev.understudy.replication.standby.StandbyMessage.Differs;
import dev.understudy.replication.standby.StandbyMessage.Fed;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Handed;
import dev.understudy.replication.standby.StandbyMessage.Offer;
import dev.understudy.replication.standby.StandbyMessage.Refused;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import dev.understudy.replication.standby.StandbyMessage.Unsubscribe;
import dev.understudy.replication.standby.StandbyMessage.Wanted;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The replicas that a member or standby feeds. Each gets committed entries from its own position,
 * with a bounded amount under way. Everything is volatile: a silent downstream is forgotten, and
 * subscribes again.
 */
public final class Downstreams {
  /** The time between two heartbeats. */
  static final Duration BEAT = Duration.ofMillis(50);

  private static final int MOST_ENTRIES_PER_FEED = 256;
  private static final int MOST_SILENT_BEATS = 20;

  /**
   * What the replica that feeds them knows of the leader.
   *
   * @param label its own label
   * @param end the leader's commit index
   */
  record Source(Label label, long end) {}

  /**
   * A downstream as a value.
   *
   * @param name its name
   * @param next the index of the next entry to send
   * @param taken the last entry on its disk
   * @param silentBeats the number of beats since its last message
   * @param sending the transfer of a snapshot to it; null while it gets the log
   */
  public record State(String name, long next, long taken, int silentBeats, Sending.State sending) {}

  private static final class Downstream {
    final String name;
    long next; // runs ahead of what is taken
    long taken;
    int silentBeats;
    Sending sending; // null while it gets the log

    Downstream(String name) {
      this.name = name;
    }

    State state() {
      return new State(name, next, taken, silentBeats, sending == null ? null : sending.state());
    }
  }

  private final ReplicaData data;
  private final TreeRules rules;
  private final HostNode.Host host;
  private final SortedMap<String, Downstream> byName = new TreeMap<>();
  private final Supplier<Source> source;

  Downstreams(ReplicaData data, TreeRules rules, HostNode.Host host, Supplier<Source> source) {
    this.data = data;
    this.rules = rules;
    this.host = host;
    this.source = source;
  }

  /** Adds the handlers for the messages of downstreams, except for {@link Subscribe}. */
  static Handlers addTo(Handlers handlers, Supplier<Downstreams> downstreams) {
    return handlers
        .on(Fed.class, (from, fed) -> downstreams.get().onFed(from, fed))
        .on(Wanted.class, (from, wanted) -> downstreams.get().onWanted(from, wanted))
        .on(Differs.class, (from, differs) -> downstreams.get().onDiffers(from))
        .on(Unsubscribe.class, (from, ends) -> downstreams.get().onUnsubscribe(from));
  }

  boolean isEmpty() {
    return byName.isEmpty();
  }

  /** Begins to feed a replica. Does not answer while it has no label, because it may get one soon. */
  void onSubscribe(String from, Subscribe asks) {
    Label label = source.get().label();
    if (!label.isKnown()) {
      return;
    }
    long last = last();
    boolean isAhead = rules.holds(data.log().epochAt(last), last, asks.epoch(), asks.index());
    if (!isAhead || !rules.mayFeed(label, asks.label())) {
      byName.remove(from);
      host.send(from, new Refused(label));
      return;
    }
    Downstream downstream = byName.computeIfAbsent(from, Downstream::new);
    downstream.silentBeats = 0;
    if (downstream.sending != null && asks.index() < downstream.sending.stamp().index()) {
      downstream.sending.beat(); // the transfer continues
      return;
    }
    downstream.sending = null;
    downstream.taken = agreement(asks, last);
    downstream.next = downstream.taken + 1;
    boolean hasParted = downstream.taken < asks.base();
    Snapshot snapshot =
        hasParted ? data.snapshotOf(label.epoch()) : data.snapshotFor(downstream.taken);
    if (snapshot != null) {
      begin(downstream, snapshot);
      return;
    }
    if (hasParted) {
      downstream.next = last + 1; // it cannot use the log, and says so again at the next beat
    }
    if (downstream.next > last) {
      feed(downstream, 0); // a heartbeat, as an answer
    }
  }

  /** The last entry that both may have, because logs agree on entries of the same epoch. */
  private long agreement(Subscribe asks, long last) {
    ReplicaLog log = data.log();
    if (asks.index() < log.base() || log.has(asks.index(), asks.epoch())) {
      return asks.index();
    }
    long agreed = Math.min(asks.index() - 1, last);
    while (agreed > 0 && agreed >= log.base() && log.epochAt(agreed) > asks.epoch()) {
      agreed--;
    }
    return agreed;
  }

  private void begin(Downstream downstream, Snapshot snapshot) {
    data.noteSending(snapshot, downstream.name);
    downstream.next = snapshot.index() + 1;
    downstream.sending = new Sending(
        snapshot,
        data.bounds().mostUnderWay(),
        stamp -> {
          Source now = source.get();
          host.send(downstream.name, new Offer(now.label(), now.end(), stamp));
        },
        chunk -> {
          Source now = source.get();
          host.send(downstream.name, new Handed(now.label(), now.end(), chunk));
        });
    downstream.sending.beat();
  }

  void onWanted(String from, Wanted wanted) {
    Downstream downstream = byName.get(from);
    if (downstream != null && downstream.sending != null && source.get().label().isKnown()) {
      downstream.silentBeats = 0;
      downstream.sending.onWanted(wanted.stamp(), wanted.chunk());
    }
  }

  /** A downstream cannot remove entries that we do not have. If there is no snapshot yet, it asks again. */
  void onDiffers(String from) {
    Downstream downstream = byName.get(from);
    if (downstream != null && downstream.sending == null) {
      downstream.silentBeats = 0;
      Snapshot snapshot = data.snapshotOf(source.get().label().epoch());
      if (snapshot != null) {
        begin(downstream, snapshot);
      }
    }
  }

  /** Whether a snapshot is being sent, so that the entries after it are needed soon. */
  boolean isHandingOver() {
    for (Downstream downstream : byName.values()) {
      if (downstream.sending != null && downstream.sending.isHeard()) {
        return true;
      }
    }
    return false;
  }

  void onFed(String from, Fed fed) {
    Downstream downstream = byName.get(from);
    if (downstream == null) {
      host.send(from, new Refused(source.get().label()));
      return;
    }
    downstream.silentBeats = 0;
    downstream.taken = Math.max(downstream.taken, Math.min(fed.index(), last()));
    downstream.next = Math.max(downstream.next, downstream.taken + 1);
    if (downstream.sending != null && fed.index() >= downstream.sending.stamp().index()) {
      downstream.sending = null;
    }
  }

  void onUnsubscribe(String from) {
    byName.remove(from);
  }

  /** Sends heartbeats. A downstream that has missed entries notices it, and subscribes again. */
  void beat() {
    byName.values().removeIf(downstream -> ++downstream.silentBeats > MOST_SILENT_BEATS);
    if (source.get().label().isKnown()) {
      byName.values().forEach(this::beat);
    }
  }

  private void beat(Downstream downstream) {
    if (downstream.sending == null) {
      feed(downstream, 0);
    } else if (downstream.sending.stamp().index() < data.log().base()) {
      begin(downstream, data.snapshot()); // the log after the old one is gone
    } else {
      downstream.sending.beat();
    }
  }

  /** Sends each downstream the entries that it is missing, up to the limit. */
  void endOfTurn() {
    if (byName.isEmpty() || !source.get().label().isKnown()) {
      return;
    }
    long last = last();
    for (Downstream downstream : byName.values()) {
      if (downstream.sending != null) {
        continue;
      }
      if (downstream.next > last + 1) { // entries were removed from our log
        downstream.next = last + 1;
        downstream.taken = Math.min(downstream.taken, last);
      }
      long until = Math.min(last, downstream.taken + rules.mostEntriesUnderWay());
      while (downstream.next <= until) {
        feed(downstream, (int) Math.min(MOST_ENTRIES_PER_FEED, until + 1 - downstream.next));
      }
    }
  }

  private long last() {
    return rules.fedUpTo(data.committed(), data.lastIndex());
  }

  private void feed(Downstream downstream, int entries) {
    ReplicaLog log = data.log();
    long previous = Math.max(log.base(), Math.min(downstream.next - 1, last()));
    Source now = source.get();
    Feed feed = new Feed(
        now.label(), now.end(), previous, log.epochAt(previous), log.from(previous + 1, entries));
    downstream.next = feed.lastIndex() + 1;
    host.send(downstream.name, feed);
  }

  List<State> state() {
    return byName.values().stream().map(Downstream::state).toList();
  }
}
