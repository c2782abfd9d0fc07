package dev.understudy.crdt;

/** How each type of value begins again when its key returns to an {@link OrMap}. */
final class MapValues {
  private MapValues() {}

  static boolean canBeCleared(Crdt<?> value) {
    return !(value instanceof LwwRegister || value instanceof GSet || value instanceof TwoPhaseSet);
  }

  /**
   * Returns a value that reads like {@code initial}. A cleared value remembers that it removed the
   * initial content, so the replica has to add that content again, as changes of its own.
   *
   * @param cleared what the removal has left; null if the key is new
   */
  @SuppressWarnings("unchecked") // both values and the result have the same type
  static <V extends Crdt<V>> V restart(V cleared, String replica, V initial) {
    if (cleared instanceof GCounter counter) {
      return (V) counter.merge(counter.increment(replica, ((GCounter) initial).value()));
    } else if (cleared instanceof PnCounter counter) {
      return (V) counter.merge(counter.add(replica, ((PnCounter) initial).value()));
    } else if (cleared instanceof OrSet set) {
      return (V) addAll(set, replica, (OrSet) initial);
    } else if (cleared instanceof MvRegister register) {
      return (V) new MvRegister(addAll(register.set(), replica, ((MvRegister) initial).set()));
    } else if (cleared instanceof OrMap<?>) {
      return (V) putAll((OrMap<V>) cleared, replica, (OrMap<V>) initial);
    }
    return initial;
  }

  private static OrSet addAll(OrSet cleared, String replica, OrSet initial) {
    OrSet set = cleared;
    for (String element : initial.elements()) {
      set = set.merge(set.add(replica, element));
    }
    return set;
  }

  private static <V extends Crdt<V>> OrMap<V> putAll(
      OrMap<V> cleared, String replica, OrMap<V> initial) {
    OrMap<V> map = cleared;
    for (String key : initial.keys()) {
      map = map.merge(map.update(replica, key, initial.get(key).orElseThrow(), value -> value));
    }
    return map;
  }
}
