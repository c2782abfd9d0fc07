package dev.understudy.blueprint;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.internal.node.Interceptor;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.replication.Entry;
import java.time.Duration;
import java.util.List;

/**
 * Keeps data with different {@linkplain Lineage lineages} apart: in a folder, and among members. All
 * backups get the same epoch and the same dots, so replication would take one for the other.
 *
 * <p>A member that has no data yet adopts the lineage of a peer. If two members differ, both stop,
 * unless just one of them is serving. This exchange takes place only if one of them has a recorded backup,
 * so a cluster of release 1.6.0 never sees it.
 */
abstract class LineageGuard implements Interceptor {
  /** Tells a peer the sender's lineage. A question is answered with the receiver's. */
  record Began(Lineage lineage, boolean isServing, boolean isQuestion) {}

  /** Saved before and after the entries of a backup, because a crash may keep only some of them. */
  record Restoring(boolean isInProgress) {}

  final NodeCore node;

  LineageGuard(NodeCore node) {
    this.node = node;
  }

  abstract Lineage own();

  abstract boolean isServing();

  /** Called with what a peer has told, before the two are compared. */
  void onPeer(String peer, Lineage theirs) {}

  final Handlers addTo(Handlers handlers) {
    return handlers.on(Began.class, this::onBegan).membersOnly(Began.class);
  }

  /**
   * Refuses a folder that does not fit the entries with which the design begins, or else stores them.
   *
   * @param store goes on after the entries that the folder has
   */
  final void start(List<Entry> restored, boolean isUsed, Runnable store) {
    boolean isUnfinished =
        node.storage().load(Restoring.class).map(Restoring::isInProgress).orElse(false);
    Lineage wanted = Lineage.of(restored);
    if (isUnfinished && isUsed && !wanted.equals(own())) {
      throw new IllegalStateException("the folder of '" + node.self() + "' has only a part of "
          + own() + ", because its restore was interrupted: start it with restoring and that"
          + " backup, or use an empty folder");
    }
    if (!restored.isEmpty() && isUsed && !wanted.equals(own())) {
      throw new IllegalStateException("the folder of '" + node.self() + "' began with " + own()
          + ", so it cannot start with " + wanted + ": start without restoring to keep the folder's"
          + " writes, or use an empty folder to go back to the backup and lose the later ones");
    }
    if (!restored.isEmpty() && !isUsed) {
      node.storage().save(new Restoring(true));
      isUnfinished = true;
    }
    store.run();
    if (isUnfinished) {
      node.storage().save(new Restoring(false));
    }
    node.intercept(this);
  }

  final void ask(String peer) {
    node.send(peer, new Began(own(), isServing(), true));
  }

  private void onBegan(String peer, Began theirs) {
    onPeer(peer, theirs.lineage());
    if (theirs.isQuestion()) {
      node.send(peer, new Began(own(), isServing(), false));
    }
    if (!theirs.lineage().equals(own())) {
      onConflict(peer, theirs.lineage(), theirs.isServing());
    }
  }

  final void onConflict(String peer, Lineage theirs, boolean isPeerServing) {
    if (!isServing() || isPeerServing) {
      stop("'" + node.self() + "' began with " + own() + ", and '" + peer + "' with " + theirs
          + ", so they cannot be one cluster: give the member that is wrong an empty folder, and"
          + " start it with the backup of the others or without restoring");
    }
  }

  /** In a turn of its own, so that the answer of this one leaves. */
  private void stop(String reason) {
    node.setTimer("other backup", Duration.ZERO, () -> {
      throw new IllegalStateException(reason);
    });
  }
}
