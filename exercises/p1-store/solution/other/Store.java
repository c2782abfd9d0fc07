import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.Node;
import dev.understudy.storage.KeyValueStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A replicated store without a leader, in the manner of CASPaxos. Each key is a register with a Paxos
 * of its own. Every node is an acceptor, and a proposer for the requests that it gets. Nodes agree on
 * states and not on commands, so a node that was away has nothing to catch up with.
 *
 * <ol>
 *   <li><b>Promise.</b> An acceptor refuses a ballot below the one that it has promised for the key.
 *       Promises and votes are durable.
 *   <li><b>Prepare.</b> A proposer collects the promises of a majority, and takes the register that
 *       they voted for under the highest ballot.
 *   <li><b>Accept.</b> It applies its requests to that register, and answers them once a majority has
 *       voted for the outcome.
 *   <li><b>Once.</b> A register has a receipt for each client's last write to it. The result is dropped
 *       from the receipt when that client has gone on to a later request.
 *   <li><b>Peek.</b> Reads first ask a majority for their votes. If all have the same ballot, that is
 *       the answer. Otherwise the reads take rules 2 and 3, which finish the write that they met.
 *   <li><b>Duels.</b> A proposer lets another one finish first. If it is refused, it waits for a random
 *       time, and each failure raises its next ballot further. Clocks matter only here.
 * </ol>
 */
public final class Store extends Node {
  private static final Duration MIN_RETRY_DELAY = Duration.ofMillis(90);
  private static final Duration YIELD_TIMEOUT = Duration.ofMillis(150);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(4);
  private static final int MAX_BATCH_CHARACTERS = 256 << 10;
  private static final int MAX_LOG_CHARACTERS = 4 << 20;
  private static final int CHARACTERS_PER_RECORD = 100; // for names of fields, and numbers

  /** Orders the attempts on one key. Two nodes never have the same ballot. */
  record Ballot(long round, String node) {
    boolean isAbove(Ballot other) {
      return round != other.round ? round > other.round : node.compareTo(other.node) > 0;
    }
  }

  /** {@code answer} is null once the client no longer waits for it. */
  record Receipt(long sequence, Done answer) {}

  /** The replicated state of a key: its value or null, and receipts by client. */
  record Register(String value, Map<String, Receipt> receipts) {}

  record Vote(Ballot ballot, Register register) {}

  /** An entry of the log or the snapshot. {@code vote} is null if only the promise has changed. */
  record Change(String key, Ballot promised, Vote vote) {}

  record Starts(long count) {}

  /** Names one phase of one attempt of a node, so that late answers to earlier ones do not count. */
  record Tag(String key, long start, long phase) {}

  sealed interface Question {
    Tag tag();
  }

  record Peek(Tag tag) implements Question {}

  record Prepare(Tag tag, Ballot ballot) implements Question {}

  record Accept(Tag tag, Vote vote) implements Question {}

  sealed interface Answer {
    Tag tag();
  }

  /** Agrees to a question. {@code vote} is the sender's last one; null in answer to an Accept. */
  record Consent(Tag tag, Vote vote) implements Answer {}

  record Refusal(Tag tag, Ballot promised) implements Answer {}

  private record Caller(String address, Request request, Duration deadline) {}

  /** What this node has promised and voted for one key. */
  private static final class Acceptor {
    private Ballot promised = new Ballot(0, ""); // durable
    private Vote vote = new Vote(promised, new Register(null, Map.of())); // durable
    private Duration busyUntil = Duration.ZERO; // volatile: a peer is between Prepare and Accept
  }

  // Durable.
  private final SortedMap<String, Acceptor> acceptors = new TreeMap<>(); // by key
  private Log<Change> log;
  private long start;

  // Volatile: clients repeat their requests, and the rest only saves space.
  private final Map<String, Proposer> proposers = new TreeMap<>(); // for keys with requests
  private final Map<String, Long> latestSequences = new TreeMap<>(); // by client
  private long phases;
  private long logCharacters;

  /** Creates a node, which finds its state on its disk when it starts. */
  public Store() {}

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Request.class, this::onRequest)
        .on(Question.class, this::onQuestion)
        .on(Answer.class, this::onAnswer)
        .membersOnly(Question.class, Answer.class);
  }

  @Override
  protected void onStart() {
    start = load(Starts.class).map(Starts::count).orElse(0L) + 1;
    save(new Starts(start));
    loadSnapshot(Change.class).forEach(this::apply);
    logCharacters = 0;
    log = openLogAfterSnapshot(Change.class);
    log.entries().forEach(this::apply);
  }

  @Override
  protected void endOfTurn() {
    if (logCharacters > MAX_LOG_CHARACTERS && !log.isCompacting()) {
      List<Change> snapshot = new ArrayList<>();
      acceptors.forEach((key, state) -> snapshot.add(new Change(key, state.promised, state.vote)));
      log.compact(log.lastIndex(), snapshot);
      logCharacters = 0;
    }
  }

  private void onRequest(String from, Request request) {
    latestSequences.merge(request.client(), request.sequence(), Math::max);
    if (!isOver(request.client(), request.sequence())) {
      Caller caller = new Caller(from, request, now().plus(REQUEST_TIMEOUT));
      proposers.computeIfAbsent(request.command().key(), Proposer::new).add(caller);
    }
  }

  private void onQuestion(String from, Question question) {
    send(from, (Record) answer(question));
    String key = question.tag().key();
    if (question instanceof Prepare prepare && prepare.ballot().equals(acceptor(key).promised)) {
      acceptor(key).busyUntil = now().plus(YIELD_TIMEOUT);
    } else if (question instanceof Accept accept
        && accept.vote().ballot().equals(acceptor(key).promised)) {
      acceptor(key).busyUntil = now();
      if (proposers.containsKey(key)) {
        proposers.get(key).stopYielding();
      }
    }
  }

  private void onAnswer(String from, Answer answer) {
    Proposer proposer = proposers.get(answer.tag().key());
    if (proposer != null) {
      proposer.count(from, answer);
    }
  }

  // Rule 1: the acceptor.

  private Answer answer(Question question) {
    Tag tag = question.tag();
    Acceptor acceptor = acceptor(tag.key());
    if (question instanceof Prepare prepare) {
      if (acceptor.promised.isAbove(prepare.ballot())) {
        return new Refusal(tag, acceptor.promised);
      }
      if (prepare.ballot().isAbove(acceptor.promised)) {
        write(new Change(tag.key(), prepare.ballot(), null));
      }
    } else if (question instanceof Accept accept) {
      Vote vote = accept.vote();
      if (acceptor.promised.isAbove(vote.ballot())) {
        return new Refusal(tag, acceptor.promised);
      }
      if (!vote.ballot().equals(acceptor.vote.ballot())) {
        write(new Change(tag.key(), vote.ballot(), vote)); // a vote is also a promise
      }
      return new Consent(tag, null);
    }
    return new Consent(tag, acceptor.vote);
  }

  private void write(Change change) {
    log.append(change);
    apply(change);
  }

  private void apply(Change change) {
    Acceptor acceptor = acceptor(change.key());
    acceptor.promised = change.promised();
    logCharacters += CHARACTERS_PER_RECORD + change.key().length();
    if (change.vote() != null) {
      acceptor.vote = change.vote();
      Register register = change.vote().register();
      logCharacters += size(register.value());
      register.receipts().forEach((client, receipt) -> {
        latestSequences.merge(client, receipt.sequence(), Math::max);
        logCharacters += size(receipt.answer() == null ? null : receipt.answer().result());
      });
    }
  }

  private Acceptor acceptor(String key) {
    return acceptors.computeIfAbsent(key, _ -> new Acceptor());
  }

  /** A client has one request at a time, so a later one shows that this one is over. */
  private boolean isOver(String client, long sequence) {
    return sequence < latestSequences.getOrDefault(client, 0L);
  }

  private static int size(String text) {
    return CHARACTERS_PER_RECORD + (text == null ? 0 : text.length());
  }

  /** Rules 2 to 6: serves this node's requests for one key. All of its state is volatile. */
  private final class Proposer {
    private final String key;
    private final Map<String, Caller> waiting = new LinkedHashMap<>(); // by client
    private List<Request> batch = List.of(); // those that the current attempt serves
    private final Map<Request, Done> results = new LinkedHashMap<>();
    private Question question; // null while it yields
    private final Map<String, Vote> consents = new TreeMap<>(); // by node
    private boolean isRefused;
    private long highestRound;
    private int failures;

    Proposer(String key) {
      this.key = key;
    }

    void add(Caller caller) {
      boolean wasIdle = waiting.isEmpty();
      waiting.put(caller.request().client(), caller);
      if (wasIdle) {
        begin();
      }
    }

    /** A read that comes later waits: the answers so far may be older than that read. */
    private void begin() {
      batch = waitingRequests();
      if (batch.isEmpty()) {
        cancelTimer(timer());
        proposers.remove(key);
      } else if (batch.stream().allMatch(request -> request.command().isReadOnly())) {
        put(new Peek(nextTag()));
      } else {
        yieldOrPrepare();
      }
    }

    private void yieldOrPrepare() {
      question = null;
      if (now().compareTo(acceptor(key).busyUntil) < 0) {
        setTimer(timer(), YIELD_TIMEOUT, this::prepare);
      } else {
        prepare();
      }
    }

    void stopYielding() {
      if (question == null) {
        prepare();
      }
    }

    /** This node's own promise is durable before the question leaves, so no ballot is used twice. */
    private void prepare() {
      batch = waitingRequests();
      long round = Math.max(highestRound, acceptor(key).promised.round()) + 1 + failures;
      put(new Prepare(nextTag(), new Ballot(round, self())));
    }

    /** Puts a question to all acceptors, including this node's. */
    private void put(Question next) {
      question = next;
      consents.clear();
      isRefused = false;
      askThoseMissing();
      count(self(), answer(next));
    }

    private void askThoseMissing() {
      for (String peer : peers()) {
        if (!consents.containsKey(peer)) {
          send(peer, (Record) question);
        }
      }
      setTimer(timer(), MIN_RETRY_DELAY.plusMillis(random().nextInt(100)), this::onTimeout);
    }

    /** Silence keeps the ballot, so a node that can send but not receive disturbs only once. */
    private void onTimeout() {
      if (isRefused || waitingRequests().isEmpty()) {
        failures++;
        begin();
      } else {
        askThoseMissing();
      }
    }

    void count(String from, Answer answer) {
      if (question == null || !answer.tag().equals(question.tag())) {
        return;
      }
      switch (answer) {
        case Refusal refusal -> {
          isRefused = true; // the others may still be a majority
          highestRound = Math.max(highestRound, refusal.promised().round());
        }
        case Consent consent -> {
          consents.put(from, consent.vote());
          if (2 * consents.size() > peers().size() + 1) {
            onMajority();
          }
        }
      }
    }

    private void onMajority() {
      if (question instanceof Prepare prepare) {
        put(new Accept(
            nextTag(), new Vote(prepare.ballot(), execute(highestVote().register()))));
      } else if (question instanceof Accept) {
        finish();
      } else if (consents.values().stream().map(Vote::ballot).distinct().count() == 1) {
        execute(highestVote().register());
        finish();
      } else {
        yieldOrPrepare();
      }
    }

    private Vote highestVote() {
      return consents.values().stream()
          .reduce((one, other) -> other.ballot().isAbove(one.ballot()) ? other : one)
          .orElseThrow();
    }

    /** Returns the register after the batch, and notes the results. */
    private Register execute(Register before) {
      KeyValueStore store = KeyValueStore.of(
          new TreeMap<>(before.value() == null ? Map.of() : Map.of(key, before.value())));
      SortedMap<String, Receipt> receipts = new TreeMap<>(before.receipts());
      receipts.replaceAll((client, receipt) ->
          isOver(client, receipt.sequence()) ? new Receipt(receipt.sequence(), null) : receipt);
      results.clear();
      long characters = 0;
      for (Request request : batch) {
        Receipt last = receipts.get(request.client());
        if (request.command().isReadOnly()) {
          results.put(request, new Done(request.sequence(), store.apply(request.command())));
        } else if (last != null && request.sequence() <= last.sequence()) {
          results.put(request, request.sequence() == last.sequence() ? last.answer() : null);
        } else if (characters < MAX_BATCH_CHARACTERS) {
          Done done = new Done(request.sequence(), store.apply(request.command()));
          receipts.put(request.client(), new Receipt(request.sequence(), done));
          results.put(request, done);
          characters += size(done.result());
        }
      }
      return new Register(store.get(key), Collections.unmodifiableMap(receipts));
    }

    private void finish() {
      results.forEach((request, done) -> {
        Caller caller = waiting.get(request.client());
        if (caller != null && caller.request().sequence() == request.sequence()) {
          waiting.remove(request.client());
          if (done != null) {
            send(caller.address(), done);
          }
        }
      });
      failures = 0;
      begin();
    }

    /** Drops the requests that are over, or that their clients have not repeated for a while. */
    private List<Request> waitingRequests() {
      waiting
          .values()
          .removeIf(caller -> now().compareTo(caller.deadline()) > 0
              || isOver(caller.request().client(), caller.request().sequence()));
      return waiting.values().stream().map(Caller::request).toList();
    }

    private Tag nextTag() {
      return new Tag(key, start, ++phases);
    }

    private String timer() {
      return "key " + key;
    }
  }
}
