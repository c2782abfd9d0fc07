import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.replication.Entry;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.Missing;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * A replica that ships its log asynchronously. The first member by name always leads: there is one
 * epoch and no failover. The leader appends every request to its log, acknowledges it as soon as
 * its own disk has it, and ships the log to the followers, which store the same entries at the same
 * indexes.
 *
 * <p>An entry has an index, counted from 1: {@code log.get(0)} is entry 1. Everything that a
 * handler appends is on disk before anything that it sends leaves the node.
 *
 * <p>E06 extends this class, and uses the members that are not private.
 */
public class LogShipping extends Node {
  /** The only epoch. */
  static final long EPOCH = 1;

  /** The maximum number of entries in a message. */
  static final int MOST_PER_MESSAGE = 16;

  /** The leader pauses sending to a follower when this many of the entries sent are not flushed. */
  static final int MOST_UNDER_WAY = 64;

  private static final Duration HEARTBEAT = Duration.ofMillis(50);

  /** The state that tests can see. */
  record State(
      boolean leading, List<Entry> log, long committed, SortedMap<String, String> content) {}

  /** What the leader knows about a follower. */
  static final class Follower {
    final String name;

    /** The index of the next entry to send: an assumption, which the follower corrects. */
    long next;

    /** The follower has reported that its disk has our entries up to this index. */
    long flushed;

    /** Only in E06: it has reported entries up to this index, perhaps not yet on its disk. */
    long written;

    Follower(String name, long next) {
      this.name = name;
      this.next = next;
    }
  }

  final List<Entry> log = new ArrayList<>(); // durable: add() also appends to the disk
  long foundAtStart; // volatile: the number of entries on disk when this node started

  // Volatile: the leader sends it again, and the log is applied again from the beginning.
  private long committed;
  private final ExactlyOnceStore store = new ExactlyOnceStore();

  final List<Follower> followers = new ArrayList<>(); // volatile: they report again

  @Override
  protected Handlers handlers() {
    return Handlers.of(Append.class, Flushed.class, Missing.class, ClientMessage.class)
        .on(Request.class, this::onRequest)
        .on(Append.class, this::onAppend)
        .on(Flushed.class, this::onFlushed)
        .on(Missing.class, this::onMissing)
        .answers(Done.class, NotLeader.class, Rejected.class, Busy.class);
  }

  @Override
  protected void onStart() {
    log.addAll(loadLog(Entry.class));
    foundAtStart = log.size();
    if (isLeading()) {
      traceRole("leader", EPOCH);
      commit(log.size());
      peers().forEach(name -> followers.add(new Follower(name, log.size() + 1)));
      beat();
    } else {
      traceRole("follower", EPOCH);
    }
  }

  /** Handles a request of a client. */
  private void onRequest(String client, Request request) {
    // Only the leader takes requests; the client of a follower learns who leads. An
    // acknowledged request is on the leader's disk, and has waited for no other.
  }

  /** Called for each follower at the end of each turn of the leader. */
  private void ship(Follower follower) {
    // The follower gets every entry that it lacks, in order, and each only once unless it
    // reports a gap. MOST_PER_MESSAGE and MOST_UNDER_WAY hold.
  }

  /** A follower reports up to where its disk has our log. The message may be late or repeated. */
  void onFlushed(String name, Flushed message) {
    Follower follower = follower(name);
    // What the follower has confirmed stays confirmed, and need not be sent.
  }

  /** A follower reports that our entries do not continue its log. */
  private void onMissing(String name, Missing message) {
    Follower follower = follower(name);
    // The follower gets what it lacks, and not again what it has.
  }

  /**
   * The leader sends entries, to be stored after the previous index. Without entries it is a
   * heartbeat.
   */
  void onAppend(String leader, Append append) {
    // Our log stays a prefix of the leader's, although messages are lost, repeated and late.
    // Each message gets one true answer. We apply what is committed, and nothing else.
  }

  // The code below is complete. Use it, and leave it as it is.

  /** Adds an entry to the end of the log, in memory and on disk. */
  private void add(Entry entry) {
    append(entry);
    log.add(entry);
  }

  /**
   * Applies the entries up to this index, in order and once each. A leader also answers the
   * clients.
   */
  private void commit(long index) {
    while (committed < index) {
      committed++;
      Request request = log.get((int) committed - 1).request();
      Answer answer = store.apply(request.client(), request.sequence(), request.command());
      if (isLeading() && committed > foundAtStart && answer.hasResult()) {
        acknowledge(committed, request.client(), new Done(request.sequence(), answer.result()));
      }
    }
  }

  /** Called by commit() with the answer to the entry at this index. */
  void acknowledge(long index, String client, Done answer) {
    send(client, answer);
  }

  @Override
  protected void endOfTurn() {
    followers.forEach(this::ship);
  }

  /** Sends a message without entries, by which a follower notices that it missed something. */
  void beat() {
    for (Follower follower : followers) {
      long previous = follower.next - 1;
      send(follower.name, new Append(EPOCH, previous, epochAt(previous), List.of(), committed));
    }
    setTimer("heartbeat", HEARTBEAT, this::beat);
  }

  /** The epoch of an entry; 0 for index 0, which is before the first one. */
  private long epochAt(long index) {
    return index == 0 ? 0 : EPOCH;
  }

  boolean isLeading() {
    return leader().equals(self());
  }

  /** The first member by name. */
  private String leader() {
    List<String> members = new ArrayList<>(peers());
    members.add(self());
    return members.stream().sorted().toList().getFirst();
  }

  Follower follower(String name) {
    return followers.stream().filter(one -> one.name.equals(name)).findFirst().orElseThrow();
  }

  @Override
  protected void checkInvariants() {
    InvariantBroken.unless(
        committed <= log.size(),
        "R6 nothing is committed that is not in the log",
        self() + " commits " + committed + " of " + log.size() + " entries");
  }

  @Override
  public Record state() {
    return new State(isLeading(), List.copyOf(log), committed, store.snapshot());
  }
}
