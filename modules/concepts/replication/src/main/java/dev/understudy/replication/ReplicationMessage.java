package dev.understudy.replication;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The messages between replicas and the operator. */
public sealed interface ReplicationMessage {
  /** A message that says how far a follower is. It counts only for one of the follower's disks. */
  interface FromFollower {
    /** The leader's epoch. */
    long epoch();

    /** The number of the follower's disk, counted from 1. */
    long disk();
  }

  /**
   * From a leader: append these entries after the given one. Without entries it is a heartbeat.
   *
   * @param epoch the leader's epoch
   * @param previousIndex the index before the first of the entries
   * @param previousEpoch the epoch of the entry there
   * @param entries the entries after it
   * @param committed the commit index
   */
  record Append(
      long epoch, long previousIndex, long previousEpoch, List<Entry> entries, long committed)
      implements ReplicationMessage {
    public Append {
      entries = List.copyOf(entries);
    }

    @Override
    public String toString() {
      String what = entries.isEmpty()
          ? "heartbeat at " + previousIndex
          : entries.size() == 1
              ? String.valueOf(previousIndex + 1)
              : (previousIndex + 1) + ".." + (previousIndex + entries.size());
      return "Append[" + what + ", epoch=" + epoch + ", committed=" + committed + "]";
    }
  }

  /**
   * From a follower: my disk has your log up to this index.
   *
   * @param epoch the leader's epoch
   * @param index the index
   * @param applied the last entry that it has applied
   * @param disk the number of its disk; data on an earlier one is lost
   */
  record Flushed(long epoch, long index, long applied, long disk)
      implements ReplicationMessage, FromFollower {
    /** From a follower that has its first disk. */
    public Flushed(long epoch, long index, long applied) {
      this(epoch, index, applied, 1);
    }

    /** From a follower that does not report what it has applied. */
    public Flushed(long epoch, long index) {
      this(epoch, index, 0);
    }

    @Override
    public String toString() {
      return "Flushed[epoch=" + epoch + ", index=" + index + ", applied=" + applied + on(disk)
          + "]";
    }
  }

  /**
   * From a follower: I have your log up to this index, though possibly not on my disk yet. Sent if
   * the client of one of these entries has requested this durability.
   */
  record Written(long epoch, long index, long disk) implements ReplicationMessage, FromFollower {
    /** From a follower that has its first disk. */
    public Written(long epoch, long index) {
      this(epoch, index, 1);
    }

    @Override
    public String toString() {
      return "Written[epoch=" + epoch + ", index=" + index + on(disk) + "]";
    }
  }

  /** From a follower: your entries leave a gap after mine; send those after this index. */
  record Missing(long epoch, long after) implements ReplicationMessage {}

  /**
   * From a follower: my entries differ from yours in a part that my snapshot covers. Send a
   * snapshot that ends in your epoch, so that it includes everything that we may have in common.
   */
  record Diverged(long epoch) implements ReplicationMessage {}

  /** From a leader: replace your log with this snapshot. Which chunk do you need first? */
  record SnapshotOffer(long epoch, Stamp stamp) implements ReplicationMessage {}

  /** From a follower: my disk has the chunks of this snapshot before this one. */
  record SnapshotWanted(long epoch, Stamp stamp, int chunk) implements ReplicationMessage {}

  /** From a leader: a chunk of the snapshot. */
  record SnapshotChunk(long epoch, Chunk chunk) implements ReplicationMessage {}

  /** From a leader: this is the current configuration. */
  record Configure(Configuration configuration) implements ReplicationMessage {}

  /** From a member: I have saved this configuration. */
  record Configured(long epoch, long version, long disk)
      implements ReplicationMessage, FromFollower {
    /** From a member that has its first disk. */
    public Configured(long epoch, long version) {
      this(epoch, version, 1);
    }

    @Override
    public String toString() {
      return "Configured[epoch=" + epoch + ", version=" + version + on(disk) + "]";
    }
  }

  /** From a member that has heard of a later epoch: you are no longer the leader. */
  record Superseded(long epoch) implements ReplicationMessage {}

  /**
   * From the operator: accept nothing from an epoch before this one, and tell me the end of your
   * log.
   */
  record Survey(long epoch) implements ReplicationMessage {}

  /**
   * The answer.
   *
   * @param promised whether it follows the epoch of this survey from now on; an epoch is promised
   *     once
   * @param epoch the epoch that it follows now
   * @param lastEpoch the epoch of its last entry
   * @param lastIndex the index of its last entry
   * @param configuration the latest that it knows; with SYNC only its members may lead
   * @param disks the disk for which this promise is valid, and the later disks of others that it
   *     knows
   */
  record Standing(
      boolean promised,
      long epoch,
      long lastEpoch,
      long lastIndex,
      Configuration configuration,
      Disks disks)
      implements ReplicationMessage {
    /**
     * The number of a replica's disk, and what it knows about the disks of others. Messages about a
     * lost disk no longer count, even if they are still under way. Durable.
     *
     * <p>Without this, a quorum could combine what a replica said before it lost its disk with what
     * others said after they had told it their position (Michael and others, "Recovering Shared Objects
     * Without Stable Storage", 2017: their crash vectors).
     *
     * @param own the number of its own disk, counted from 1
     * @param joined whether it is a member with that disk
     * @param others the numbers of other replicas' disks by name, except for those that still have
     *     their first one
     */
    public record Disks(long own, boolean joined, SortedMap<String, Long> others) {
      /** A member that has its first disk and knows of none that was lost. */
      public static final Disks FIRST = new Disks(1, true, new TreeMap<>());

      public Disks {
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
      }

      /** Whether messages of this replica from this disk still count. */
      public boolean counts(String name, long disk) {
        return disk >= others.getOrDefault(name, 1L);
      }

      /** Adds the number of another replica's disk. */
      public Disks with(String name, long disk) {
        if (disk <= others.getOrDefault(name, 1L)) {
          return this;
        }
        SortedMap<String, Long> more = new TreeMap<>(others);
        more.put(name, disk);
        return new Disks(own, joined, more);
      }

      /** The same, as a member. */
      public Disks asMember() {
        return new Disks(own, true, others);
      }

      @Override
      public String toString() {
        return "disk=" + own + (joined ? "" : " rejoining")
            + (others.isEmpty() ? "" : " " + others);
      }
    }

    /** From a member that knows of no lost disk. */
    public Standing(
        boolean promised, long epoch, long lastEpoch, long lastIndex, Configuration configuration) {
      this(promised, epoch, lastEpoch, lastIndex, configuration, Disks.FIRST);
    }

    @Override
    public String toString() {
      return "Standing[promised=" + promised + ", epoch=" + epoch + ", lastEpoch=" + lastEpoch
          + ", lastIndex=" + lastIndex + ", configuration=" + configuration
          + (disks.equals(Disks.FIRST) ? "" : ", " + disks) + "]";
    }
  }

  /** From the operator: lead the epoch of this configuration. */
  record Promote(Configuration configuration) implements ReplicationMessage {}

  /** The answer: I lead it. */
  record Promoted(long epoch) implements ReplicationMessage {}

  /**
   * From the operator: if you are the leader, change to this mode.
   *
   * @param order identifies this request of the operator
   * @param mode the mode
   */
  record Switch(long order, Mode mode) implements ReplicationMessage {}

  /** The leader's answer when only the new mode applies. */
  record Switched(long order) implements ReplicationMessage {}

  /** The answer if the mode is not changed. Without a reason, the sender is not the leader. */
  record NotSwitched(long order, String reason) implements ReplicationMessage {}

  /**
   * From a replica that has lost its disk, to all others: this is my new disk; which epoch do you
   * follow?
   */
  record Introduce(long disk) implements ReplicationMessage {}

  /**
   * The answer.
   *
   * @param to the disk that was introduced
   * @param disks the sender's own disk, and those that it knows
   * @param epoch the epoch that it follows
   * @param configuration the latest that it knows
   */
  record Introduced(long to, Standing.Disks disks, long epoch, Configuration configuration)
      implements ReplicationMessage {}

  /**
   * From a replica that rejoins, in place of {@link Flushed}: I have your log up to this index, but
   * must not be counted.
   */
  record CatchingUp(long epoch, long index, long disk)
      implements ReplicationMessage, FromFollower {}

  /**
   * From a leader: you have everything that was acknowledged while you did not count, so you are a
   * member.
   */
  record Admit(long epoch, long disk) implements ReplicationMessage {}

  private static String on(long disk) {
    return disk == 1 ? "" : ", disk=" + disk;
  }
}
