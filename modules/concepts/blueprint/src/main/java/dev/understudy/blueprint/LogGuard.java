package dev.understudy.blueprint;

import dev.understudy.blueprint.ElectedReplica.FetchedLog;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Log;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.replication.Entry;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.ReplicationMessage.Flushed;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.storage.Commit;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * The {@link LineageGuard} of a member with a log. If that began with a backup, the member is cut off
 * from each peer until the peer has named the same one. It also has the {@link LogClock} date the
 * requests, and stops those for which the {@link LogQuota} has no room.
 */
final class LogGuard extends LineageGuard {
  /** The lineage of a log that is still empty. */
  record Adopted(Lineage lineage) {}

  private final ElectedReplica member;
  private final LongSupplier commitIndex;
  final LogClock clock = new LogClock(node);

  // Durable.
  private Log<Entry> log;
  private Lineage adopted;

  // Volatile: after a restart it asks again.
  private final Set<String> agreeing = new TreeSet<>();
  private LogQuota quota;

  LogGuard(ElectedReplica member, LongSupplier commitIndex) {
    super(EngineAccess.of(member));
    this.member = member;
    this.commitIndex = commitIndex;
  }

  long commitIndex() {
    return commitIndex.getAsLong();
  }

  void start(Log<Entry> opened, List<Entry> restored, Runnable store) {
    log = opened;
    clock.start();
    clock.onEntries(log.entries());
    quota = new LogQuota(node, log, commitIndex, member.stores);
    adopted = node.storage().load(Adopted.class).map(Adopted::lineage).orElse(Lineage.NONE);
    start(restored, log.lastIndex() > 0 || adopted.isBackup(), store);
    if (own().isBackup()) {
      node.peers().forEach(this::ask);
    }
  }

  /** The writes before a backup's mark, with only those times that were checked. */
  List<Commit> withCheckedTimes(List<Commit> writes, Request mark) {
    return clock.hasUncheckedTimes(log, mark)
        ? writes.stream().map(LogClock::withoutTime).toList()
        : writes;
  }

  @Override
  Lineage own() {
    return log.lastIndex() == 0 ? adopted : Lineage.of(List.of(log.get(1)));
  }

  @Override
  boolean isServing() {
    return commitIndex() > 0;
  }

  @Override
  void onPeer(String peer, Lineage theirs) {
    if (log.lastIndex() == 0 && !adopted.isBackup() && theirs.isBackup()) {
      adopted = theirs;
      node.storage().save(new Adopted(theirs));
    }
    if (theirs.equals(own())) {
      agreeing.add(peer);
    } else {
      agreeing.remove(peer);
    }
  }

  /**
   * False if this member is still copying its backup, and none of these peers is known to have all
   * of it. A leader with only a part would make the others delete the rest.
   */
  boolean reachesWholeBackup(Collection<Standing> peers) {
    return peers.stream().mapToLong(Standing::lastIndex).reduce(log.lastIndex(), Math::max)
        >= own().entries();
  }

  @Override
  public Object inbound(String from, Object message) {
    if (message instanceof Request request) {
      return quota.admits(request) ? clock.dated(request) : null;
    }
    if (!passes(from, message)) {
      return null;
    }
    switch (message) {
      case Append append -> clock.onEntries(append.entries());
      case FetchedLog(Append append) -> clock.onEntries(append.entries());
      case Standing _, Flushed _ -> clock.compareWith(from);
      default -> {}
    }
    return message;
  }

  @Override
  public boolean maySend(String to, Record message) {
    return passes(to, message);
  }

  private boolean passes(String other, Object message) {
    boolean isCutOff = own().isBackup()
        && !agreeing.contains(other)
        && node.peers().contains(other)
        && !(message instanceof Began);
    if (isCutOff) {
      ask(other);
    }
    return !isCutOff;
  }
}
