package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Sync;
import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.cluster.protocol.NodeAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Joins the parts from a peer's {@link CatchUp} into one update.
 *
 * <p>A node that applied a part at once would count replaced writes as known, without having their
 * successors. If the sender were then lost, another peer might keep such a write, and never send it.
 */
final class PartBuffer {
  /** After this silence of the sender, the parts of another peer take the place of its parts. */
  private static final Duration SWITCH_AFTER = Duration.ofSeconds(2);

  private static final Duration DISCARD_AFTER = Duration.ofSeconds(30);
  private static final String TIMER = "discard parts";

  private final ActiveActiveNode replica;
  private final NodeAccess node;

  // Volatile: after a restart, the transfer begins again.
  private String sender; // null if no transfer is in progress
  private Duration lastPartAt = Duration.ZERO;
  private List<Version> versions = new ArrayList<>();
  private VersionVector reached = VersionVector.EMPTY; // what the node would know with them
  private VersionVector goal = VersionVector.EMPTY;

  PartBuffer(ActiveActiveNode replica) {
    this.replica = replica;
    this.node = NodeAccess.of(replica);
  }

  /** Passes on an update that is no part as it is, and with the last part all of them as one. */
  void join(String peer, Update update, BiConsumer<String, Update> onUpdate) {
    Optional<VersionVector> named = CatchUp.goalOf(update);
    boolean fitsNode = replica.known().contains(update.since());
    if (named.isEmpty() && (fitsNode || !peer.equals(sender))) {
      onUpdate.accept(peer, update);
      return;
    }
    if (!peer.equals(sender) && fitsNode && isFree()) {
      discard();
      sender = peer;
      lastPartAt = node.now();
    }
    if (!peer.equals(sender) || !add(update)) {
      return;
    }
    goal = named.map(goal::merge).orElse(goal);
    if (reached.contains(goal)) {
      Update whole = new Update(replica.known(), List.copyOf(versions), reached);
      discard();
      onUpdate.accept(peer, whole);
    } else if (named.isPresent()) {
      askForNextPart();
    } else {
      discard(); // the sender has lost its disk, and with it the rest
    }
  }

  private boolean isFree() {
    return sender == null || node.now().minus(lastPartAt).compareTo(SWITCH_AFTER) > 0;
  }

  private boolean add(Update part) {
    VersionVector known = replica.known();
    reached = reached.merge(known);
    if (!reached.contains(part.since()) || !replica.clockRepair.admitsUpdate(sender, part, known)) {
      return false;
    }
    part.versions().stream().filter(it -> !reached.contains(it.dot())).forEach(versions::add);
    reached = reached.merge(part.known());
    return true;
  }

  private void askForNextPart() {
    lastPartAt = node.now();
    node.send(sender, new Sync(reached));
    node.setTimer(TIMER, DISCARD_AFTER, this::discard);
  }

  private void discard() {
    node.cancelTimer(TIMER);
    sender = null;
    versions = new ArrayList<>();
    reached = VersionVector.EMPTY;
    goal = VersionVector.EMPTY;
  }

  /** The peer may have more, and that need not wait for the regular sync. */
  void askForMoreIfLarge(String peer, Update accepted) {
    if (UpdateRecords.characters(accepted.versions()) > CatchUp.MAX_CHARACTERS / 2) {
      node.send(peer, new Sync(replica.known()));
    }
  }
}
