package dev.understudy.storage;

import dev.understudy.storage.internal.format.StateHash;
import dev.understudy.storage.internal.snapshot.StoreRules;
import dev.understudy.storage.internal.store.StateWalk;
import dev.understudy.storage.internal.store.WalkableMap;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A key-value store that applies a command once even if it is retried. A client numbers its
 * commands and has one of them under way at a time. The store remembers the last number and its
 * result for each client (Ongaro, "Consensus: Bridging Theory and Practice", 2014, §6.3).
 *
 * <p>These sessions are part of the state and must be in every snapshot, or a restored node applies
 * a retried command again. A client is remembered until {@link #forget}.
 */
public final class ExactlyOnceStore {

  /** What happened to a command. */
  public sealed interface Answer {

    /** It was applied now. The result is null for an absent value. */
    record Applied(String result) implements Answer {}

    /** It had been applied before, with this result, and was not applied again. */
    record Repeated(String result) implements Answer {}

    /**
     * It is older than the client's last command, so its result is no longer known. It was not
     * applied now. The client must have learned the outcome before it sent its next command.
     */
    record Stale(long lastSequence) implements Answer {
      @Override
      public boolean hasResult() {
        return false;
      }

      @Override
      public String result() {
        throw new IllegalStateException("the client has sent command " + lastSequence
            + " since, so this result is no longer known: ask hasResult() first");
      }
    }

    /** True if the result is known, from this call or from the first one. */
    default boolean hasResult() {
      return true;
    }

    /** The result; null for an absent value. */
    String result();
  }

  /** The number and the result of a client's last command. */
  public record Session(long lastSequence, String lastResult) {}

  private final KeyValueStore store;
  // Volatile, because replaying the journal restores it, like the store itself.
  private final WalkableMap<Session> sessions;

  /** Creates an empty store that knows no clients. */
  public ExactlyOnceStore() {
    this(new KeyValueStore(), new WalkableMap<>(Collections.emptySortedMap()));
  }

  private ExactlyOnceStore(KeyValueStore store, WalkableMap<Session> sessions) {
    this.store = store;
    this.sessions = sessions;
  }

  /** Creates a store from a {@link #snapshot()} and the {@link #sessions()} of the same moment. */
  public static ExactlyOnceStore of(
      SortedMap<String, String> snapshot, SortedMap<String, Session> sessions) {
    return new ExactlyOnceStore(KeyValueStore.of(snapshot), new WalkableMap<>(sessions));
  }

  /**
   * Applies a command, unless this client's command with this number was applied before. The
   * numbers of a client increase; gaps are allowed.
   */
  public Answer apply(String client, long sequence, Command command) {
    Answer known = known(client, sequence);
    if (known != null) {
      return known;
    }
    String result = store.apply(command);
    sessions.put(client, new Session(sequence, result));
    return new Answer.Applied(result);
  }

  /** The answer to a command that must not be applied again, or null if the command is new. */
  Answer known(String client, long sequence) {
    Session session = sessions.get(client);
    if (session == null || sequence > session.lastSequence()) {
      return null;
    }
    return sequence == session.lastSequence()
        ? new Answer.Repeated(session.lastResult())
        : new Answer.Stale(session.lastSequence());
  }

  /** The session of a client; empty if it has none. */
  public Optional<Session> session(String client) {
    return Optional.ofNullable(sessions.get(client));
  }

  /** Ends the session of a client. The caller must keep its retries away from now on. */
  public void forget(String client) {
    sessions.remove(client);
  }

  /** The value of a key, or null. */
  public String get(String key) {
    return store.get(key);
  }

  /** Restores a value from a snapshot. */
  void restore(String key, String value) {
    store.values().put(key, value);
  }

  /** Restores the session of a client from a snapshot. */
  void restore(String client, Session session) {
    sessions.put(client, session);
  }

  /** The current state for a snapshot. Commands do not change it until {@link #thaw}. */
  StateWalk walk(StoreRules rules) {
    return new StateWalk(store.values().walk(), rules.sessions(sessions.walk()));
  }

  /** Like {@link KeyValueStore#isLarge}. */
  public boolean isLarge() {
    return store.isLarge();
  }

  /** Like {@link KeyValueStore#freeze}, with the sessions. */
  public ExactlyOnceStore freeze() {
    return new ExactlyOnceStore(store.freeze(), sessions.freeze());
  }

  /** Ends a {@link #freeze}. */
  public void thaw() {
    store.thaw();
    sessions.endWalk();
  }

  /** A copy of all keys and values. Later commands do not change it. */
  public SortedMap<String, String> snapshot() {
    return store.snapshot();
  }

  /** A copy of all clients' sessions. Later commands do not change it. */
  public SortedMap<String, Session> sessions() {
    return Collections.unmodifiableSortedMap(sessions.copy());
  }

  /**
   * A fingerprint of content and sessions, which is equal for equal state on every node and JDK.
   */
  public long stateHash() {
    StateHash hash = new StateHash();
    store.values().forEach(hash::addValue);
    sessions.forEach(hash::addSession);
    return hash.value();
  }
}
