package dev.understudy.replica;

import dev.understudy.replica.Durability.Point;
import dev.understudy.replica.Followers.Progress;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicaNotes;
import dev.understudy.replication.SemiSync;
import java.time.Duration;
import java.util.List;

/**
 * Decides up to which entry a write is safe: for the mode of the configuration, during a change for
 * both modes, and for the {@link Durability} that a client requested.
 *
 * <p>If SEMI_SYNC waits for followers that do not respond for the configured time, the leader
 * continues with its own disk alone. When they have caught up, it waits for them again. Both changes
 * are reported in the trace.
 */
final class CommitRule {
  private final long epoch;
  private final ReplicaData data;
  private final Followers followers;
  private final Reconfiguration reconfiguration;
  private final SemiSync semiSync;
  private final ReplicaRules rules;
  private final HostNode.Host host;

  private long mark; // the end of the log when enough followers last kept up ...
  private Duration since; // ... and the time of that
  private boolean isAlone;
  private long fallbacks;

  CommitRule(
      long epoch,
      ReplicaData data,
      Followers followers,
      Reconfiguration reconfiguration,
      SemiSync semiSync,
      ReplicaRules rules,
      HostNode.Host host) {
    this.epoch = epoch;
    this.data = data;
    this.followers = followers;
    this.reconfiguration = reconfiguration;
    this.semiSync = semiSync;
    this.rules = rules;
    this.host = host;
    since = host.now();
  }

  /**
   * The new commit index. Only an entry of this epoch is committed by counting its copies; earlier
   * ones are committed with it (Raft §5.4.2).
   */
  long committable() {
    Mode mode = host.configuration().mode();
    if (!mayCount(mode)) {
      return data.committed();
    }
    long reached = Math.min(reached(mode, Point.FLUSHED), alsoReached(Point.FLUSHED));
    boolean isNew = reached > data.committed();
    return isNew && rules.isOurs(data.log().epochAt(reached), epoch) ? reached : data.committed();
  }

  /** Whether committed entries survive the loss of this leader. */
  boolean isPromise() {
    return host.configuration().mode().isPromise() && reconfiguration.wanted() == null;
  }

  /** The last entry that is as safe as this client requested. */
  long reached(Durability wish) {
    if (!mayCount(wish.mode())) {
      return 0;
    }
    long reached = reached(wish.mode(), wish.point());
    return wish.mode().isPromise() ? Math.min(reached, alsoReached(wish.point())) : reached;
  }

  /** A mode that waits for followers applies only when a majority knows the configuration. */
  private boolean mayCount(Mode mode) {
    boolean needsFollowers =
        mode.isPromise() || mode == Mode.SEMI_SYNC && !isAlone || reconfiguration.wanted() != null;
    return !needsFollowers || reconfiguration.isKnown();
  }

  private long reached(Mode mode, Point point) {
    return reached(mode, point, host.configuration());
  }

  private long reached(Mode mode, Point point, Configuration configuration) {
    return mode == Mode.SEMI_SYNC && isAlone
        ? data.lastIndex()
        : followers.reached(mode, point, configuration, data.lastIndex());
  }

  private long alsoReached(Point point) {
    Mode also = reconfiguration.alsoMode();
    return also == null
        ? data.lastIndex()
        : reached(also, point, reconfiguration.alsoConfiguration());
  }

  /** The last entry that satisfies the mode between the old and the new one. */
  long reachedBetween() {
    return reached(reconfiguration.between(), Point.FLUSHED);
  }

  /**
   * Whether a snapshot is committed as soon as this follower has it. Never if only in-sync members may
   * lead, because then a majority is not enough.
   */
  boolean isCommittedBy(Progress follower, Snapshot snapshot) {
    return !host.configuration().isSync()
        && reconfiguration.alsoMode() != Mode.SYNC
        && reconfiguration.isKnown()
        && !follower.isRejoining()
        && followers.isLastNeeded(follower, snapshot.index());
  }

  /** The last entry that enough followers have for SEMI_SYNC. */
  private long semiSyncReached() {
    return followers.reached(Mode.SEMI_SYNC, Point.FLUSHED, host.configuration(), data.lastIndex());
  }

  /** The last entry that this mode does not acknowledge alone. */
  long shared(Mode mode) {
    return mode == Mode.SEMI_SYNC && isAlone ? semiSyncReached() : Long.MAX_VALUE;
  }

  /** At a heartbeat: checks whether the followers keep up, if SEMI_SYNC or one of these waits for them. */
  void beat(List<Durability> wishes) {
    boolean isAwaited = host.configuration().mode() == Mode.SEMI_SYNC
        || reconfiguration.alsoMode() == Mode.SEMI_SYNC
        || wishes.stream().anyMatch(wish -> wish.mode() == Mode.SEMI_SYNC);
    boolean keepsUp = semiSyncReached() >= mark; // they have what the leader had at the last beat
    if (isAlone || keepsUp || !isAwaited) {
      if (isAlone && rules.waitsAgain(keepsUp)) {
        isAlone = false;
        host.trace(ReplicaNotes.waitsAgain());
      }
      mark = data.lastIndex();
      since = host.now();
    } else if (host.now().minus(since).compareTo(semiSync.patience()) >= 0) {
      isAlone = true;
      fallbacks++;
      host.trace(ReplicaNotes.goesOnAlone(semiSync.followers(), semiSync.patience()));
    }
  }

  /** Whether SEMI_SYNC continues without followers. */
  boolean isAlone() {
    return isAlone;
  }

  /** How often that has happened. */
  long fallbacks() {
    return fallbacks;
  }
}
