import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.storage.KeyValueStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * A replicated store by Multi-Paxos, with read leases. The nodes choose a batch of requests for slot
 * 1, then for slot 2, and so on. Only one slot is open at a time.
 *
 * <ol>
 *   <li><b>Promise.</b> A node refuses a sender whose ballot is below the one that it has promised,
 *       or that has applied fewer slots. Promises and accepted proposals are durable.
 *   <li><b>Takeover.</b> A candidate leads once a majority has promised its ballot. For the open slot
 *       it proposes the batch that they accepted under the highest ballot.
 *   <li><b>Choice.</b> A proposal is chosen once a majority has accepted it. Only chosen proposals
 *       are applied and answered. A node accepts only for the slot after those that it has applied.
 *   <li><b>Once.</b> The state includes the last write of each client, with its result.
 *   <li><b>Lease.</b> A node that hears the leader promises nothing to other nodes for {@link #LEASE},
 *       even if it restarts. So a leader that a majority has just heard reads its own copy.
 *   <li><b>Catch-up.</b> A node that is behind fetches chosen proposals, or a snapshot in pieces.
 * </ol>
 */
public final class Store extends Node {
  private static final Duration HEARTBEAT = Duration.ofMillis(100);
  private static final Duration LEASE = Duration.ofMillis(1000);
  // The leader's clock may run at 0.8 and a follower's at 1.25, which leaves 64 % of a lease.
  private static final Duration READ_LEASE = Duration.ofMillis(600);
  private static final Duration QUORUM_TIMEOUT = Duration.ofMillis(2000);
  private static final Duration FETCH_TIMEOUT = Duration.ofMillis(250);
  private static final int MAX_MESSAGE_CHARACTERS = 256 << 10;
  private static final int MAX_LOG_CHARACTERS = 4 << 20;
  private static final int CHARACTERS_PER_RECORD = 150; // for names of fields, and numbers

  /** Orders attempts to lead. Two nodes never have the same ballot. */
  record Ballot(long round, String node) {
    boolean isAbove(Ballot other) {
      return round != other.round ? round > other.round : node.compareTo(other.node) > 0;
    }
  }

  /** A batch for a slot. In the log, a later proposal for the same slot replaces an earlier one. */
  record Proposal(long slot, Ballot ballot, List<Request> batch) {}

  /** A part of the replicated state. */
  sealed interface Item {}

  record Value(String key, String value) implements Item {}

  record Session(String client, long sequence, String result) implements Item {}

  sealed interface Message {}

  record Prepare(Ballot ballot, long applied) implements Message {}

  /** {@code accepted} is null if the sender has no proposal for its open slot. */
  record Promise(Ballot ballot, long applied, Proposal accepted) implements Message {}

  /** Without a proposal it is a heartbeat. {@code sentAt} is on the leader's clock. */
  record Accept(Ballot ballot, long applied, Proposal proposal, Duration sentAt)
      implements Message {}

  /** Grants a lease. {@code slot} is 0 if the sender has accepted nothing. */
  record Accepted(Ballot ballot, long slot, Duration sentAt) implements Message {}

  record Refusal(Ballot promised, long applied) implements Message {}

  /** Asks for what follows {@code applied}. The sender has some pieces of a snapshot, or none. */
  record Fetch(long applied, long snapshotSlot, int pieces) implements Message {}

  record Chosen(List<Proposal> proposals, long applied) implements Message {}

  /** A piece of the state after a slot. All nodes cut the same state into the same pieces. */
  record Piece(long slot, int index, boolean isLast, List<Item> items) implements Message {}

  private record Caller(String address, Request request) {}

  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  // Durable.
  private Ballot promised;
  private Log<Proposal> log;
  private List<Piece> snapshot = List.of();

  // Volatile: rebuilt from the snapshot and the log.
  private KeyValueStore values = new KeyValueStore();
  private final SortedMap<String, Session> sessions = new TreeMap<>();
  private long applied;
  private Proposal accepted; // for slot applied + 1, or null
  private final NavigableMap<Long, Proposal> history = new TreeMap<>(); // recently applied
  private long logCharacters;

  // Volatile: a node starts as a follower.
  private Role role = Role.FOLLOWER;
  private long highestRound;
  private Duration grantedUntil = Duration.ZERO; // the lease of promised.node()
  private Duration nextFetch = Duration.ZERO;
  private Accept early; // came while this node was behind, or null
  private final List<Piece> incoming = new ArrayList<>();

  // Volatile: these belong to one attempt to lead.
  private Ballot ballot;
  private final Map<String, Promise> promises = new TreeMap<>();
  private final Set<String> acceptors = new TreeSet<>(); // the peers that accepted the open slot
  private final Map<String, Duration> leases = new TreeMap<>(); // when each peer's began
  private final Map<String, Caller> waiting = new LinkedHashMap<>(); // by client
  private long firstSlot;
  private Duration leadingSince = Duration.ZERO;

  /** Creates a node, which finds its state on its disk when it starts. */
  public Store() {}

  @Override
  protected Handlers handlers() {
    return Handlers.of(Request.class, Message.class)
        .on(Request.class, this::onRequest)
        .on(Prepare.class, this::onPrepare)
        .on(Promise.class, this::onPromise)
        .on(Accept.class, this::onAccept)
        .on(Accepted.class, this::onAccepted)
        .on(Refusal.class, this::onRefusal)
        .on(Fetch.class, this::onFetch)
        .on(Chosen.class, this::onChosen)
        .on(Piece.class, this::onPiece)
        .membersOnly(Message.class);
  }

  @Override
  protected void onStart() {
    promised = load(Ballot.class).orElse(new Ballot(0, ""));
    restore(loadSnapshot(Piece.class));
    log = openLogAfterSnapshot(Proposal.class);
    for (Proposal proposal : log.entries()) {
      if (accepted != null && proposal.slot() > accepted.slot()) {
        applyAccepted(); // rule 3: this node went on to the next slot, so this one was chosen
      }
      accepted = proposal;
      logCharacters += size(proposal);
    }
    if (peers().contains(promised.node())) {
      grantedUntil = now().plus(LEASE); // it may have granted a lease just before the crash
    }
    restartElectionTimer();
  }

  /** Requests that came while a slot was open share the next one. */
  @Override
  protected void endOfTurn() {
    while (role == Role.LEADER && accepted == null && !waiting.isEmpty()) {
      List<Request> requests = waiting.values().stream().map(Caller::request).toList();
      propose(firstThatFit(requests, Store::size));
    }
  }

  /** The leader syncs while its followers do. It reads their answers only after its own sync. */
  @Override
  protected boolean mayLeaveDuringSync(Record message) {
    return message instanceof Accept;
  }

  private void onRequest(String from, Request request) {
    if (role != Role.LEADER) {
      send(from, new NotLeader(request.sequence(), hasGrantedLease() ? promised.node() : ""));
    } else if (request.command().isReadOnly() && mayReadLocally()) {
      send(from, new Done(request.sequence(), values.apply(request.command())));
    } else {
      Caller known = waiting.get(request.client());
      if (known == null || known.request().sequence() <= request.sequence()) {
        waiting.put(request.client(), new Caller(from, request));
      }
    }
  }

  /** Until its first slot is chosen, a leader may lack a write that its predecessor answered. */
  private boolean mayReadLocally() {
    return applied >= firstSlot && isHeardByMajorityWithin(READ_LEASE);
  }

  // Rules 1 and 2: taking over.

  /** A candidate promises its own ballot last, so one that is cut off disturbs nobody later. */
  private void becomeCandidate() {
    becomeFollower();
    role = Role.CANDIDATE;
    ballot = new Ballot(Math.max(highestRound, promised.round()) + 1, self());
    promises.clear();
    peers().forEach(peer -> send(peer, new Prepare(ballot, applied)));
    leadIfPromised();
  }

  private void onPrepare(String from, Prepare prepare) {
    boolean isBound = role == Role.LEADER || (hasGrantedLease() && !from.equals(promised.node()));
    if (isBound || refuses(from, prepare.ballot(), prepare.applied())) {
      return;
    }
    if (prepare.ballot().isAbove(promised)) {
      promise(prepare.ballot());
      if (role == Role.FOLLOWER || promised.isAbove(ballot)) {
        becomeFollower();
      }
    }
    send(from, new Promise(promised, applied, accepted));
  }

  private boolean refuses(String sender, Ballot offered, long appliedBySender) {
    boolean isOutdated = promised.isAbove(offered) || appliedBySender < applied;
    if (isOutdated) {
      send(sender, new Refusal(promised, applied));
    }
    return isOutdated;
  }

  private void promise(Ballot higher) {
    promised = higher;
    save(promised);
  }

  private void onPromise(String from, Promise promise) {
    // The answer may be from before a restart, after which this node has applied one slot less.
    if (role == Role.CANDIDATE && promise.ballot().equals(ballot) && promise.applied() <= applied) {
      promises.put(from, promise);
      leadIfPromised();
    }
  }

  private void leadIfPromised() {
    if (!isMajorityWith(promises.size())) {
      return;
    }
    promise(ballot);
    role = Role.LEADER;
    traceRole("leader", ballot.round());
    cancelTimer("election");
    leases.clear();
    leadingSince = now();
    firstSlot = applied + 1;
    propose(batchThatMayBeChosen());
  }

  private List<Request> batchThatMayBeChosen() {
    Proposal highest = accepted;
    for (Promise promise : promises.values()) {
      Proposal other = promise.accepted();
      boolean isForOpenSlot = other != null && other.slot() == applied + 1;
      if (isForOpenSlot && (highest == null || other.ballot().isAbove(highest.ballot()))) {
        highest = other;
      }
    }
    return highest == null ? List.of() : highest.batch();
  }

  private void onRefusal(String from, Refusal refusal) {
    highestRound = Math.max(highestRound, refusal.promised().round());
    if (role == Role.LEADER
        && (refusal.promised().isAbove(ballot) || refusal.applied() > applied)) {
      becomeCandidate();
    }
    fetchIfBehind(from, refusal.applied());
  }

  private void becomeFollower() {
    if (role == Role.LEADER) {
      traceRole("follower", promised.round());
      cancelTimer("heartbeat");
      waiting.clear(); // their clients ask again
    }
    role = Role.FOLLOWER;
    restartElectionTimer();
  }

  /** A lease also keeps a node from promising its own ballot. */
  private void restartElectionTimer() {
    Duration bound = hasGrantedLease() ? grantedUntil.minus(now()) : Duration.ZERO;
    setTimer("election", bound.plusMillis(150 + random().nextInt(300)), this::becomeCandidate);
  }

  // Rules 3 to 5: choosing and applying.

  private void propose(List<Request> batch) {
    accept(new Proposal(applied + 1, ballot, batch));
    acceptors.clear();
    sendAccepts();
    applyIfChosen();
  }

  private void sendAccepts() {
    for (String peer : peers()) {
      send(peer, new Accept(ballot, applied, acceptors.contains(peer) ? null : accepted, now()));
    }
    setTimer("heartbeat", HEARTBEAT, this::onHeartbeatDue);
  }

  /** A leader that can send but not receive must stop, or its leases would block a successor. */
  private void onHeartbeatDue() {
    if (isWithin(QUORUM_TIMEOUT, leadingSince) || isHeardByMajorityWithin(QUORUM_TIMEOUT)) {
      sendAccepts();
    } else {
      becomeFollower();
    }
  }

  private void onAccept(String leader, Accept accept) {
    if (refuses(leader, accept.ballot(), accept.applied())) {
      return;
    }
    if (accept.ballot().isAbove(promised)) {
      promise(accept.ballot());
    }
    grantedUntil = now().plus(LEASE);
    becomeFollower();
    // What this node accepted under another ballot may not be what was chosen.
    if (hasAcceptedUnder(accept.ballot()) && accepted.slot() <= accept.applied()) {
      applyAccepted();
    }
    boolean isNext = accept.proposal() != null && accept.proposal().slot() == applied + 1;
    if (isNext && !hasAcceptedUnder(accept.ballot())) {
      accept(accept.proposal());
    }
    send(leader, new Accepted(promised, isNext ? accepted.slot() : 0, accept.sentAt()));
    early = accept.applied() > applied ? accept : null;
    fetchIfBehind(leader, accept.applied());
  }

  /** Never truncates the log: a crash could keep the truncation and lose the new proposal. */
  private void accept(Proposal proposal) {
    if (accepted == null && logCharacters > MAX_LOG_CHARACTERS && !log.isCompacting()) {
      compact();
    }
    log.append(proposal);
    logCharacters += size(proposal);
    accepted = proposal;
  }

  private void onAccepted(String from, Accepted answer) {
    if (role != Role.LEADER || !answer.ballot().equals(ballot)) {
      return;
    }
    // The follower's lease began after the question left, however late the answer is.
    leases.merge(from, answer.sentAt(), (one, other) -> one.compareTo(other) > 0 ? one : other);
    if (accepted != null && answer.slot() == accepted.slot()) {
      acceptors.add(from);
      applyIfChosen();
    }
  }

  private void applyIfChosen() {
    if (isMajorityWith(acceptors.size())) {
      applyAccepted();
    }
  }

  private void applyAccepted() {
    accepted.batch().forEach(this::execute);
    applied = accepted.slot();
    history.put(applied, accepted);
    accepted = null;
  }

  private void execute(Request request) {
    Session last = sessions.get(request.client());
    String result;
    if (request.command().isReadOnly()) {
      result = values.apply(request.command());
    } else if (last == null || request.sequence() > last.sequence()) {
      result = values.apply(request.command());
      sessions.put(request.client(), new Session(request.client(), request.sequence(), result));
    } else {
      result = last.result();
    }
    Caller caller = waiting.get(request.client());
    if (caller != null && caller.request().sequence() == request.sequence()) {
      waiting.remove(request.client());
      if (last == null || request.sequence() >= last.sequence()) {
        send(caller.address(), new Done(request.sequence(), result));
      }
    }
  }

  // Rule 6: catching up.

  private void fetchIfBehind(String peer, long appliedByPeer) {
    if (appliedByPeer > applied && now().compareTo(nextFetch) >= 0) {
      nextFetch = now().plus(FETCH_TIMEOUT);
      send(peer, new Fetch(applied, slotOf(incoming), incoming.size()));
    }
  }

  private void onFetch(String from, Fetch fetch) {
    if (history.containsKey(fetch.applied() + 1)) {
      Collection<Proposal> missing = history.tailMap(fetch.applied(), false).values();
      send(from, new Chosen(firstThatFit(missing, Store::size), applied));
    } else if (slotOf(snapshot) > fetch.applied()) {
      send(from, snapshot.get(fetch.snapshotSlot() == slotOf(snapshot) ? fetch.pieces() : 0));
    }
  }

  /** A leader applies only its own proposals, because its followers rely on that. */
  private void onChosen(String from, Chosen chosen) {
    long before = applied;
    for (Proposal proposal : chosen.proposals()) {
      if (role != Role.LEADER && proposal.slot() == applied + 1) {
        accept(proposal);
        applyAccepted();
      }
    }
    if (applied > before) {
      continueCatchUp(from, chosen.applied());
    }
  }

  private void onPiece(String from, Piece piece) {
    if (role == Role.LEADER || piece.slot() <= applied) {
      return;
    }
    if (piece.index() == 0 && piece.slot() != slotOf(incoming)) {
      incoming.clear();
    } else if (piece.slot() != slotOf(incoming) || piece.index() != incoming.size()) {
      return;
    }
    incoming.add(piece);
    if (piece.isLast()) {
      restore(incoming);
      log.replace(log.lastIndex(), snapshot);
      incoming.clear();
    }
    continueCatchUp(from, piece.slot());
  }

  private void continueCatchUp(String peer, long appliedByPeer) {
    nextFetch = now();
    fetchIfBehind(peer, appliedByPeer);
    if (early != null && early.applied() <= applied + 1) {
      Accept again = early;
      early = null;
      onAccept(again.ballot().node(), again); // as if the network had repeated it
    }
  }

  private void compact() {
    history.headMap(slotOf(snapshot), true).clear(); // the rest serves nodes that are just behind
    List<Item> items = new ArrayList<>();
    values.snapshot().forEach((key, value) -> items.add(new Value(key, value)));
    items.addAll(sessions.values());
    List<Piece> pieces = new ArrayList<>();
    int taken = 0;
    do {
      List<Item> next = firstThatFit(items.subList(taken, items.size()), Store::size);
      taken += next.size();
      pieces.add(new Piece(applied, pieces.size(), taken == items.size(), next));
    } while (taken < items.size());
    snapshot = List.copyOf(pieces);
    log.compact(log.lastIndex(), snapshot);
    logCharacters = 0;
  }

  private void restore(List<Piece> pieces) {
    SortedMap<String, String> restored = new TreeMap<>();
    sessions.clear();
    for (Piece piece : pieces) {
      for (Item item : piece.items()) {
        if (item instanceof Value value) {
          restored.put(value.key(), value.value());
        } else if (item instanceof Session session) {
          sessions.put(session.client(), session);
        }
      }
    }
    values = KeyValueStore.of(restored);
    snapshot = List.copyOf(pieces);
    applied = slotOf(pieces);
    accepted = null;
    history.clear();
    logCharacters = 0;
  }

  private boolean hasAcceptedUnder(Ballot wanted) {
    return accepted != null && accepted.ballot().equals(wanted);
  }

  private boolean hasGrantedLease() {
    return now().compareTo(grantedUntil) < 0;
  }

  private boolean isHeardByMajorityWithin(Duration span) {
    return isMajorityWith(
        leases.values().stream().filter(at -> isWithin(span, at)).count());
  }

  private boolean isWithin(Duration span, Duration moment) {
    return now().minus(moment).compareTo(span) < 0;
  }

  /** True if this node and that many peers are a majority. */
  private boolean isMajorityWith(long others) {
    return 2 * (others + 1) > peers().size() + 1;
  }

  private static long slotOf(List<Piece> pieces) {
    return pieces.isEmpty() ? 0 : pieces.get(0).slot();
  }

  /** As many of the first elements as fit into a message, and at least one. */
  private static <T> List<T> firstThatFit(Collection<T> all, ToIntFunction<T> size) {
    List<T> first = new ArrayList<>();
    long characters = 0;
    for (T next : all) {
      characters += size.applyAsInt(next);
      if (characters > MAX_MESSAGE_CHARACTERS && !first.isEmpty()) {
        break;
      }
      first.add(next);
    }
    return List.copyOf(first);
  }

  private static int size(Request request) {
    return CHARACTERS_PER_RECORD + request.command().length();
  }

  private static int size(Proposal proposal) {
    return CHARACTERS_PER_RECORD
        + proposal.batch().stream().mapToInt(Store::size).sum();
  }

  private static int size(Item item) {
    return CHARACTERS_PER_RECORD
        + (item instanceof Value value
            ? value.key().length() + value.value().length()
            : Objects.toString(((Session) item).result(), "").length());
  }
}
