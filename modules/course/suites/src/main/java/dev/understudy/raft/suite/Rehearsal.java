package dev.understudy.raft.suite;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.Wiretap;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftMessage.PreVoteReply;
import dev.understudy.raft.RaftMessage.RequestVote;
import dev.understudy.raft.RaftMessage.RequestVoteReply;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Athens is on trial; the others only say what a test tells them. */
final class Rehearsal {
  private static final List<String> NAMES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus");
  private static final Duration UNTIL_ANSWERED = Duration.ofMillis(10);
  private static final Duration SOON = Duration.ofSeconds(1);
  private static final String STANDS =
      "RF13 a node that hears from no leader asks for pre-votes, then for votes, and leads (E11)";

  final List<Puppet> others;
  final Puppet byzantium;
  final Puppet cyrene; // in a cluster of two, this is byzantium too
  private final Cluster cluster;
  private final Wiretap sent;

  Rehearsal(Cluster cluster, Supplier<? extends Node> athens) {
    this(cluster, athens, 3);
  }

  /** A cluster of two to five nodes. */
  Rehearsal(Cluster cluster, Supplier<? extends Node> athens, int nodes) {
    this.cluster = cluster;
    others = Stream.generate(() -> new Puppet(RaftMessage.class, ClientMessage.class))
        .limit(nodes - 1)
        .toList();
    byzantium = others.get(0);
    cyrene = others.get(Math.min(1, nodes - 2));
    sent = new Wiretap(cluster, "athens");
    cluster.startEach(
        name -> name.equals("athens") ? athens.get() : others.get(NAMES.indexOf(name) - 1),
        NAMES.subList(0, nodes).toArray(String[]::new));
  }

  /** A log with these terms. Entry N appends the digit N to the key x. */
  static List<Entry> log(long... terms) {
    return IntStream.rangeClosed(1, terms.length)
        .mapToObj(index -> new Entry(terms[index - 1], request(index)))
        .toList();
  }

  static Request request(int number) {
    return new Request("byzantium", number, new Command.Append("x", String.valueOf(number)));
  }

  static List<Long> terms(List<Entry> log) {
    return log.stream().map(Entry::term).toList();
  }

  State athens() {
    return cluster.state("athens", State.class);
  }

  /** Says this to athens. */
  void tell(Puppet who, Record message) {
    cluster.await(who.tell("athens", message));
    cluster.runFor(UNTIL_ANSWERED);
    sent.clearUntilLastDelivery();
  }

  /** Says this to athens, and expects this answer. */
  void expect(Puppet who, Record message, Record answer, String promise) {
    tell(who, message);
    List<?> answers = sentTo(who, answer.getClass());
    InvariantBroken.unless(
        answers.equals(List.of(answer)),
        promise,
        () -> who.self() + " said " + message + " and was answered " + answers + ", not " + answer);
  }

  /** The messages of this type that athens has sent since it last got a message. */
  <M> List<M> sentTo(Puppet who, Class<M> type) {
    return sent.stream()
        .filter(one -> one.to().equals(who.self()))
        .map(Sent::message)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /** Says this to athens, whose role, term, vote, leader and log must stay as they are. */
  void expectNoChange(Puppet who, Record message, String promise) {
    String before = summary();
    tell(who, message);
    expect(summary().equals(before), promise, "was " + before + " before it got " + message);
  }

  /** Says this again and again to athens, whose election timer must expire regardless. */
  void expectTimeoutDespite(Puppet who, Record message, String promise) {
    Role role = athens().role();
    for (int times = 0; times < 8 && athens().role() == role; times++) {
      tell(who, message);
      pass(40);
    }
    expect(athens().role() != role, promise, "keeps waiting while it gets " + message);
  }

  /** Says this to athens, which must not answer before its slow disk has flushed. */
  void expectFlushFirst(Record message, String promise) {
    cluster.begin(new Fault.SlowDisk("athens", Duration.ofMillis(50)));
    tell(byzantium, message);
    expect(
        sent.stream().findAny().isEmpty(),
        promise,
        "answered " + message + " before its disk had flushed");
  }

  void pass(long millis) {
    cluster.runFor(Duration.ofMillis(millis));
  }

  private String summary() {
    State state = athens();
    return state.role() + " in term " + state.currentTerm() + " (vote '" + state.votedFor()
        + "', leader '" + state.leader() + "', log terms " + terms(state.log()) + ", commit index "
        + state.commitIndex() + ")";
  }

  /** Expects something of the state of athens. */
  void expect(boolean holds, String promise, String found) {
    InvariantBroken.unless(holds, promise, () -> "athens " + found + "; it is " + summary());
  }

  void restartAthens() {
    if (cluster.isRunning("athens")) {
      cluster.crash("athens");
    }
    cluster.restart("athens");
  }

  /** Athens hears from no leader any more, and gets its pre-votes. Returns its new term. */
  long nominate() {
    long term = athens().currentTerm() + 1;
    await(Role.PRE_CANDIDATE);
    majority().forEach(voter -> tell(voter, new PreVoteReply(true)));
    boolean asks = sentTo(cyrene, RequestVote.class).stream().anyMatch(one -> one.term() == term);
    expect(asks, STANDS, "was promised a majority and asked for no votes in term " + term);
    return term;
  }

  /** Athens wins the next term, which is returned. */
  long elect() {
    long term = nominate();
    majority().forEach(voter -> tell(voter, new RequestVoteReply(term, true)));
    expect(athens().role() == Role.LEADER, STANDS, "has the votes of a majority and does not lead");
    return term;
  }

  /** The fewest nodes that are a majority together with athens. */
  List<Puppet> majority() {
    return others.subList(0, (others.size() + 1) / 2);
  }

  /** Athens stands for election in term 3 with one entry, and ends up in this role in that term. */
  void reach(Role role) {
    tell(byzantium, new AppendEntries(2, 0, 0, log(2), 0));
    long term = role == Role.LEADER ? elect() : nominate();
    if (role == Role.FOLLOWER) {
      tell(byzantium, new AppendEntries(term, 0, 0, log(2), 0));
    }
    await(role);
  }

  /** Waits until athens has this role. */
  void await(Role role) {
    Duration end = cluster.now().plus(SOON);
    while (athens().role() != role && cluster.now().compareTo(end) < 0) {
      cluster.runFor(Duration.ofMillis(5));
    }
    expect(athens().role() == role, STANDS, "is no " + role + " after " + SOON.toMillis() + " ms");
  }
}
