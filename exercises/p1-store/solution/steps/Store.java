import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.storage.ExactlyOnceStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The steps of "From level 2 to level 3" in the README. {@link #STEP} says how many are done. */
public final class Store extends Node {
  private static final int STEP = 5;
  private static final Duration HEARTBEAT = Duration.ofMillis(100);

  record Ballot(long round, String node) {
    boolean isAbove(Ballot other) {
      return round != other.round ? round > other.round : node.compareTo(other.node) > 0;
    }
  }

  record Proposal(int slot, Ballot ballot, List<Request> batch) {}

  /** In the log, a later entry for the same slot replaces an earlier one. */
  record Entry(Proposal proposal, boolean isChosen) {}

  /** Without a proposal it is a heartbeat. */
  record Accept(Ballot ballot, int applied, Proposal proposal) {}

  record Accepted(Ballot ballot, int slot) {}

  record Fetch(int applied) {}

  record Chosen(List<Proposal> proposals) {}

  record Prepare(Ballot ballot, int applied) {}

  /** {@code accepted} is null if the sender has no proposal for its open slot. */
  record Promise(Ballot ballot, Proposal accepted) {}

  record Refusal(Ballot promised, int applied) {}

  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  // Durable.
  private Ballot promised;
  private final List<Proposal> chosen = new ArrayList<>();
  private Proposal accepted; // for the open slot, or null

  // Volatile: the store is rebuilt from the log, and the rest belongs to one attempt to lead.
  private final ExactlyOnceStore store = new ExactlyOnceStore();
  private Role role = Role.FOLLOWER;
  private final Set<String> supporters = new TreeSet<>(); // of the ballot, then of each proposal
  private final List<Proposal> reported = new ArrayList<>();
  private final Map<Request, String> waiting = new LinkedHashMap<>(); // with their senders

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Request.class, this::onRequest)
        .on(Accept.class, this::onAccept)
        .on(Accepted.class, this::onAccepted)
        .on(Fetch.class, this::onFetch)
        .on(Chosen.class, this::onChosen)
        .on(Prepare.class, this::onPrepare)
        .on(Promise.class, this::onPromise)
        .on(Refusal.class, this::onRefusal);
  }

  @Override
  protected void onStart() {
    promised = load(Ballot.class).orElse(new Ballot(0, firstNode()));
    loadLog(Entry.class).forEach(this::apply);
    if (STEP < 3 && self().equals(firstNode())) {
      becomeLeader();
    } else {
      becomeFollower(promised);
    }
  }

  @Override
  protected void endOfTurn() {
    if (role == Role.LEADER && accepted == null && !waiting.isEmpty()) {
      propose(List.copyOf(waiting.keySet()));
    }
  }

  private void onRequest(String from, Request request) {
    if (role == Role.LEADER) {
      waiting.put(request, from);
    } else {
      send(from, new NotLeader(request.sequence(), promised.node()));
    }
  }

  // Step 1: copy the log.

  private void sendAccepts() {
    peers().forEach(peer -> send(peer, new Accept(promised, chosen.size(), accepted)));
    setTimer("role", HEARTBEAT, this::sendAccepts);
  }

  private void fetchIfBehind(String peer, int applied) {
    if (applied > chosen.size()) {
      send(peer, new Fetch(chosen.size()));
    }
  }

  private void onFetch(String from, Fetch fetch) {
    send(from, new Chosen(chosen.stream().skip(fetch.applied()).toList()));
  }

  private void onChosen(String from, Chosen answer) {
    for (Proposal proposal : answer.proposals()) {
      if (role != Role.LEADER && isForOpenSlot(proposal)) {
        write(new Entry(proposal, true));
      }
    }
  }

  // Step 2: wait for a majority.

  private void propose(List<Request> batch) {
    write(new Entry(new Proposal(chosen.size() + 1, promised, batch), STEP < 2));
    supporters.clear();
    sendAccepts();
    onAccepted(self(), new Accepted(promised, chosen.size() + 1));
  }

  private void onAccept(String leader, Accept accept) {
    if (STEP >= 3 && !follows(leader, accept.ballot(), accept.applied())) {
      return;
    }
    if (hasAcceptedUnder(accept.ballot()) && accepted.slot() <= accept.applied()) {
      write(new Entry(accepted, true));
    }
    if (isForOpenSlot(accept.proposal())) {
      write(new Entry(accept.proposal(), false));
      send(leader, new Accepted(accept.ballot(), accepted.slot()));
    }
    fetchIfBehind(leader, accept.applied());
  }

  private void onAccepted(String from, Accepted answer) {
    boolean isCurrent = hasAcceptedUnder(answer.ballot()) && answer.slot() == accepted.slot();
    if (role == Role.LEADER && isCurrent) {
      supporters.add(from);
      if (hasMajority()) {
        write(new Entry(accepted, true));
      }
    }
  }

  // Step 3: ask before leading.

  private void becomeCandidate() {
    becomeFollower(new Ballot(promised.round() + 1, self()));
    role = Role.CANDIDATE;
    supporters.clear();
    reported.clear();
    peers().forEach(peer -> send(peer, new Prepare(promised, chosen.size())));
    onPromise(self(), new Promise(promised, accepted));
  }

  private void onPrepare(String from, Prepare prepare) {
    if (follows(from, prepare.ballot(), prepare.applied())) {
      send(from, new Promise(promised, accepted));
    }
  }

  /** Promises the sender's ballot, or refuses it. */
  private boolean follows(String sender, Ballot ballot, int applied) {
    if (promised.isAbove(ballot) || applied < chosen.size()) {
      send(sender, new Refusal(promised, chosen.size()));
      return false;
    }
    becomeFollower(ballot);
    return true;
  }

  private void onPromise(String from, Promise promise) {
    if (role == Role.CANDIDATE && promise.ballot().equals(promised)) {
      supporters.add(from);
      if (STEP >= 5) {
        reported.add(promise.accepted());
      }
      if (hasMajority()) {
        becomeLeader();
      }
    }
  }

  private void onRefusal(String from, Refusal refusal) {
    if (refusal.promised().isAbove(promised) || refusal.applied() > chosen.size()) {
      becomeFollower(refusal.promised());
    }
    fetchIfBehind(from, refusal.applied());
  }

  // Steps 4 and 5: let any node ask, and finish the open slot.

  private void becomeFollower(Ballot seen) {
    if (seen.isAbove(promised)) {
      promised = seen;
      save(promised);
    }
    role = Role.FOLLOWER;
    waiting.clear();
    if (STEP >= 4 || self().equals(firstNode())) {
      setTimer("role", Duration.ofMillis(400 + random().nextInt(400)), this::becomeCandidate);
    }
  }

  private void becomeLeader() {
    role = Role.LEADER;
    Proposal highest = accepted;
    for (Proposal other : reported) {
      if (isForOpenSlot(other) && (highest == null || other.ballot().isAbove(highest.ballot()))) {
        highest = other;
      }
    }
    propose(highest == null ? List.of() : highest.batch());
  }

  private void write(Entry entry) {
    append(entry);
    apply(entry);
  }

  private void apply(Entry entry) {
    accepted = entry.isChosen() ? null : entry.proposal();
    if (entry.isChosen()) {
      chosen.add(entry.proposal());
      entry.proposal().batch().forEach(this::execute);
    }
  }

  private void execute(Request request) {
    var answer = store.apply(request.client(), request.sequence(), request.command());
    String sender = waiting.remove(request);
    if (sender != null && answer.hasResult()) {
      send(sender, new Done(request.sequence(), answer.result()));
    }
  }

  private boolean isForOpenSlot(Proposal proposal) {
    return proposal != null && proposal.slot() == chosen.size() + 1;
  }

  private boolean hasAcceptedUnder(Ballot ballot) {
    return accepted != null && accepted.ballot().equals(ballot);
  }

  private boolean hasMajority() {
    return 2 * supporters.size() > peers().size() + 1;
  }

  private String firstNode() {
    Stream<String> all = Stream.concat(Stream.of(self()), peers().stream());
    return all.min(Comparator.naturalOrder()).orElseThrow();
  }
}
