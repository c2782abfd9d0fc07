package dev.understudy.blueprint;

import dev.understudy.backup.RefusedBackupException;
import dev.understudy.cluster.Require;
import dev.understudy.raft.StateMachine;
import dev.understudy.raft.internal.Machines;
import dev.understudy.replication.Entry;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The user's state machine, which a design replicates instead of keys and values. */
record OwnState(Supplier<? extends StateMachine<?, ?, ?>> machines, MachineTypes types) {
  /**
   * Says whose state a folder or a backup has. Data of keys and values has no such mark.
   *
   * @param name that of the class, for messages
   * @param forms the hash of its types, which decides
   */
  record MachineTypes(String name, String forms) {
    static MachineTypes of(Machines.Store store) {
      return new MachineTypes(store.type().getName(), store.forms());
    }

    String simpleName() {
      return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }
  }

  static OwnState of(
      Supplier<? extends StateMachine<?, ?, ?>> machines, StateMachine<?, ?, ?> one) {
    return new OwnState(machines, MachineTypes.of(Machines.storeOf(one)));
  }

  OwnStateStore newStore() {
    return new OwnStateStore(Machines.storeOf(Require.given("your machine", machines.get())));
  }

  /** Refuses the backup in these first entries of a log, unless it has what a design replicates. */
  static void checkBackup(List<Entry> restored, Optional<OwnState> own) {
    if (!restored.isEmpty()) {
      mismatch(OwnStateStore.typesIn(restored), own).ifPresent(reason -> {
        throw new RefusedBackupException("the backup has %s", reason);
      });
    }
  }

  /** Why data with this mark does not fit a design; empty if it does. It continues "the folder has". */
  static Optional<String> mismatch(Optional<MachineTypes> stored, Optional<OwnState> own) {
    Optional<MachineTypes> wanted = own.map(OwnState::types);
    if (stored.map(MachineTypes::forms).equals(wanted.map(MachineTypes::forms))) {
      return Optional.empty();
    } else if (stored.isEmpty()) {
      return Optional.of("keys and values, but this design replicates "
          + wanted.orElseThrow().name() + ": open it with a design without replicating");
    }
    String state = "the state of " + stored.get().name() + ", but this design ";
    return Optional.of(wanted
        .map(other -> state + "replicates " + other.name() + " with other types of commands or"
            + " state: use the class as it was then. Only RaftServer converts between releases")
        .orElse(
            state + "stores keys and values: take a design with a leader, and call replicating"));
  }
}
