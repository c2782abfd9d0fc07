package dev.understudy.raft;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.raft.RaftMessage.AppendEntries;
import dev.understudy.raft.RaftMessage.AppendEntriesReply;
import dev.understudy.raft.RaftMessage.RequestVoteReply;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import dev.understudy.storage.Command.Put;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * {@link RaftNode}s that move one message at a time, for teaching. The caller is the network and
 * the clock: a message stays in flight until it is delivered or lost, and no timer fires by itself.
 * There is no pre-vote, as in the paper.
 *
 * <pre>{@code
 * var raft = new RaftStepper("athens", "byzantium", "cyrene");
 * raft.timeOut("athens").deliver("athens", "byzantium").deliver("byzantium", "athens");
 * raft.takeSteps(); // athens leads term 1
 * }</pre>
 *
 * <p>A step that cannot be taken throws {@link IllegalStateException} and changes nothing.
 */
public final class RaftStepper implements AutoCloseable {
  private static final Duration STEP = Duration.ofMillis(100); // enough for a message and a sync

  /** A rule that can be taken out, to see what goes wrong without it. */
  public enum Rule {
    /** A vote is on disk before it is sent (§5.2). */
    DURABLE_VOTE,
    /** A follower refuses the entries of a leader of an earlier term (§5.1). */
    TERM_CHECK,
    /** A follower compares the term of the entry before the new ones (§5.3). */
    CONSISTENCY_CHECK,
    /** After a refusal the leader sends earlier entries (§5.3). */
    BACKING_UP,
    /** A follower removes entries only from the first one that conflicts (§5.3). */
    CONFLICTS_ONLY,
    /** No node votes for a log that is less up to date than its own (§5.4.1). */
    VOTE_RESTRICTION,
    /** A leader counts the copies only of entries of its own term (§5.4.2). */
    OWN_TERM
  }

  private record Message(String from, String to, Record body) {}

  private final Cluster cluster = Cluster.simulated(1);
  private final Map<String, SteppedNode> nodes = new TreeMap<>();
  private final Set<Rule> missing = EnumSet.noneOf(Rule.class);
  private final List<Message> inFlight = new ArrayList<>(); // the oldest first
  private final List<List<String>> steps = new ArrayList<>();
  private final List<String> toys = new ArrayList<>(); // by the number of their write
  private int maxEntries = RaftNode.MAX_BATCH;
  private long lastMessage; // the number in the trace of the last message that was seen

  /** Starts followers with empty logs. */
  public RaftStepper(String... names) {
    cluster.startEach(
        name -> nodes.compute(name, (_, _) -> new SteppedNode(missing, () -> maxEntries)), names);
    for (String from : names) {
      List.of(names).stream().filter(to -> !to.equals(from)).forEach(to -> cluster.cut(from, to));
    }
    cluster.runFor(STEP);
  }

  /** Takes a rule out of all nodes, from now on. */
  public RaftStepper without(Rule rule) {
    missing.add(rule);
    return this;
  }

  /** From now on an {@code AppendEntries} has one entry at most, as if entries were large. */
  public RaftStepper oneEntryPerMessage() {
    maxEntries = 1;
    return this;
  }

  /** The election timer of this node fires. */
  public RaftStepper timeOut(String node) {
    if (running(node).role() == Role.LEADER) {
      throw new IllegalStateException(node + " leads, and a leader holds no election:"
          + " deliver a message with a later term to it first");
    }
    return step(node, node, "times out", nodes.get(node)::timeOut);
  }

  /** A client asks this leader to store a toy. It asks once, and never again. */
  public RaftStepper write(String leader, String toy) {
    checkLeads(leader);
    toys.add(toy);
    Request request = new Request("client", toys.size(), new Put("toy", toy));
    return step(
        leader,
        "client → " + leader,
        "write " + toy,
        () -> cluster.tell("client", leader, request));
  }

  /** This leader sends an {@code AppendEntries} without entries to each follower. */
  public RaftStepper heartbeat(String leader) {
    checkLeads(leader);
    nodes.get(leader).heartbeat();
    run(leader);
    return this;
  }

  /** Delivers the oldest message that is in flight from one node to another. */
  public RaftStepper deliver(String from, String to) {
    running(from);
    running(to);
    Message message = oldest(from, to);
    inFlight.remove(message);
    cluster.mend(from, to);
    try {
      return step(
          to,
          from + " → " + to,
          StepText.of(message.body()),
          () -> nodes.get(from).resend(to, message.body()));
    } finally {
      cluster.cut(from, to);
    }
  }

  /** Delivers the messages among these nodes, oldest first, until none is left. */
  public RaftStepper exchange(String... names) {
    List<String> group = List.of(names);
    group.forEach(this::running);
    for (Optional<Message> next = among(group); next.isPresent(); next = among(group)) {
      deliver(next.get().from(), next.get().to());
    }
    return this;
  }

  /** A copy of the oldest message from one node to another follows all that are in flight. */
  public RaftStepper duplicate(String from, String to) {
    inFlight.add(oldest(from, to));
    return this;
  }

  /** Loses all messages that are in flight. */
  public RaftStepper loseAll() {
    inFlight.clear();
    return this;
  }

  /** Crashes a node. The messages that it has sent are lost. */
  public RaftStepper crash(String node) {
    running(node);
    cluster.crash(node);
    cluster.runFor(STEP);
    inFlight.removeIf(message -> message.from().equals(node));
    steps.add(List.of(node, "crashes", ""));
    return this;
  }

  /** Restarts a crashed node with what its disk kept. */
  public RaftStepper restart(String node) {
    cluster.restart(node);
    cluster.runFor(STEP);
    State state = state(node);
    String vote = state.votedFor().isEmpty() ? "no vote" : "its vote for " + state.votedFor();
    steps.add(List.of(node, "restarts", "reads term " + state.currentTerm() + " and " + vote));
    return this;
  }

  /** The steps since the last call, as rows of a table: who, what, and what changed. */
  public List<List<String>> takeSteps() {
    List<List<String>> taken = List.copyOf(steps);
    steps.clear();
    return taken;
  }

  /** The messages that are in flight, in words, the oldest first. */
  public List<String> inFlight() {
    return inFlight.stream()
        .map(message -> message.from() + " → " + message.to() + " " + StepText.of(message.body()))
        .toList();
  }

  /** The state of a node; of a crashed one, the last that it had. */
  public State state(String node) {
    return cluster.state(node, State.class);
  }

  /** The roles, terms and logs of all nodes, for a picture. */
  public ClusterView view() {
    return new ClusterView(cluster.now(), cluster.view().showing().nodes(), List.of());
  }

  /** The nodes and the messages in flight. */
  @Override
  public String toString() {
    return view() + "\nin flight: " + inFlight();
  }

  @Override
  public void close() {
    cluster.close();
  }

  private RaftStepper step(String node, String who, String what, Runnable action) {
    State before = state(node);
    int earlier = inFlight.size();
    action.run();
    List<String> acknowledged = run(node);
    List<String> changes = new ArrayList<>(StepText.changes(before, state(node)));
    for (Message sent : inFlight.subList(earlier, inFlight.size())) {
      if (sent.body() instanceof AppendEntries again
          && before.role() == Role.LEADER
          && again.prevLogIndex() + 1 < before.nextIndex().get(sent.to())) {
        changes.add("nextIndex back to " + (again.prevLogIndex() + 1));
      } else if (isRefusal(sent.body())) {
        changes.add("refuses");
      }
    }
    acknowledged.forEach(toy -> changes.add("acknowledges " + toy));
    steps.add(List.of(who, what, changes.isEmpty() ? "nothing" : String.join("; ", changes)));
    return this;
  }

  private static boolean isRefusal(Record message) {
    return (message instanceof AppendEntriesReply reply && !reply.success())
        || (message instanceof RequestVoteReply vote && !vote.voteGranted());
  }

  /** Lets a node act, and holds back what it sends. Returns the toys that it acknowledged. */
  private List<String> run(String node) {
    cluster.runFor(STEP);
    List<String> acknowledged = new ArrayList<>();
    for (TraceEvent event : cluster.trace().events()) {
      if (event instanceof Sent sent && sent.id() > lastMessage && sent.from().equals(node)) {
        lastMessage = sent.id();
        if (sent.message() instanceof Done done) {
          acknowledged.add(toys.get((int) done.sequence() - 1));
        } else if (sent.message() instanceof Record body) {
          inFlight.add(new Message(node, sent.to(), body));
        }
      }
    }
    return acknowledged;
  }

  private Optional<Message> among(List<String> group) {
    return inFlight.stream()
        .filter(message -> group.contains(message.from()) && group.contains(message.to()))
        .findFirst();
  }

  private Message oldest(String from, String to) {
    return inFlight.stream()
        .filter(message -> message.from().equals(from) && message.to().equals(to))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no message is in flight from " + from + " to "
            + to
            + (inFlight.isEmpty()
                ? ", nor any other: begin with timeOut, write or heartbeat"
                : "; these are: " + String.join("; ", inFlight()))));
  }

  private void checkLeads(String node) {
    if (running(node).role() != Role.LEADER) {
      throw new IllegalStateException(
          node + " does not lead: let it time out, and deliver its requests and the votes");
    }
  }

  private State running(String node) {
    State state = state(node);
    if (!cluster.isRunning(node)) {
      throw new IllegalStateException(node + " has crashed: restart it first");
    }
    return state;
  }
}
