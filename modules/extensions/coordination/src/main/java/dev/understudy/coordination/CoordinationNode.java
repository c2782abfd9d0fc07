package dev.understudy.coordination;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Position;
import dev.understudy.coordination.Coordination.Change;
import dev.understudy.coordination.WatchMessage.Changed;
import dev.understudy.coordination.WatchMessage.Watch;
import dev.understudy.raft.RaftNode;
import dev.understudy.storage.Command;
import dev.understudy.storage.KeyValueStore;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps sessions and keys on a replicated log. The index of a log entry is the revision of the changes
 * that it makes.
 *
 * <p>A session is a key too, {@code session/NAME}, with its time to live as value. The leader measures
 * how long a client has been silent, and then appends the deletion of that key. So all nodes end a
 * session at the same place of the log, whatever their clocks say.
 */
public class CoordinationNode extends RaftNode {
  /** Sessions are the keys with this prefix. */
  public static final String SESSIONS = "session/";

  /** The wish of a request that is refused once the client's session has ended. */
  static final String IN_SESSION = "in session";

  /** The same, and the key that it creates is deleted when the session ends. */
  static final String EPHEMERAL = "ephemeral";

  private record Answer(long sequence, Record message) {}

  private static final Answer NONE = new Answer(0, null);

  private final Duration checkInterval;

  // The state machine: volatile, and built again from the log.
  private final KeyValueStore store = new KeyValueStore();
  private final SortedMap<String, String> owners = new TreeMap<>(); // session, by ephemeral key
  private final List<Change> history = new ArrayList<>();
  private final SortedMap<String, Answer> answers = new TreeMap<>(); // the last one, by client

  // Volatile, and different on each node.
  private final SortedMap<String, Duration> heardAt = new TreeMap<>(); // on the leader, by session
  private final SortedMap<String, SortedMap<Long, Watch>> watches =
      new TreeMap<>(); // by client, id

  /** Creates a node; sessions should live for several election timeouts. */
  public CoordinationNode(Duration electionTimeout) {
    super(electionTimeout);
    checkInterval = electionTimeout.dividedBy(3);
  }

  @Override
  protected Handlers handlers() {
    return super.handlers().on(Watch.class, this::onWatch).answers(Changed.class);
  }

  @Override
  protected void onStart() {
    super.onStart();
    checkSessions();
  }

  // Sessions

  /** Every session gets its full time again: its client could not reach a leader until now. */
  @Override
  protected void becomeLeader() {
    heardAt.clear();
    super.becomeLeader();
  }

  /** Whatever a client asks for renews its session. */
  @Override
  protected void onRequest(String client, Request request) {
    heardAt.put(SESSIONS + client, now());
    super.onRequest(client, request);
  }

  private void checkSessions() {
    if (isLeader()) {
      store.snapshot().tailMap(SESSIONS).forEach((key, value) -> {
        if (key.startsWith(SESSIONS) && isSilent(key, Duration.parse(value))) {
          expire(key);
        }
      });
    }
    setTimer("sessions", checkInterval, this::checkSessions);
  }

  private boolean isSilent(String session, Duration timeToLive) {
    Duration last = heardAt.computeIfAbsent(session, key -> now());
    return now().minus(last).compareTo(timeToLive) > 0;
  }

  /**
   * Requests the deletion on behalf of the session. The last revision serves as sequence number, so
   * a repeated request is a retry.
   */
  protected void expire(String session) {
    super.onRequest(self(), new Request(session, lastRevision(), new Command.Delete(session)));
  }

  // State machine

  /** Applies a request once, and repeats its answer when the client asks again. */
  @Override
  protected Record apply(Request request, Position position) {
    Answer last = answers.getOrDefault(request.client(), NONE);
    if (request.sequence() > last.sequence() || !remembers()) {
      last = new Answer(request.sequence(), execute(request, position));
      answers.put(request.client(), last);
    }
    boolean hasClient = !request.client().startsWith(SESSIONS);
    return hasClient && request.sequence() == last.sequence() ? last.message() : null;
  }

  /** Without this, a client whose answer was lost would wait for a lock that it holds. */
  protected boolean remembers() {
    return true;
  }

  private Record execute(Request request, Position position) {
    Command command = request.command();
    if (!mayAsk(request)) {
      return new Rejected(request.sequence(), ExpiredSession.reason());
    }
    if (command.key().startsWith(SESSIONS) && !isTimeToLive(command)) {
      return new Rejected(
          request.sequence(), command.key() + " takes a time to live, such as PT2S: " + command);
    }
    if (command.key().startsWith(SESSIONS) && !command.isReadOnly()) {
      endSession(command.key(), position.index()); // also when the client begins another one
      if (command instanceof Command.Put) {
        endEarlierStarts(command.key(), position.index());
      }
    }
    String before = store.apply(command);
    String after = store.get(command.key());
    if (!Objects.equals(before, after)) {
      history.add(new Change(position.index(), command.key(), after));
      owners.remove(command.key());
      if (after != null && request.wish().equals(EPHEMERAL)) {
        owners.put(command.key(), SESSIONS + request.client());
      }
    }
    return new Done(request.sequence(), before, position);
  }

  /** A client that was silent for too long must not delete the lock of its successor. */
  protected boolean mayAsk(Request request) {
    return request.wish().isEmpty() || store.get(SESSIONS + request.client()) != null;
  }

  private static boolean isTimeToLive(Command command) {
    try {
      return command.isReadOnly()
          || command instanceof Command.Delete
          || (command instanceof Command.Put put && !Duration.parse(put.value()).isNegative());
    } catch (DateTimeParseException none) {
      return false;
    }
  }

  /** A process that starts again has a new session, and does not wait for its own old locks. */
  private void endEarlierStarts(String session, long revision) {
    String node = Envelope.nodeOf(session);
    for (String other : store.snapshot().tailMap(node).keySet()) {
      if (!other.equals(session) && Envelope.nodeOf(other).equals(node)) {
        endSession(other, revision);
        store.apply(new Command.Delete(other));
        history.add(new Change(revision, other, null));
      }
    }
  }

  private void endSession(String session, long revision) {
    List<String> keys =
        owners.keySet().stream().filter(key -> owners.get(key).equals(session)).toList();
    for (String key : keys) {
      store.apply(new Command.Delete(key));
      owners.remove(key);
      history.add(new Change(revision, key, null));
    }
    watches.remove(session.substring(SESSIONS.length())); // a new session sets its watches again
  }

  @Override
  protected SortedMap<String, String> data() {
    return store.snapshot();
  }

  // Watches

  /**
   * Any node can answer, from the entries that it has applied. A node that is behind answers later.
   */
  protected void onWatch(String client, Watch watch) {
    watches.computeIfAbsent(client, name -> new TreeMap<>()).put(watch.id(), watch);
  }

  @Override
  protected void endOfTurn() {
    super.endOfTurn();
    watches.forEach((client, waiting) -> waiting.values().removeIf(watch -> answer(client, watch)));
  }

  private boolean answer(String client, Watch watch) {
    List<Change> changes = changesAfter(watch.after()).stream()
        .filter(change -> change.key().startsWith(watch.prefix()))
        .toList();
    if (!changes.isEmpty()) {
      send(client, new Changed(watch.id(), changes));
    }
    return !changes.isEmpty();
  }

  private List<Change> changesAfter(long revision) {
    int first = history.size();
    while (first > 0 && history.get(first - 1).revision() > revision) {
      first--;
    }
    return history.subList(first, history.size());
  }

  /** The revision of the last change; 0 if there was none. */
  protected final long lastRevision() {
    return history.isEmpty() ? 0 : history.get(history.size() - 1).revision();
  }
}
