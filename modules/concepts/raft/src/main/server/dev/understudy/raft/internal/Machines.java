package dev.understudy.raft.internal;

import dev.understudy.cluster.protocol.ReplicatedStore;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import java.lang.invoke.MethodHandles;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Lets other modules put a {@link StateMachine} behind their logs, for the ordinary {@link RaftClient}. */
public final class Machines {
  private static final AtomicReference<Function<StateMachine<?, ?, ?>, Store>> STORES =
      new AtomicReference<>();

  /** A machine as a store. */
  public interface Store extends ReplicatedStore {
    /** The machine's class. */
    Class<?> type();

    /** A hash of the types of its commands and its state. It is stored, and must never change. */
    String forms();

    /** A copy of the state. */
    Object state();

    /** The state as JSON. Throws an {@link IllegalStateException} unless that reads back as it is. */
    String export();

    /** Replaces the state with one from {@link #export}. */
    void restore(String json);
  }

  private Machines() {}

  /** {@link RaftClient} calls this once, because the encoding is hidden in its package. */
  public static void provide(Function<StateMachine<?, ?, ?>, Store> stores) {
    STORES.compareAndSet(null, stores);
  }

  /** Takes a new machine. Throws an {@link IllegalArgumentException} if its types cannot be stored. */
  public static Store storeOf(StateMachine<?, ?, ?> machine) {
    try {
      MethodHandles.lookup().ensureInitialized(RaftClient.class);
    } catch (IllegalAccessException isPublic) {
      throw new LinkageError(isPublic.getMessage(), isPublic);
    }
    return STORES.get().apply(machine);
  }
}
