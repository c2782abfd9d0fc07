package dev.understudy.storage;

import dev.understudy.storage.internal.format.StateHash;
import dev.understudy.storage.internal.store.WalkableMap;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A deterministic state machine: the same commands in the same order give the same results and the
 * same state on every node (Schneider, "Implementing Fault-Tolerant Services Using the State
 * Machine Approach", 1990).
 */
public final class KeyValueStore {
  private static final int LARGE = 1 << 20; // characters
  private static final int KEY_OVERHEAD = 32; // characters: about the JSON around a key

  // Volatile, because replaying the journal restores it. Sorted only when it is read.
  private final WalkableMap<String> values;

  /** Creates an empty store. */
  public KeyValueStore() {
    this(new WalkableMap<>(Collections.emptySortedMap()));
  }

  private KeyValueStore(WalkableMap<String> values) {
    this.values = values;
  }

  /** Creates a store from a {@link #snapshot()}. */
  public static KeyValueStore of(SortedMap<String, String> snapshot) {
    return new KeyValueStore(new WalkableMap<>(snapshot));
  }

  /** Applies a command and returns its result, which is null for an absent value. */
  public String apply(Command command) {
    if (command instanceof Command.Put put) {
      return values.put(put.key(), put.value());
    }
    if (command instanceof Command.Delete delete) {
      return values.remove(delete.key());
    }
    String before = values.get(command.key());
    if (command instanceof Command.Append append) {
      values.put(append.key(), before == null ? append.suffix() : before + append.suffix());
    } else if (command instanceof Command.CompareAndSet change
        && Objects.equals(before, change.expected())) {
      set(change.key(), change.value());
    } else if (command instanceof Command.Conditional change && change.holds(before)) {
      set(change.key(), change.value());
    }
    return before;
  }

  private void set(String key, String value) {
    if (value == null) {
      values.remove(key);
    } else {
      values.put(key, value);
    }
  }

  /** A copy of all keys and values. Later commands do not change it. */
  public SortedMap<String, String> snapshot() {
    return Collections.unmodifiableSortedMap(values.copy());
  }

  /** The commands that create this content, in no particular order. Use them before it changes. */
  public Stream<Command.Put> puts() {
    return values.all().entrySet().stream().map(it -> new Command.Put(it.getKey(), it.getValue()));
  }

  /** True above about 1 MiB, where a {@link #snapshot()} takes too long for an event loop. */
  public boolean isLarge() {
    long characters = 0;
    for (Map.Entry<String, String> entry : values.all().entrySet()) {
      characters += KEY_OVERHEAD + entry.getKey().length() + entry.getValue().length();
      if (characters > LARGE) {
        return true;
      }
    }
    return false;
  }

  /**
   * The current content as a read-only store, which another thread may read until {@link #thaw}.
   * Nothing is copied: this store keeps its changes apart until then.
   *
   * @throws IllegalStateException if it has not been thawed since the last call
   */
  public KeyValueStore freeze() {
    return new KeyValueStore(values.freeze());
  }

  /** Ends a {@link #freeze}. The time depends on the number of keys that were changed since. */
  public void thaw() {
    values.endWalk();
  }

  /** The value of a key, or null. */
  public String get(String key) {
    return values.get(key);
  }

  /** The values, for writing or reading a snapshot. */
  WalkableMap<String> values() {
    return values;
  }

  /** A fingerprint of the content, which is equal for equal content on every node and JDK. */
  public long stateHash() {
    StateHash hash = new StateHash();
    values.forEach(hash::addValue);
    return hash.value();
  }
}
