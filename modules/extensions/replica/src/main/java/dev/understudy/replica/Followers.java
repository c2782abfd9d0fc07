package dev.understudy.replica;

import dev.understudy.replica.Durability.Point;
import dev.understudy.replica.Snapshot.Sending;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * What a leader knows about its followers: the {@link Progress} of each, and up to which entry
 * enough of them have the log.
 */
final class Followers implements Iterable<Followers.Progress> {
  private final List<Progress> all = new ArrayList<>();
  private final int semiSync;
  private final ReplicaRules rules;
  private long[] falling = new long[8]; // positions in descending order; reused in every turn
  private int counted;

  /**
   * Assumes that the followers need nothing before an index, until they say otherwise.
   *
   * @param next that index
   * @param version the version of the configuration that all of them have already; -1 if none
   * @param semiSync the number of followers that SEMI_SYNC waits for
   */
  Followers(List<String> names, long next, long version, int semiSync, ReplicaRules rules) {
    names.forEach(name -> all.add(new Progress(name, next, version)));
    this.semiSync = semiSync;
    this.rules = rules;
  }

  @Override
  public Iterator<Progress> iterator() {
    return all.iterator();
  }

  Progress named(String name) {
    for (Progress follower : all) {
      if (follower.name.equals(name)) {
        return follower;
      }
    }
    throw new NoSuchElementException("no follower " + name);
  }

  /** The number of members, including the leader. */
  int members() {
    return 1 + all.size();
  }

  /** The number of members, including the leader, that have saved this version or a later one. */
  int whoKnow(long version) {
    int know = 1;
    for (Progress follower : all) {
      know += follower.version >= version ? 1 : 0;
    }
    return know;
  }

  /**
   * The last entry that as many copies contain, up to this point, as the mode requires.
   *
   * <p>If only in-sync members may lead, SEMI_SYNC counts only their copies, and QUORUM also requires
   * all of them; otherwise a member without the entry could lead.
   *
   * @param leader the end of the leader's own log, which is flushed before any message of this turn
   *     leaves
   */
  long reached(Mode mode, Point point, Configuration configuration, long leader) {
    return switch (mode) {
      case ASYNC -> leader;
      case SEMI_SYNC -> {
        count(point, configuration, leader);
        yield reachedBy(rules.copies(mode, members(), semiSync));
      }
      case QUORUM -> {
        count(point, null, leader);
        long quorum = reachedBy(rules.copies(mode, members(), semiSync));
        yield configuration.isSync()
            ? Math.min(quorum, reached(Mode.SYNC, point, configuration, leader))
            : quorum;
      }
      case SYNC -> {
        count(point, configuration, leader);
        yield reachedBy(rules.copies(mode, counted, semiSync));
      }
    };
  }

  /** Counts all members, or those of this configuration and those that are joining it. */
  private void count(Point point, Configuration configuration, long leader) {
    counted = 0;
    add(leader);
    for (Progress follower : all) {
      if (configuration == null || follower.isJoining || configuration.has(follower.name)) {
        add(follower.position(point));
      }
    }
  }

  private void add(long position) {
    if (counted == falling.length) {
      falling = Arrays.copyOf(falling, 2 * counted);
    }
    int place = counted++;
    while (place > 0 && falling[place - 1] < position) {
      falling[place] = falling[place - 1];
      place--;
    }
    falling[place] = position;
  }

  private long reachedBy(int members) {
    return members > counted ? 0 : falling[members - 1];
  }

  /** Whether a majority has the entries up to this index as soon as this follower has them. */
  boolean isLastNeeded(Progress follower, long index) {
    int holding = 2; // the leader and this follower
    for (Progress other : all) {
      holding += other != follower && other.position(Point.FLUSHED) >= index ? 1 : 0;
    }
    return holding >= rules.copies(Mode.QUORUM, members(), semiSync);
  }

  List<Progress.State> state() {
    return all.stream().map(Progress::state).toList();
  }

  /** The progress of one follower. Positions only move forward, until it loses its disk. */
  static final class Progress {
    /** The progress as a value. */
    record State(
        String name,
        long next,
        long written,
        long flushed,
        long applied,
        long version,
        boolean isJoining,
        boolean isRejoining,
        long mustReach,
        Sending.State sending) {}

    final String name;

    /** The index of the next entry to send. It runs ahead of what is flushed. */
    long next;

    /** It has received the log up to this index. */
    private long written;

    /** Its disk has the log up to this index. */
    private long flushed;

    /** It has applied the log up to this index. */
    private long applied;

    /** The version of this epoch's configuration that it has saved; -1 if none. */
    private long version;

    /** It has almost caught up: until the next heartbeat, SYNC waits for it, too. */
    boolean isJoining;

    /** It lost its disk: it gets entries, but does not count until it has reached an index. */
    private boolean isRejoining;

    private long mustReach;

    /** The transfer of a snapshot to it; null while it gets the log. */
    Sending sending;

    private Progress(String name, long next, long version) {
      this.name = name;
      this.next = next;
      this.version = version;
    }

    /** It lost its disk, and must have the log up to this index before it counts again. */
    void lostItsDisk(long index) {
      isRejoining = true;
      mustReach = index;
      written = 0;
      flushed = 0;
      applied = 0;
      version = -1;
      isJoining = false;
    }

    /** It says that it is a member. */
    void counts() {
      isRejoining = false;
    }

    boolean isRejoining() {
      return isRejoining;
    }

    /** Whether it may be a member again. */
    boolean hasReachedWhatItMust() {
      return flushed >= mustReach;
    }

    void hasWritten(long index) {
      written = Math.max(written, index);
    }

    void hasFlushed(long index) {
      hasWritten(index);
      flushed = Math.max(flushed, index);
      next = Math.max(next, index + 1);
      if (sending != null && index >= sending.stamp().index()) {
        sending = null;
      }
    }

    void hasApplied(long index) {
      applied = Math.max(applied, Math.min(index, flushed));
    }

    void hasSaved(long saved) {
      version = Math.max(version, saved);
    }

    long flushed() {
      return flushed;
    }

    long version() {
      return version;
    }

    /** The last entry that counts as being at this point; 0 while it does not count. */
    long position(Point point) {
      if (isRejoining) {
        return 0;
      }
      return switch (point) {
        case WRITTEN -> written;
        case FLUSHED -> flushed;
        case APPLIED -> applied;
      };
    }

    State state() {
      return new State(
          name,
          next,
          written,
          flushed,
          applied,
          version,
          isJoining,
          isRejoining,
          mustReach,
          sending == null ? null : sending.state());
    }
  }
}
