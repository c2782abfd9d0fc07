package dev.understudy.sim.internal;

import java.util.Set;
import java.util.function.BooleanSupplier;

/** What the module {@code understudy-sockets} may do to the process whose task is running. */
public interface Processes {
  /** What that module learns of the processes. */
  interface Observer {
    /** A process ends without a kill; {@code how} continues a sentence that begins with its node. */
    void onExit(String node, String how, boolean needsRestart);

    /** A node sends a message over the event bus of the world. */
    void onSend(String node, String address);

    /** Something happens that a report should tell. */
    void onRemark(String node, String remark);

    /** The running task does something that a report should warn of. */
    void warn(String warning);
  }

  /** Its shutdown hooks; this set itself. */
  Set<Thread> shutdownHooks();

  /** Throws what a JVM throws if a hook is added or removed during its shutdown. */
  void checkHooksMayChange();

  /** Ends it after its hooks. The caller must throw the result, because an exit never returns. */
  Error exit(int status);

  /** True on the thread of a shutdown hook. */
  boolean isInHook();

  /** Lets the world run until the hook's wait is over, or for at most this much virtual time. */
  void waitInHook(BooleanSupplier isOver, long nanos);

  /** Runs an action between this task and the next. */
  void afterTask(Runnable action);
}
