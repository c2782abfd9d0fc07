package dev.understudy.raft;

/**
 * {@link StateMachine#apply} threw an exception that is no bug. The {@link #getCause cause} has its
 * message, and also its class if the client has that class and it has a public constructor for a message.
 */
public final class MachineRefusedException extends RefusedException {
  private static final long serialVersionUID = 1;

  /** Reads what {@link Throwable#toString} wrote. */
  MachineRefusedException(String thrown, ClassLoader classes) {
    super(thrown, rebuild(thrown, classes));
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
