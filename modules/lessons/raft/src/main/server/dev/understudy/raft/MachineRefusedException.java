package dev.understudy.raft;

import java.util.Optional;

/**
 * {@link StateMachine#apply} threw an exception. The {@link #getCause cause} has its message, and also
 * its class if the client has that class and it has a public constructor for a message.
 */
public final class MachineRefusedException extends RefusedException {
  /** On its way to the client, the text of the exception follows this. */
  private static final String PREFIX = "apply threw ";

  private static final long serialVersionUID = 1;

  /** Reads what {@link Throwable#toString} wrote. */
  MachineRefusedException(String thrown, ClassLoader classes) {
    super(thrown, rebuild(thrown, classes));
  }

  /** The reason with which a member refuses a command for this exception. */
  static String reason(String thrown) {
    return PREFIX + thrown;
  }

  /** The exception in such a reason; empty for any other. */
  static Optional<RefusedException> in(String reason, ClassLoader classes) {
    return reason.startsWith(PREFIX)
        ? Optional.of(new MachineRefusedException(reason.substring(PREFIX.length()), classes))
        : Optional.empty();
  }

  private static Throwable rebuild(String thrown, ClassLoader classes) {
    String[] parts = thrown.split(": ", 2);
    String message = parts.length == 2 ? parts[1] : null;
    try {
      Throwable same = Class.forName(parts[0], false, classes)
          .asSubclass(Throwable.class)
          .getConstructor(String.class)
          .newInstance(message);
      return same.toString().equals(thrown) ? same : new RuntimeException(message);
    } catch (ReflectiveOperationException | ClassCastException | LinkageError unknown) {
      return new RuntimeException(message == null ? thrown : message);
    }
  }
}
