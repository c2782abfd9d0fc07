package dev.understudy.cluster.protocol;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.internal.KeyCommands;
import dev.understudy.storage.ExactlyOnceStore;
import dev.understudy.storage.ExactlyOnceStore.Answer;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/** What a replicated log feeds. It executes each request once, however often the log has it. */
public interface ReplicatedStore {
  /** Why a new request must not enter the log; empty if it may. All members say the same. */
  Optional<String> objection(Request request);

  /** Returns the answer for the client; empty if that has gone on to a later request. */
  Optional<Record> apply(Request request);

  /** Whether a request of the log may change the state. */
  default boolean isWrite(Request request) {
    return !request.command().isReadOnly();
  }

  /** The characters of a key's value; 0 if there is none. */
  default int lengthOf(String key) {
    return 0;
  }

  /** The state as keys and values, for tests and tools. */
  SortedMap<String, String> snapshot();

  /** An empty key-value store. */
  static ReplicatedStore ofKeys() {
    ExactlyOnceStore store = new ExactlyOnceStore();
    return new ReplicatedStore() {
      @Override
      public Optional<String> objection(Request request) {
        return KeyCommands.objection(request.command());
      }

      @Override
      public Optional<Record> apply(Request request) {
        Answer answer = store.apply(request.client(), request.sequence(), request.command());
        return answer.hasResult()
            ? Optional.of(new Done(request.sequence(), answer.result()))
            : Optional.empty();
      }

      @Override
      public int lengthOf(String key) {
        return Objects.requireNonNullElse(store.get(key), "").length();
      }

      @Override
      public SortedMap<String, String> snapshot() {
        return store.snapshot();
      }
    };
  }
}
