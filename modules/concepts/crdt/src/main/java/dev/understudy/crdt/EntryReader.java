package dev.understudy.crdt;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Reads the registers of an {@link OrMap} as a user's values. To know that all can be read, it decodes
 * only what differs from the last map that it was given. It keeps no value, so a user who alters one
 * does no harm. Any thread may use it.
 */
final class EntryReader<V> {
  private final Texts<V> texts;

  // Guarded by this.
  private OrMap<LwwRegister> last = OrMap.empty();
  private final SortedSet<String> unreadable = new TreeSet<>(); // keys of the last map

  EntryReader(Class<V> type) {
    texts = new Texts<>(type);
  }

  /** A node does not know the type of its map's values, so this looks at one of them. */
  static OrMap<LwwRegister> ofRegisters(OrMap<LwwRegister> map) {
    Iterator<?> values = map.values().values().iterator();
    Object first = values.hasNext() ? values.next() : LwwRegister.EMPTY;
    if (!(first instanceof LwwRegister)) {
      throw new IllegalArgumentException("this member holds a map of "
          + first.getClass().getSimpleName() + ", but this handle needs one of LwwRegister: start"
          + " the member with SharedMap::member");
    }
    return map;
  }

  String encode(String key, V value) {
    return texts.encode(key, value);
  }

  /** Throws an {@link IllegalArgumentException} if the value cannot be read. */
  Optional<V> get(OrMap<LwwRegister> map, String key) {
    return ofRegisters(map)
        .get(key)
        .map(register ->
            texts.decode("the value of '" + key + "'", String.valueOf(register.value())));
  }

  /** Throws an {@link IllegalArgumentException} if a value cannot be read. */
  synchronized Map<String, V> entries(OrMap<LwwRegister> map) {
    for (String key : changedKeys(last, ofRegisters(map))) {
      try {
        var _ = get(map, key);
        unreadable.remove(key);
      } catch (IllegalArgumentException cannotBeRead) {
        unreadable.add(key);
      }
    }
    last = map;
    for (String key : unreadable) {
      var _ = get(map, key);
    }
    return new Entries(map);
  }

  /** Each write or removal changes the additions of its key. */
  private static List<String> changedKeys(OrMap<?> before, OrMap<?> after) {
    return DottedTable.changedKeys(before.present().additions(), after.present().additions());
  }

  /** One version of the map. */
  private final class Entries extends AbstractMap<String, V> {
    private final OrMap<LwwRegister> map;

    Entries(OrMap<LwwRegister> map) {
      this.map = map;
    }

    @Override
    public V get(Object key) {
      return key instanceof String name ? EntryReader.this.get(map, name).orElse(null) : null;
    }

    @Override
    public boolean containsKey(Object key) {
      return key instanceof String && map.keys().contains(key);
    }

    @Override
    public Set<Entry<String, V>> entrySet() {
      return new AbstractSet<>() {
        @Override
        public Iterator<Entry<String, V>> iterator() {
          return map.keys().stream().map(key -> Map.entry(key, get(key))).iterator();
        }

        @Override
        public int size() {
          return map.keys().size();
        }
      };
    }

    /** Two versions of one map are compared only where they were written. */
    @Override
    public boolean equals(Object object) {
      if (object instanceof EntryReader<?>.Entries other && other.reader() == reader()) {
        return size() == other.size()
            && changedKeys(map, other.map).stream()
                .allMatch(key -> Objects.equals(get(key), other.get(key)));
      }
      return super.equals(object);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }

    private EntryReader<V> reader() {
      return EntryReader.this;
    }
  }
}
