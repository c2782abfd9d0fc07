package dev.understudy.blueprint;

import dev.understudy.blueprint.OwnState.MachineTypes;
import dev.understudy.blueprint.internal.MemoryLimit;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.protocol.NodeAccess;
import dev.understudy.cluster.protocol.ReplicatedStore;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Gives one member its stores: of keys and values, or of the user's own state. */
final class Stores implements Supplier<ReplicatedStore> {
  private final Optional<OwnState> own;
  private Optional<OwnStateStore> latest = Optional.empty();
  private RecordingStore recording;

  /** In place of the {@link MemoryLimit}. A test sets it before the start. */
  OptionalLong maxBytes = OptionalLong.empty();

  Stores(Optional<OwnState> own) {
    this.own = own;
  }

  @Override
  public ReplicatedStore get() {
    latest = own.map(OwnState::newStore);
    recording = new RecordingStore(
        latest.isPresent() ? latest.get() : ReplicatedStore.ofKeys(),
        own.map(it -> it.types().forms()).orElse(""));
    return recording;
  }

  /** The member's store now. */
  RecordingStore recording() {
    return recording;
  }

  /** The member's own state now; empty if it has keys and values. */
  Optional<OwnStateStore> latest() {
    return latest;
  }

  /** Lets {@code Cluster.state} find the user's state at this member. */
  void showState(Node member) {
    if (own.isPresent()) {
      EngineAccess.of(member)
          .machineView()
          .showState(() -> latest.orElseThrow().machine.state());
    }
  }

  /** At a start, refuses a folder with other data than this member's, and marks an empty one. */
  void claimFolder(NodeAccess member, boolean hasEntries) {
    Optional<MachineTypes> stored = member.load(MachineTypes.class);
    if (stored.isEmpty() && !hasEntries) {
      own.ifPresent(state -> member.save(state.types()));
      return;
    }
    OwnState.mismatch(stored, own).ifPresent(reason -> {
      throw new IllegalStateException("the folder of '" + member.self() + "' has " + reason);
    });
  }
}
