package dev.understudy.fencing.scenario;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.Lease;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseRenewal;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Writes to shared storages once it was told to lead. It does not notice that it was replaced; with a
 * lease it acts only while the lease is valid.
 */
public final class Leader extends Node {
  private static final Duration INTERVAL = Duration.ofMillis(20);

  /**
   * The state as seen by tests and tools.
   *
   * @param epoch the latest epoch that it was told to lead
   * @param mayAct whether it would write now
   * @param refused how many of its writes were refused
   */
  public record State(long epoch, boolean mayAct, int refused) {}

  private final List<String> leaseServers;
  private final LeaseRenewal renewal;
  private final List<String> storages;

  // Volatile: a leader that restarts waits until it is told to lead again.
  private long epoch; // 0 before it leads
  private long version; // of the content
  private int refused;

  /**
   * Creates a node that does not lead yet.
   *
   * @param leaseServers the nodes that grant the lease; without any it needs none
   * @param lease the lease to hold
   * @param storages the nodes to write to
   */
  public Leader(List<String> leaseServers, Lease lease, List<String> storages) {
    this.leaseServers = leaseServers;
    this.renewal = LeaseRenewal.traced(this, leaseServers, lease);
    this.storages = storages;
  }

  /** Creates one with another implementation of the two methods of {@link Lease}. */
  public Leader(
      List<String> leaseServers,
      BiConsumer<String, Granted> onGranted,
      Predicate<Duration> isValid,
      List<String> storages) {
    this.leaseServers = leaseServers;
    this.renewal = new LeaseRenewal(this, leaseServers, onGranted, isValid);
    this.storages = storages;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Lead.class, this::onLead)
        .on(Granted.class, renewal::onGranted)
        .on(Refused.class, (storage, refusal) -> refused++)
        .answers(Written.class);
  }

  @Override
  protected void onStart() {
    act();
  }

  private void onLead(String operator, Lead lead) {
    if (lead.epoch() > epoch) {
      epoch = lead.epoch();
      traceRole("leader", epoch);
    }
  }

  private void act() {
    if (epoch > 0) {
      renewal.renew(epoch);
    }
    if (mayAct()) {
      version++;
      storages.forEach(storage -> send(storage, new Write(epoch, version)));
    }
    setTimer("act", INTERVAL, this::act);
  }

  private boolean mayAct() {
    return epoch > 0 && (leaseServers.isEmpty() || renewal.isValid());
  }

  @Override
  public State state() {
    return new State(epoch, mayAct(), refused);
  }
}
