package dev.understudy.crdt;

import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A map whose values are CRDTs. A concurrent update wins over a removal, and a key that returns
 * begins with its initial value.
 *
 * <p>A removal hides a key and {@linkplain Crdt#clear clears} its value, so only concurrent changes
 * remain. A {@link LwwRegister}, a {@link GSet} and a {@link TwoPhaseSet} cannot be cleared. For
 * them the map keeps the whole value with each update, and drops it with that update. So a
 * concurrent update of such a set keeps the elements that it had seen; use an {@link OrSet} to
 * avoid that.
 *
 * @param present the keys that are not removed
 * @param values all changes to each key, removed ones included; read a value with {@link #get}
 * @param versions for values that cannot be cleared, the updates that are not replaced or removed
 */
public record OrMap<V extends Crdt<V>>(
    OrSet present, Map<String, V> values, Map<String, List<Version<V>>> versions)
    implements Crdt<OrMap<V>> {
  /** The value of a key after an update. */
  public record Version<V extends Crdt<V>>(Dot update, V value) {}

  public OrMap {
    values = Table.of(values);
    versions = DottedTable.of(versions, all -> all.stream().map(Version::update).toList());
  }

  public static <V extends Crdt<V>> OrMap<V> empty() {
    return new OrMap<V>(OrSet.EMPTY, Collections.emptyMap(), Collections.emptyMap());
  }

  public Set<String> keys() {
    return present.elements();
  }

  public Optional<V> get(String key) {
    if (!keys().contains(key)) {
      return Optional.empty();
    }
    return versions.containsKey(key)
        ? versions.get(key).stream().map(Version::value).reduce(Crdt::merge)
        : Optional.of(values.get(key));
  }

  /**
   * Returns the delta of a change to one value.
   *
   * @param initial the value of a key that is new or was removed. If several replicas bring a removed
   *     counter back at the same time, each adds this amount
   * @param change returns the delta of the value
   */
  public OrMap<V> update(String replica, String key, V initial, UnaryOperator<V> change) {
    V before = get(key).orElseGet(() -> MapValues.restart(values.get(key), replica, initial));
    V changed = change.apply(before);
    V delta = keys().contains(key) ? changed : before.merge(changed);
    Map<String, List<Version<V>>> version = new TreeMap<>();
    if (!MapValues.canBeCleared(before)) {
      Dot update = present.context().next(replica);
      version.put(key, List.of(new Version<>(update, before.merge(changed))));
    }
    return new OrMap<V>(present.add(replica, key), Collections.singletonMap(key, delta), version);
  }

  /** Returns the delta of a removal. */
  public OrMap<V> remove(String key) {
    return keys().contains(key)
        ? new OrMap<V>(
            present.remove(key),
            Collections.singletonMap(key, values.get(key).clear()),
            Collections.emptyMap())
        : empty();
  }

  @Override
  public OrMap<V> clear() {
    return keys().stream().map(this::remove).reduce(OrMap.empty(), OrMap::merge);
  }

  @Override
  public OrMap<V> merge(OrMap<V> other) {
    return new OrMap<V>(
        present.merge(other.present),
        Table.union(values, other.values, Crdt::merge),
        DottedTable.merge(
            versions,
            other.versions,
            other.present.context(),
            List.of(),
            (here, there) -> mergeVersions(here, there, other)));
  }

  /** Keeps a version if both maps have it, or if the one without it has not seen it yet. */
  private List<Version<V>> mergeVersions(
      List<Version<V>> here, List<Version<V>> there, OrMap<V> other) {
    if (here.equals(there)) {
      return here;
    }
    List<Version<V>> merged = new ArrayList<>(here);
    merged.removeIf(version -> !there.contains(version) && other.hasSeen(version));
    there.stream().filter(version -> !hasSeen(version)).forEach(merged::add);
    merged.sort(Comparator.comparing(Version::update));
    return merged.isEmpty() ? null : List.copyOf(merged);
  }

  private boolean hasSeen(Version<V> version) {
    return present.context().contains(version.update());
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static <V extends Crdt<V>> OrMap<V> read(Stored<V> stored) {
    return new OrMap<V>(stored.present, stored.values, stored.versions);
  }

  /** A map on disk, where the versions may be missing. */
  static final class Stored<V extends Crdt<V>> {
    public OrSet present;
    public Map<String, V> values;
    public Map<String, List<Version<V>>> versions = Collections.emptyMap();
  }
}
