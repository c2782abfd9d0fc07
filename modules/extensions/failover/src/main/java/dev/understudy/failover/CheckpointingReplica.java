package dev.understudy.failover;

import dev.understudy.cluster.Handlers;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseRenewal;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A replica whose leader also writes checkpoints to a storage that all members share.
 *
 * <p>Its log is protected by epochs, which the members check. The storage is not: a former leader
 * that does not know of its successor replaces a checkpoint with an older one, unless a fence
 * prevents it. Backups and archived logs have the same problem.
 *
 * <p>A leader that restarts may have been replaced while it was down. So it writes and acknowledges
 * nothing until its epoch is confirmed: by a lease, or without lease servers by a majority of the
 * members.
 */
public final class CheckpointingReplica extends LogReplica {
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final String storage;
  private final List<String> leaseServers;

  // Volatile.
  private final LeaseRenewal renewal;
  private long resumedEpoch; // the one that it led when it restarted; 0 if none
  private final SortedSet<String> confirming = new TreeSet<>(); // followers, since the restart

  /**
   * Creates a member.
   *
   * @param leaseServers the servers of which a majority has to grant a lease to the leader; without
   *     any, it leads until it hears of a later epoch
   * @param leaseLength the length of that lease; a tenth is the margin for clocks that drift
   */
  public CheckpointingReplica(
      Mode mode, String storage, List<String> leaseServers, Duration leaseLength) {
    super(mode);
    this.storage = storage;
    this.leaseServers = leaseServers;
    Lease lease = new Lease(leaseServers.size(), leaseLength, leaseLength.dividedBy(10));
    this.renewal = LeaseRenewal.of(this, leaseServers, lease);
  }

  @Override
  protected Handlers handlers() {
    return super.handlers()
        .on(Granted.class, renewal::onGranted)
        .answers(Written.class, Refused.class);
  }

  @Override
  protected void onStart() {
    super.onStart();
    if (earlierStarts() > 0 && lastAcceptedEpoch().leader().equals(self())) {
      resumedEpoch = lastAcceptedEpoch().number();
    }
    lead();
  }

  private void lead() {
    if (lastAcceptedEpoch().leader().equals(self())) {
      long epoch = lastAcceptedEpoch().number();
      renewal.renew(epoch);
      if (mayAct()) {
        send(storage, new Write(epoch, lastCommittedIndex()));
      }
    }
    setTimer("lead", INTERVAL, this::lead);
  }

  @Override
  protected void heardFrom(String follower, long index) {
    confirming.add(follower);
  }

  /** Acknowledges nothing without a lease, or in an epoch that is not confirmed. */
  @Override
  protected void endOfTurn() {
    if (mayAct()) {
      super.endOfTurn();
    }
  }

  private boolean mayAct() {
    return leaseServers.isEmpty() ? isConfirmed() : renewal.isValid();
  }

  private boolean isConfirmed() {
    return lastAcceptedEpoch().number() != resumedEpoch
        || 2 * (confirming.size() + 1) > peers().size() + 1;
  }
}
