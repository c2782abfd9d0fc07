package dev.understudy.raft;

import dev.understudy.cluster.protocol.ReplicatedStore;
import java.util.function.Supplier;

/**
 * What a {@link RaftServer} replicates. Every member has an instance of its own, and applies the same
 * commands in the same order, each once, however often its client has sent it.
 *
 * <p>The three types are stored as JSON, so the class must name them: records, sealed interfaces of
 * records, enums, strings, numbers, times, and lists, sets and maps of these. Any other type is
 * refused when the server is created, unless the class has a codec for it in a static field of the
 * type {@link dev.understudy.cluster.TypeRules}. That field also numbers the release. A later release
 * may add fields and cases and widen types, and names any other change there with a rule.
 * All methods run on the member's event loop and must not block.
 *
 * @param <C> the commands
 * @param <R> their results
 * @param <S> the whole state
 */
public interface StateMachine<C, R, S> {
  /**
   * Executes a command and returns its result, which may be null. It must not use a clock, random
   * numbers, or anything else that differs between members: put such values into the command.
   *
   * <p>An exception refuses the command: the client gets its message, and the cluster continues.
   * Nothing is rolled back, so check first and change afterwards.
   *
   * <p>A bug gives an {@link OutcomeUnknownException} instead. That is an {@code Error}, an {@code
   * InvariantBroken}, or the exception for a null pointer, an index, a cast, arithmetic, an unsupported
   * operation or a concurrent modification, each with its subclasses.
   */
  R apply(C command);

  /**
   * The whole state. It is encoded before the next command, so it need not be a copy. If it would read
   * back as another value, the snapshot has failed: the member warns, and keeps its log. The
   * class of a collection and the order of a map or a set do not count. Nor does a field that {@link
   * dev.understudy.cluster.TypeRules#mayDiffer} names, or one with {@code @JsonIgnore}, whose record
   * needs a {@code JsonCreator} without that field. {@code @JsonInclude} has no effect, and {@code
   * JsonAlias} replaces no upgrade.
   */
  S snapshot();

  /**
   * True if nothing ever changes what {@link #snapshot} has returned: it is immutable, or a copy of a
   * collection of immutable values. It is then encoded on another thread while commands continue,
   * which a state of more than a few megabytes needs. Its codecs and constructors must then be
   * thread-safe. The answer must always be the same.
   */
  default boolean isSnapshotImmutable() {
    return false;
  }

  /** Replaces the whole state. The machine may keep the argument and change its collections. */
  void restore(S state);

  /** True if the command changes nothing. The leader then applies it alone, without the log. */
  default boolean isReadOnly(C command) {
    return false;
  }

  /**
   * Your machine as the store of a {@code LogReplica}, which replicates it in any mode and without an
   * election. Its client is a {@link RaftClient}. That log is never compacted, and your types must not
   * change: a member stops rather than skip the commands of other types.
   *
   * @param machines gives a new, empty machine at each call
   */
  static Supplier<ReplicatedStore> stores(Supplier<? extends StateMachine<?, ?, ?>> machines) {
    return MachineStore.allOf(machines);
  }
}
