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
    return switch (cleared) {
      case GCounter counter ->
        (V) counter.merge(counter.increment(replica, ((GCounter) initial).value()));
      case PnCounter counter ->
        (V) counter.merge(counter.add(replica, ((PnCounter) initial).value()));
      case OrSet set -> (V) addAll(set, replica, (OrSet) initial);
      case MvRegister register ->
        (V) new MvRegister(addAll(register.set(), replica, ((MvRegister) initial).set()));
      case OrMap<?> _ -> (V) putAll((OrMap<V>) cleared, replica, (OrMap<V>) initial);
      case null, default -> initial;
    };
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
