package dev.understudy.raft;

import dev.understudy.cluster.internal.Bugs;
import java.util.Optional;

/**
 * Writes and reads the answer to a command for which {@link StateMachine#apply} threw. An exception
 * refuses the command. After a bug its outcome is unknown, because nothing is rolled back.
 */
final class ApplyFailure {
  private static final String PREFIX = "apply threw ";

  private ApplyFailure() {}

  static Answer answerTo(Throwable thrown) {
    if (!Bugs.include(thrown.getClass())) {
      return refusal(thrown);
    }
    String name = thrown.getClass().getName();
    String text = EncodedMachine.describe(thrown);
    return afterBug(text.startsWith(name) ? text : name + ": " + text);
  }

  /** Also for a bug, if the state is known to be unchanged. */
  static Answer refusal(Throwable thrown) {
    return Answer.refused(PREFIX + EncodedMachine.describe(thrown));
  }

  /** What {@link Throwable#toString} wrote in the reason of such a refusal; empty for any other. */
  static Optional<String> thrownIn(String reason) {
    return reason.startsWith(PREFIX)
        ? Optional.of(reason.substring(PREFIX.length()))
        : Optional.empty();
  }

  /** Members before 2.0.0 answer a bug with a refusal, and their snapshots keep such answers. */
  static Answer corrected(Answer answer, ClassLoader classes) {
    return answer.kind() != Answer.Kind.REFUSED
        ? answer
        : thrownIn(answer.text())
            .filter(thrown -> mayHaveChangedState(thrown.split(": ", 2)[0], classes))
            .map(ApplyFailure::afterBug)
            .orElse(answer);
  }

  /** An error of the JVM refuses only a read, or a command that {@link Withdrawals} has undone. */
  private static boolean mayHaveChangedState(String exception, ClassLoader classes) {
    try {
      Class<?> type = Class.forName(exception, false, classes);
      return Bugs.include(type)
          && !VirtualMachineError.class.isAssignableFrom(type)
          && !LinkageError.class.isAssignableFrom(type);
    } catch (ClassNotFoundException | LinkageError unknown) {
      return false;
    }
  }

  private static Answer afterBug(String thrown) {
    return Answer.forgotten(PREFIX + thrown
        + ". That counts as a bug, which may have left the command half applied: read the state,"
        + " and correct the class. To refuse a command, throw an IllegalArgumentException before"
        + " any change");
  }
}
