package dev.understudy.replica;

import dev.understudy.replica.Followers.Progress;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Configure;
import dev.understudy.replication.ReplicationMessage.NotSwitched;
import dev.understudy.replication.ReplicationMessage.Switch;
import dev.understudy.replication.ReplicationMessage.Switched;
import java.util.ArrayList;
import java.util.List;

/**
 * Changes the {@link Configuration} while a leader leads. A configuration applies only when a
 * majority has saved it, so that every operator finds it.
 *
 * <p>With SYNC, the leader adds members that have caught up to the in-sync replicas.
 *
 * <p>At the request of an operator it changes the mode while clients write. That breaks no promise,
 * whichever member leads next and whichever configuration it knows:
 *
 * <ol>
 *   <li>From now on a write is acknowledged only when it satisfies both modes.
 *   <li>When everything that was written before satisfies the new mode, too, the new configuration
 *       is saved and announced.
 *   <li>When a majority has saved it, only the new mode applies, and the operator gets an answer.
 * </ol>
 *
 * <p>A client that requests less than both modes still gets less. If the new mode is SYNC, the
 * in-sync members are determined in the second step; before that, a majority is required instead. A
 * majority is also required when SYNC ends, because the in-sync members may be fewer and the next
 * leader need not be one of them. So everything that SYNC has promised is on a majority by then,
 * even if the new mode requires less.
 */
final class Reconfiguration {
  /**
   * The progress of a change as a value.
   *
   * @param to the new mode; "" if there is no change
   * @param begun the end of the log that must satisfy the new mode
   * @param before the configuration before this one; null until a new one is saved
   */
  record State(
      String to, long begun, Configuration before, long mustBeKnown, long lastIndexAtBeat) {}

  private final ReplicaData data;
  private final Followers followers;
  private final long ledFrom;
  private final ReplicaRules rules;
  private final HostNode.Host host;

  private long mustBeKnown; // the version that a majority must have before a write is acknowledged
  private long lastIndexAtBeat;

  private String operator;
  private long order;
  private Mode wanted; // null if the mode is not being changed
  private long begun; // entries up to here must be safe before the new mode is decided
  private Configuration before; // null until the new configuration is saved

  Reconfiguration(ReplicaData data, Followers followers, ReplicaRules rules, HostNode.Host host) {
    this.data = data;
    this.followers = followers;
    this.rules = rules;
    this.host = host;
    ledFrom = data.lastIndex();
    lastIndexAtBeat = ledFrom;
    mustBeKnown = host.configuration().version();
  }

  /** True if a majority knows the configuration by which writes are acknowledged. */
  boolean isKnown() {
    return isKnown(mustBeKnown);
  }

  private boolean isKnown(long version) {
    return rules.isKnown(followers.whoKnow(version), followers.members());
  }

  /** Sends the configuration to the members that have not saved it. */
  private void announce() {
    Configuration configuration = host.configuration();
    for (Progress follower : followers) {
      if (follower.version() < configuration.version()) {
        host.send(follower.name, new Configure(configuration));
      }
    }
  }

  /** At a heartbeat: repeats the announcement, which may have been lost. */
  void beat() {
    announce();
    waitForWhoIsClose();
  }

  /**
   * A follower that has what the leader had at the last heartbeat is just behind. Writes wait for it
   * until the next heartbeat, because otherwise it might never catch up while clients write.
   */
  private void waitForWhoIsClose() {
    Configuration configuration = host.configuration();
    for (Progress follower : followers) {
      follower.isJoining = !follower.isRejoining()
          && follower.flushed() >= lastIndexAtBeat
          && !configuration.has(follower.name);
    }
    lastIndexAtBeat = data.lastIndex();
  }

  /** At the end of a turn: adds the members that have caught up, if the mode is SYNC. */
  void admitWhoCaughtUp() {
    if (!host.configuration().isSync()) {
      return;
    }
    for (Progress follower : followers) {
      if (!host.configuration().has(follower.name) && hasCaughtUp(follower)) {
        host.configure(host.configuration().with(follower.name));
        announce();
      }
    }
  }

  private boolean hasCaughtUp(Progress follower) {
    return !follower.isRejoining()
        && rules.hasCaughtUp(follower.flushed(), data.committed(), ledFrom);
  }

  /** An operator requests another mode. */
  void onSwitch(String newOperator, Switch asked) {
    Mode mode = host.configuration().mode();
    if (wanted != null) {
      host.send(
          newOperator,
          new NotSwitched(asked.order(), "a switch to " + wanted + " is under way: wait for it"));
    } else if (mode == asked.mode() && isKnown()) {
      host.send(newOperator, new Switched(asked.order()));
    } else {
      operator = newOperator;
      order = asked.order();
      wanted = asked.mode();
      begun = mode == Mode.SYNC && !wanted.isPromise() ? data.committed() : data.lastIndex();
      host.trace("switches from " + mode + " to " + wanted);
    }
  }

  /** The new mode; null if the mode is not being changed. */
  Mode wanted() {
    return wanted;
  }

  /** The mode that writes must satisfy besides that of the configuration; null if there is none. */
  Mode alsoMode() {
    if (wanted == null) {
      return null;
    }
    if (before != null) {
      return rules.isJointUntilKnown() ? before.mode() : null;
    }
    return rules.isJointAtOnce() ? between() : null;
  }

  /** The configuration that applies to {@link #alsoMode}. */
  Configuration alsoConfiguration() {
    return before == null ? host.configuration() : before;
  }

  /** The mode that entries must satisfy before the new mode is decided. */
  Mode between() {
    return rules.between(host.configuration().mode(), wanted);
  }

  /** At the end of a turn: continues with the change. {@code reached} satisfies {@link #between}. */
  void goOn(long reached) {
    boolean isSafe = rules.isSafe(reached, begun);
    if (wanted != null && before == null && isSafe && isKnown()) {
      decide();
    }
    long version = host.configuration().version();
    if (before != null && isKnown(version)) {
      host.trace("acknowledges by " + host.configuration());
      mustBeKnown = version;
      host.send(operator, new Switched(order));
      wanted = null;
      before = null;
    }
  }

  private void decide() {
    List<String> members = new ArrayList<>();
    for (Progress follower : followers) {
      if (wanted != Mode.SYNC || hasCaughtUp(follower)) {
        members.add(follower.name);
      }
    }
    if (1 + members.size() > followers.members() / 2) {
      before = host.configuration();
      members.add(host.self());
      host.configure(before.next(wanted, members));
      announce();
    }
  }

  State state() {
    return new State(
        wanted == null ? "" : wanted.name(),
        wanted == null ? 0 : begun,
        before,
        mustBeKnown,
        lastIndexAtBeat);
  }
}
