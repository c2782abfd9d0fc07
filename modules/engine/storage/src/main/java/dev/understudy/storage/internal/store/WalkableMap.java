package dev.understudy.storage.internal.store;

import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A map that can be read as a whole while it changes. Until the reading ends, it stores changes
 * separately, so the additional memory depends on the number of changes and not on the size of the
 * map.
 */
public final class WalkableMap<V> {
  private final Map<String, V> held; // volatile, like all here: the journal restores it
  private Map<String, Optional<V>> changes; // empty for removed keys; null unless it is read

  public WalkableMap(SortedMap<String, V> content) {
    this.held = new LinkedHashMap<>(content);
  }

  private WalkableMap(WalkableMap<V> walked) {
    this.held = Collections.unmodifiableMap(walked.held);
  }

  public V get(String key) {
    Optional<V> changed = changes == null ? null : changes.get(key);
    return changed == null ? held.get(key) : changed.orElse(null);
  }

  /** Sets a value, which must not be null, and returns the previous one. */
  public V put(String key, V value) {
    if (changes == null) {
      return held.put(key, value);
    }
    V before = get(key);
    changes.put(key, Optional.of(value));
    return before;
  }

  /** Removes a value and returns it. */
  public V remove(String key) {
    if (changes == null) {
      return held.remove(key);
    }
    V before = get(key);
    changes.put(key, Optional.empty());
    return before;
  }

  /** A sorted copy. */
  public SortedMap<String, V> copy() {
    SortedMap<String, V> copy = new TreeMap<>(held);
    if (changes != null) {
      changes.forEach((key, value) -> change(copy, key, value));
    }
    return copy;
  }

  /** Visits all entries, in no particular order. */
  public void forEach(BiConsumer<String, V> action) {
    all().forEach(action);
  }

  /** All entries, in no particular order, for reading before the next change. */
  public Map<String, V> all() {
    return changes == null ? held : copy();
  }

  /** Begins a {@link #walk}, and returns the current entries as a map that cannot be changed. */
  public WalkableMap<V> freeze() {
    walk();
    return new WalkableMap<>(this);
  }

  /** The current entries, which can be read until {@link #endWalk()}. */
  public Iterator<Map.Entry<String, V>> walk() {
    if (changes != null) {
      throw new IllegalStateException("the map is already being read");
    }
    changes = new LinkedHashMap<>();
    return held.entrySet().iterator();
  }

  /** Applies the changes that were stored separately. */
  public void endWalk() {
    changes.forEach((key, value) -> change(held, key, value));
    changes = null;
  }

  private static <V> void change(Map<String, V> map, String key, Optional<V> value) {
    if (value.isPresent()) {
      map.put(key, value.get());
    } else {
      map.remove(key);
    }
  }
}
