package dev.understudy.zoo.fencing;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import dev.understudy.fencing.scenario.Lead;
import dev.understudy.fencing.scenario.Leader;
import java.time.Duration;
import java.util.List;

/**
 * fencing-2: a {@link Leader} that checks its lease whenever a message arrives, but not when its
 * timer fires. That seems enough, because each write is answered. But after a pause the overdue
 * timer may run before the waiting messages, and its write lands on those of the next leader.
 */
final class ActsOnOverdueTimer extends Node {
  private static final Duration INTERVAL = Duration.ofMillis(20);

  private final List<String> servers;

  // Volatile: a leader that restarts waits until it is told to lead again.
  private final Lease lease;
  private long epoch; // 0 before it leads
  private long version;
  private boolean wasValid; // when the last message arrived

  ActsOnOverdueTimer(List<String> servers, int counted, Duration length) {
    this.servers = servers;
    lease = new Lease(counted, length, length.dividedBy(10));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Lead.class, (operator, lead) -> onLead(lead))
        .on(Granted.class, this::onGranted)
        .on(Written.class, (storage, written) -> checkLease());
  }

  @Override
  protected void onStart() {
    act();
  }

  private void onLead(Lead lead) {
    if (lead.epoch() > epoch) {
      epoch = lead.epoch();
      traceRole("leader", epoch);
    }
    checkLease();
  }

  private void onGranted(String server, Granted granted) {
    lease.onGranted(server, granted);
    checkLease();
  }

  private void checkLease() {
    wasValid = lease.isValid(now());
  }

  private void act() {
    if (epoch > 0) {
      servers.forEach(server -> send(server, new Renew(epoch, now())));
    }
    if (wasValid) { // the mistake: Leader asks the lease here
      send("storage", new Write(epoch, ++version));
    }
    setTimer("act", INTERVAL, this::act);
  }

  /** Shows what the lease allows, so that only a write gives the mistake away. */
  @Override
  public Leader.State state() {
    return new Leader.State(epoch, lease.isValid(now()), 0);
  }
}
