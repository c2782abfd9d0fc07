import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.replication.Entry;
import dev.understudy.replication.standby.Label;
import dev.understudy.replication.standby.StandbyMessage;
import dev.understudy.replication.standby.StandbyMessage.Differs;
import dev.understudy.replication.standby.StandbyMessage.Fed;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Handed;
import dev.understudy.replication.standby.StandbyMessage.LabelTold;
import dev.understudy.replication.standby.StandbyMessage.LabelWanted;
import dev.understudy.replication.standby.StandbyMessage.Offer;
import dev.understudy.replication.standby.StandbyMessage.Refused;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import dev.understudy.replication.standby.StandbyMessage.Unsubscribe;
import dev.understudy.replication.standby.StandbyMessage.Wanted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A standby. It follows an upstream, which is the leader or another standby, and feeds the nodes
 * that subscribe to it. When it hears nothing new about the leader, it looks for another upstream.
 *
 * <p>Its decisions depend on its label: the latest beat of the leader that it has heard of, and its
 * distance to the leader in hops. The leader numbers its beats. Every other node gets its label
 * only from its upstream.
 *
 * <p>There is one epoch, so two logs differ only in their length. An entry has an index, counted
 * from 1: {@code log.get(0)} is entry 1.
 */
public class CascadingStandby extends Node {
  private static final Duration BEAT = Duration.ofMillis(50);
  private static final int MOST_SILENT_BEATS = 20;

  /** After this many beats without news of the leader, it looks for another upstream. */
  static final int MOST_STALE_BEATS = 8;

  /** How often it asks one upstream before it asks the next. */
  static final int MOST_TRIES = 6;

  /** The label as it is saved on disk. */
  private record Told(Label label) {}

  /** The state that tests can see. */
  record State(String upstream, Label label, List<Entry> log, List<String> downstreams) {}

  /** What this node knows about a downstream. */
  private static final class Downstream {
    int sent; // it has, or was sent, this many entries
    int silentBeats; // the number of beats since its last message
  }

  private final List<String> upstreams; // asked in this order, and then again from the first one
  private final List<Entry> log = new ArrayList<>(); // durable: add() also appends to the disk

  /** Never gets worse. Durable: nodes that know an earlier label of ours may still follow us. */
  private Label label = Label.NONE;

  // Volatile: downstreams subscribe again, and the leader's position is sent again.
  private final SortedMap<String, Downstream> downstreams = new TreeMap<>();
  private long end; // the leader has committed up to here, as far as we know

  /** The node that feeds us, or "". */
  private String upstream = "";

  /** The node that we have asked to feed us, or "", and how often. */
  private String asked = "";

  private int tries;

  /** The number of our own beats since the last news of the leader. */
  private int staleBeats;

  /** Creates a standby that looks for an upstream among these nodes. */
  public CascadingStandby(String... upstreams) {
    this.upstreams = List.of(upstreams);
  }

  /** Another node wants to be fed. */
  private void onSubscribe(String name, Subscribe asks) {
    // We feed it from its own position, unless it may be above us or has more entries than we
    // have. A node that we refuse is told so, and gets nothing more.
  }

  /** Handles a message from our upstream, or from a node that we have asked. */
  private void onFeed(Feed feed, String from) {
    // A sender that may be below us changes nothing, and neither does an outdated message. Any
    // other sender is our upstream, and we learn all that it tells us.
  }

  /** Updates our label from the label of our upstream. */
  private void hear(Label heard) {
    Label ours = heard.deeper();
    // No node may hear a label from us that a crash could make us forget. News of the leader
    // ends a search and puts off the next one; nothing else does.
  }

  /** Takes entries from our upstream. Without entries the message is a heartbeat. */
  private void take(Feed feed) {
    // Our log stays a prefix of the upstream's. After every message the upstream learns our
    // position, in a way that makes it fill a gap.
  }

  /** Called with each beat while no upstream feeds us, or ours has had no news for too long. */
  private void search() {
    // Each of the upstreams gets its turn, again and again. A turn has MOST_TRIES beats,
    // unless onRefused ends it early.
  }

  // The code below is complete. Use it, and leave it as it is.

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(StandbyMessage.class, this::onMessage);
  }

  private void onMessage(String sender, StandbyMessage message) {
    switch (message) {
      case Subscribe request -> onSubscribe(sender, request);
      case Fed fed -> onFed(sender, fed);
      case Unsubscribe _ -> downstreams.remove(sender);
      case Feed feed -> onFeedOfAnybody(sender, feed);
      case Refused refusal -> onRefused(sender, refusal);
      case LabelWanted _, LabelTold _ -> {}
      case Offer _, Wanted _, Handed _, Differs _ -> {} // about snapshots
    }
  }

  @Override
  protected void onStart() {
    log.addAll(loadLog(Entry.class));
    label = load(Told.class).map(Told::label).orElse(Label.NONE);
    traceRole("standby", label.epoch());
    beat();
  }

  private void beat() {
    staleBeats++;
    if (upstream.isEmpty() || staleBeats > MOST_STALE_BEATS) {
      search();
    }
    downstreams.values().removeIf(one -> ++one.silentBeats > MOST_SILENT_BEATS);
    downstreams.forEach(this::feed);
    setTimer("beat", BEAT, this::beat);
  }

  @Override
  protected void endOfTurn() {
    downstreams.forEach((name, one) -> {
      if (one.sent < log.size()) {
        feed(name, one);
      }
    });
  }

  /** Begins to feed a node that has our log up to this index. */
  private void feedFrom(String name, long index) {
    Downstream downstream = downstreams.computeIfAbsent(name, _ -> new Downstream());
    downstream.silentBeats = 0;
    downstream.sent = (int) index;
    feed(name, downstream); // tells it that it is fed
  }

  /** Sends a downstream our label and the rest of the log, however long that is. */
  private void feed(String name, Downstream downstream) {
    List<Entry> rest = log.stream().skip(downstream.sent).toList();
    send(name, new Feed(label, end, downstream.sent, epochAt(downstream.sent), rest));
    downstream.sent = log.size();
  }

  private void onFed(String name, Fed fed) {
    Downstream downstream = downstreams.get(name);
    if (downstream == null) {
      reply(new Refused(label));
    } else {
      downstream.silentBeats = 0;
    }
  }

  private void onFeedOfAnybody(String from, Feed feed) {
    if (from.equals(upstream) || from.equals(asked)) {
      end = Math.max(end, feed.end());
      onFeed(feed, from);
    } else {
      reply(new Unsubscribe()); // another node feeds us
    }
  }

  private void onRefused(String from, Refused refused) {
    if (from.equals(upstream)) {
      upstream = "";
    } else if (from.equals(asked)) {
      tries = MOST_TRIES;
    }
  }

  /** Makes this node our upstream, and unsubscribes from the previous one. */
  private void follow(String name) {
    if (!upstream.equals(name)) {
      if (!upstream.isEmpty()) {
        send(upstream, new Unsubscribe());
      }
      upstream = name;
      trace("follows " + name);
    }
  }

  /** Asks a node to feed us from our current position. */
  private void subscribe(String name) {
    send(name, new Subscribe(label, log.size(), epochAt(log.size())));
  }

  private void add(Entry entry) {
    append(entry);
    log.add(entry);
  }

  /** The epoch of an entry; 0 for index 0, which is before the first one. */
  private long epochAt(long index) {
    return index == 0 ? 0 : log.get((int) index - 1).epoch();
  }

  @Override
  public State state() {
    return new State(upstream, label, List.copyOf(log), List.copyOf(downstreams.keySet()));
  }
}
