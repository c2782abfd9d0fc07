package dev.understudy.crdt;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One value that every member may replace: a handle on one member's {@link LwwRegister}. A write
 * replaces all that its member has seen, whatever the clocks say. Of two concurrent writes, the one
 * with the earlier time is lost. The {@linkplain dev.understudy.crdt package} has the rules for all
 * handles.
 *
 * @param <T> any type that {@link dev.understudy.cluster.ValueCodec} stores
 */
public final class SharedRegister<T> {
  private final MemberValue<LwwRegister> register;
  private final Texts<T> texts;

  private SharedRegister(Cluster cluster, String member, Class<T> type) {
    register = new MemberValue<>(cluster, member, LwwRegister.class, "SharedRegister::member");
    texts = new Texts<>(type);
  }

  /** The node of a member, as in {@code cluster.start(SharedRegister::member, "athens", "cyrene")}. */
  public static Node member() {
    return new CrdtNode<>(LwwRegister.EMPTY);
  }

  /**
   * The register at this member. Throws an {@link IllegalArgumentException} if it has none, or if the
   * type cannot be stored.
   */
  public static <T> SharedRegister<T> at(Cluster cluster, String member, Class<T> type) {
    return new SharedRegister<>(cluster, member, type);
  }

  /** The latest value that this member knows. */
  public Future<Optional<T>> get() {
    return register.read(this::valueOf);
  }

  /** Replaces the value. It fails, and changes nothing, if the present value cannot be read. */
  public Future<Void> put(T value) {
    return register.write(() -> {
      String text = texts.encode("", value);
      return (present, replica, clock) -> {
        var _ = valueOf(present); // it may have fields that the new value would drop
        return present.write(replica, clock, text);
      };
    });
  }

  /** Removes the value, even one that cannot be read. This is a write like any other. */
  public Future<Void> remove() {
    return register.write(() -> (present, replica, clock) -> present.write(replica, clock, ""));
  }

  /** Tells a listener the value, and then each change. */
  public void onChange(Consumer<? super Optional<T>> listener) {
    register.onChange(this::valueOf, listener);
  }

  /** The first value for which the condition holds. */
  public Future<Optional<T>> when(Predicate<? super Optional<T>> condition) {
    return register.when(this::valueOf, condition);
  }

  private Optional<T> valueOf(LwwRegister present) {
    return Optional.ofNullable(present.value())
        .filter(text -> !text.isEmpty())
        .map(text -> texts.decode("the register at '" + register.name + "'", text));
  }
}
