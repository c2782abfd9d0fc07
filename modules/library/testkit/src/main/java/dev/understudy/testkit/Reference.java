package dev.understudy.testkit;

import static dev.understudy.cluster.InvariantBroken.unless;
import static dev.understudy.testkit.Codecs.copy;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.Bugs;
import dev.understudy.raft.StateMachine;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One instance of a machine that never fails and is never restored. A cluster must behave like it. */
final class Reference<C, R, S> {
  private static final String SAME_ANSWER =
      "SM1 the cluster answers like one machine that never fails";
  private static final String SAME_STATE =
      "SM2 every member has the state of one machine that never fails";
  private static final String UNCHANGED = "SM3 a read-only or refused command changes nothing";
  private static final String REPLACED = "SM5 restore replaces the whole state";
  private static final String COMPLETE = "SM6 a snapshot holds the whole state";
  private static final String IMMUTABLE = "SM10 no command changes an immutable snapshot";
  static final String READS_BACK = "SM13 what is stored reads back as it was";
  private static final String ADVICE =
      ". Does apply use only its command, and do snapshot and restore cover the whole state?";

  final ValueCodec<C> commands;
  private final ValueCodec<R> results;
  private final ValueCodec<S> states;
  private final Supplier<? extends StateMachine<C, R, S>> machines;
  private final StateMachine<C, R, S> machine;
  private final StateMachine<C, R, S> twin; // gets the same commands
  private final StateMachine<C, R, S> restored; // gets every state as a snapshot, over the last
  private final Map<String, Predicate<S>> invariants;

  Reference(
      Supplier<? extends StateMachine<C, R, S>> machines, Map<String, Predicate<S>> invariants) {
    this.machines = machines;
    machine = machines.get();
    twin = machines.get();
    restored = machines.get();
    this.invariants = invariants;
    commands = ValueCodec.ofArgument(machine.getClass(), StateMachine.class, 0);
    results = ValueCodec.ofArgument(machine.getClass(), StateMachine.class, 1);
    states = ValueCodec.ofArgument(machine.getClass(), StateMachine.class, 2);
  }

  /** Applies the next command, and compares with the cluster's result or refusal. */
  void checkAnswer(C command, Future<R> answer) {
    Future<R> expected = checkCommand(command);
    unless(
        isSame(results, expected, answer),
        SAME_ANSWER,
        () -> command + " got " + words(answer) + " instead of " + words(expected) + ADVICE);
  }

  /** Applies the next command, checks all that needs no cluster, and returns the answer. */
  Future<R> checkCommand(C command) {
    S returned = machine.snapshot();
    checkReadsBack(returned);
    S before = copy(states, returned);
    Future<R> expected = apply(machine, copy(commands, command));
    unless(
        !machine.isSnapshotImmutable() || Codecs.isSame(states, before, returned),
        IMMUTABLE,
        () -> command + " changed the snapshot " + before + " to " + returned
            + ". Return a copy from snapshot, or false from isSnapshotImmutable");
    S after = machine.snapshot();
    checkReadsBack(after);
    checkUnchanged(command, expected, before, after);
    checkInvariants(after);
    restored.restore(copy(states, after));
    unless(
        Codecs.isSame(states, after, restored.snapshot()),
        REPLACED,
        () -> "restoring " + after + " over " + before + " gave " + restored.snapshot());
    if (actsAlike(
        twin, apply(twin, copy(commands, command)), expected)) { // or else apply is to blame
      checkSnapshot(before, command, expected);
    }
    return expected;
  }

  private void checkUnchanged(C command, Future<R> answer, S before, S after) {
    boolean mayChange = answer.succeeded() && !machine.isReadOnly(command);
    unless(mayChange || Codecs.isSame(states, before, after), UNCHANGED, () -> {
      String change = command + " changed " + before + " to " + after + " ("
          + Codecs.difference(states, before, after) + ")";
      return answer.succeeded()
          ? change
          : change + ", and then got " + words(answer)
              + ". Nothing is rolled back, so check first and change afterwards";
    });
  }

  /** Applies a command that the cluster has applied, and checks only the invariants. */
  void follow(C command) {
    Future<R> expected = apply(machine, command);
    unless(
        expected.succeeded(),
        SAME_ANSWER,
        () -> "the old class applied " + command + ", which got " + words(expected)
            + " from the new one");
    checkInvariants(machine.snapshot());
  }

  boolean isReadOnly(C command) {
    return machine.isReadOnly(command);
  }

  private void checkReadsBack(S state) {
    Optional<String> alteration = Codecs.alteration(states, state);
    unless(alteration.isEmpty(), READS_BACK, () -> "in the state, " + alteration.orElseThrow());
  }

  private void checkInvariants(S state) {
    invariants.forEach(
        (invariant, holds) -> unless(holds.test(state), invariant, () -> "the state is " + state));
  }

  /** A new machine that has only the snapshot from before a command must execute it alike. */
  private void checkSnapshot(S before, C command, Future<R> expected) {
    StateMachine<C, R, S> fresh = machines.get();
    fresh.restore(copy(states, before));
    Future<R> answer = apply(fresh, copy(commands, command));
    unless(actsAlike(fresh, answer, expected), COMPLETE, () -> {
      String difference = isSame(results, expected, answer)
          ? " left " + fresh.snapshot() + " instead of " + machine.snapshot()
          : " got " + words(answer) + " instead of " + words(expected);
      return "on a new machine restored from " + before + ", " + command + difference
          + ". Which field is missing from snapshot or restore?";
    });
  }

  private boolean actsAlike(StateMachine<C, R, S> other, Future<R> answer, Future<R> expected) {
    return isSame(results, expected, answer)
        && Codecs.isSame(states, machine.snapshot(), other.snapshot());
  }

  void checkState(String member, S state) {
    S expected = machine.snapshot();
    unless(
        Codecs.isSame(states, expected, state),
        SAME_STATE,
        () -> member + " has " + state + " instead of " + expected + ADVICE);
  }

  /** The result or the refusal. */
  static <C, R> Future<R> apply(StateMachine<C, R, ?> instance, C command) {
    try {
      return Future.succeededFuture(instance.apply(command));
    } catch (RuntimeException thrown) {
      if (Bugs.include(thrown.getClass())) {
        throw thrown; // a cluster would go on, which a test should not
      }
      return Future.failedFuture(thrown);
    }
  }

  static <T> boolean isSame(ValueCodec<T> codec, Future<T> one, Future<T> other) {
    return one.failed() == other.failed() && Codecs.isSame(codec, one.result(), other.result());
  }

  static String words(Future<?> answer) {
    return answer.succeeded()
        ? String.valueOf(answer.result())
        : "the refusal '" + answer.cause().getMessage() + "'";
  }
}
