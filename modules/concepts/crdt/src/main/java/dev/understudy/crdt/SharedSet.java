package dev.understudy.crdt;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A set that every member changes without asking the others: a handle on one member's {@link OrSet}.
 * A removal affects only the additions that its member has seen, so a concurrent addition wins. The
 * {@linkplain dev.understudy.crdt package} has the rules for all handles.
 *
 * <p>As in any {@link Set}, elements are the same if {@code equals} says so. So the decimals 9.9 and
 * 9.90 differ, and a record with an array is refused unless it overrides {@code equals}. The sets that
 * this handle returns are immutable, and have the same order at all members.
 *
 * @param <T> any type that {@link dev.understudy.cluster.ValueCodec} stores
 */
public final class SharedSet<T> {
  private final MemberValue<OrSet> set;
  private final ElementIndex<T> index;

  private SharedSet(Cluster cluster, String member, Class<T> type) {
    set = new MemberValue<>(cluster, member, OrSet.class, "SharedSet::member");
    index = set.shared(type, () -> new ElementIndex<>(type));
  }

  /** The node of a member, as in {@code cluster.start(SharedSet::member, "athens", "cyrene")}. */
  public static Node member() {
    return new CrdtNode<>(OrSet.EMPTY);
  }

  /**
   * The set at this member. Throws an {@link IllegalArgumentException} if it has none, or if the type
   * cannot be stored.
   */
  public static <T> SharedSet<T> at(Cluster cluster, String member, Class<T> type) {
    return new SharedSet<>(cluster, member, type);
  }

  /** The elements that this member knows. It fails if one of them cannot be read. */
  public Future<Set<T>> elements() {
    return set.read(index::elements);
  }

  /** Adds an element, in place of an equal one. */
  public Future<Void> add(T element) {
    return set.write(() -> {
      String text = index.encode(element);
      return (present, replica, _) -> present.add(replica, text).merge(removal(present, text));
    });
  }

  /** Removes an element, if this member has it. If it has only others that cannot be read, the call fails. */
  public Future<Void> remove(T element) {
    return set.write(() -> {
      String text = index.encode(element);
      return (present, _, _) -> {
        if (index.equalTexts(present, text).isEmpty()) {
          index.checkReadable(present); // one that cannot be read may be the element
        }
        return removal(present, text);
      };
    });
  }

  /** Tells a listener the elements, and then each change. */
  public void onChange(Consumer<? super Set<T>> listener) {
    set.onChange(index::elements, listener);
  }

  /** The first set of elements for which the condition holds. */
  public Future<Set<T>> when(Predicate<? super Set<T>> condition) {
    return set.when(index::elements, condition);
  }

  /** An equal element may have another text: from another release, or with a map in another order. */
  private OrSet removal(OrSet present, String text) {
    return index.equalTexts(present, text).stream()
        .map(present::remove)
        .reduce(OrSet.EMPTY, OrSet::merge);
  }
}
