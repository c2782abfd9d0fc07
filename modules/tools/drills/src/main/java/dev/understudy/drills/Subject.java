package dev.understudy.drills;

/** A cluster of processes with a leader that can fail. */
interface Subject extends AutoCloseable {
  /** Writes one value after the other. */
  @FunctionalInterface
  interface Writer {
    /** Writes a value, with retries until there is an answer. Returns true if it was acknowledged. */
    boolean write(long number);
  }

  /** The current leader; waits until there is one. */
  String leader();

  /** The id of a member's process. */
  long pid(String member);

  /** An action that kills the process of this member, and waits until it has ended. */
  Runnable killing(String member);

  /** Called after a failure. A cluster without elections replaces its leader here. */
  default void replaceLeader() {}

  /** Restarts a member, and waits until it has caught up. */
  void restart(String member);

  /** Creates a client. */
  Writer writer(int number);

  /** Creates a client that does not block, and whose writes are not judged. */
  EtcdComparison.Putter putter();

  @Override
  void close();
}
