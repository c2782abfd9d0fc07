package dev.understudy.backup.suite;

import static dev.understudy.backup.internal.RememberedStore.result;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.internal.RememberedStore;
import dev.understudy.backup.internal.SettableClock;
import dev.understudy.cluster.TracedDisk;
import dev.understudy.storage.Command;
import dev.understudy.storage.Commit;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;

/** The history of a store: its commits with their times, and the backups that were made. */
final class Past {
  final TracedDisk trace;
  private final SettableClock clock = new SettableClock();
  private final BackupTarget target;
  private final DurableStore store;
  private final Backups backups;
  private final List<Commit> written = new ArrayList<>();
  private final List<Instant> times = new ArrayList<>(); // of each commit
  private final List<SortedMap<String, String>> states = new ArrayList<>(); // after each of them
  private Instant first; // time that can be restored; null before the first full backup
  private Instant last;
  private long behindMillis;

  Past(TracedDisk trace) {
    this.trace = trace;
    target = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "the vault");
    backups = Backups.of(target, clock);
    store = result(DurableStore.open(
        new SimulatedDisk(new Random(2)), RememberedStore.SMALL, clock, RememberedStore.SYSTEM));
    states.add(store.content());
  }

  /** Moves the clock; backwards if negative. Times then stand still until it has caught up. */
  Past after(long millis) {
    if (millis < 0) {
      trace.note("the clock is set back by " + -millis + " ms");
    }
    clock.forward(Duration.ofMillis(Math.max(0, millis - behindMillis)));
    behindMillis = Math.max(0, behindMillis - millis);
    return this;
  }

  /** Appends to a key, so that a missing or repeated commit is visible. */
  Past append(String key, String suffix) {
    return commit(new Command.Append(key, suffix), "append " + suffix + " to " + key);
  }

  Past put(String key, String value) {
    return commit(new Command.Put(key, value), "put " + value + " into " + key);
  }

  Past delete(String key) {
    return commit(new Command.Delete(key), "delete " + key);
  }

  private Past commit(Command command, String what) {
    long call = trace.called(what);
    result(store.execute("alice", states.size(), command));
    times.add(store.lastTime());
    written.add(new Commit(store.lastTime().toEpochMilli(), "alice", states.size(), command));
    states.add(store.content());
    trace.returned(call, true, "commit " + count() + " of " + time(store.lastTime()));
    return this;
  }

  Past snapshot() {
    result(store.snapshot());
    trace.note("snapshot at commit " + count());
    return this;
  }

  Past backup(Kind kind) {
    if (kind == Kind.FULL && first != null) {
      backup(Kind.LOG); // or the commits between the last link and the snapshot would be in no link
    }
    int before = backups.list().links().size();
    Link link = result(backups.create(kind, store::hold));
    if (backups.list().links().size() > before) {
      trace.note(link.id() + " contains the commits after "
          + link.manifest().from().lsn() + ", up to " + link.manifest().to().lsn());
      if (first == null) {
        first = link.manifest().from().time();
      }
      last = link.manifest().to().time();
      if (kind != Kind.LOG) {
        result(store.backedUpTo(link.manifest().to().lsn()));
      }
    }
    return this;
  }

  Archive archive() {
    return new Archive(target, written);
  }

  int count() {
    return times.size();
  }

  Instant timeOf(long lsn) {
    return lsn == 0 ? Instant.EPOCH : times.get((int) lsn - 1);
  }

  SortedMap<String, String> stateAt(long lsn) {
    return states.get((int) lsn);
  }

  long commitsUpTo(Instant time) {
    return times.stream().filter(commit -> !commit.isAfter(time)).count();
  }

  /** True if the state at this time can be restored. */
  boolean covers(Instant time) {
    return first != null && !time.isBefore(first) && !time.isAfter(last);
  }

  /** The first and the last time that can be restored. */
  List<Instant> bounds() {
    return List.of(first, last);
  }

  static String time(Instant time) {
    return time.toString().substring(11, time.toString().length() - 1);
  }
}
