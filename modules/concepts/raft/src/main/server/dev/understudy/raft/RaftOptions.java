package dev.understudy.raft;

import dev.understudy.cluster.Require;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The settings of a {@link RaftServer}. Each method returns a changed copy. */
public final class RaftOptions {
  private static final int LARGEST_BATCH = 1 << 20;

  private Duration electionTimeout = Duration.ofSeconds(1);
  private Duration heartbeat; // null: a third of the election timeout
  private Duration sessionTimeout = Duration.ofMinutes(1);
  private int batchBytes = 256 << 10;
  private long snapshotBytes = 4 << 20;
  private long snapshotEvery = Long.MAX_VALUE;
  private List<String> founders; // null: all members that the world knows
  private Predicate<String> operator = credential -> false;
  private Consumer<Configuration> listener = members -> {};

  private RaftOptions() {}

  /** The settings of a founder that accepts no operator. */
  public static RaftOptions defaults() {
    return new RaftOptions();
  }

  /** A member waits one to two of these for a leader; 1 s by default. Choose more than any pause. */
  public RaftOptions withElectionTimeout(Duration timeout) {

    return with(copy -> copy.electionTimeout = Require.positive("the election timeout", timeout));
  }

  /** A leader with nothing to send is heard this often; a third of the election timeout by default. */
  public RaftOptions withHeartbeat(Duration interval) {
    checkAtLeast(1, interval.toNanos(), "the heartbeat interval in nanoseconds");
    return with(copy -> copy.heartbeat = interval);
  }

  /** The session of an idle client expires after one to two of these; a minute by default. */
  public RaftOptions withSessionTimeout(Duration timeout) {
    checkAtLeast(1, timeout.toMillis(), "the session timeout in milliseconds");
    return with(copy -> copy.sessionTimeout = timeout);
  }

  /** About the size of a message with entries or a piece of a snapshot; 256 KiB by default. */
  public RaftOptions withBatchBytes(int bytes) {
    checkAtLeast(1, bytes, "the size of a batch");
    if (bytes > LARGEST_BATCH) {
      throw new IllegalArgumentException(
          "a batch has at most " + LARGEST_BATCH + " bytes, not " + bytes);
    }
    return with(copy -> copy.batchBytes = bytes);
  }

  /**
   * Takes a snapshot when the log outgrows this size and the last snapshot; 4 MiB by default. From that
   * size on, an application's snapshots are 2 s apart, unless the log grows eight times as long.
   */
  public RaftOptions withSnapshotBytes(long bytes) {
    checkAtLeast(1, bytes, "the size of the log between snapshots");
    return with(copy -> copy.snapshotBytes = bytes);
  }

  /** Also takes a snapshot after this many entries, however small they are. */
  public RaftOptions withSnapshotEvery(int entries) {
    checkAtLeast(1, entries, "the number of entries between snapshots");
    return with(copy -> copy.snapshotEvery = entries);
  }

  /**
   * Names the first voters, which must all get the same list. A member that is not in it is {@link
   * #joining}. By default they are all members that the world knows. Only a first start reads this.
   */
  public RaftOptions withFounders(List<String> names) {
    checkAtLeast(1, names.size(), "the number of founders");
    return with(copy -> copy.founders = List.copyOf(names));
  }

  /** With an empty disk, the member founds nothing and waits until a {@link RaftAdmin} adds it. */
  public RaftOptions joining() {
    return with(copy -> copy.founders = List.of());
  }

  /** Accepts changes from a {@link RaftAdmin} whose credential passes this test. */
  public RaftOptions withOperator(Predicate<String> acceptsCredential) {
    return with(copy -> copy.operator = Objects.requireNonNull(acceptsCredential));
  }

  /**
   * Reports the configuration in force, committed or not: at the start if there is one, and at each
   * change, before a message leaves for a new member. The listener runs on the member's event loop.
   */
  public RaftOptions withListener(Consumer<Configuration> onChange) {
    return with(copy -> copy.listener = Objects.requireNonNull(onChange));
  }

  Duration electionTimeout() {
    return electionTimeout;
  }

  Duration heartbeat() {
    if (heartbeat != null && heartbeat.compareTo(electionTimeout) >= 0) {
      throw new IllegalArgumentException("the heartbeat interval " + heartbeat
          + " must be shorter than the election timeout " + electionTimeout);
    }
    return heartbeat == null ? electionTimeout.dividedBy(3) : heartbeat;
  }

  Duration sessionTimeout() {
    return sessionTimeout;
  }

  int batchBytes() {
    return batchBytes;
  }

  long snapshotBytes() {
    return snapshotBytes;
  }

  long snapshotEvery() {
    return snapshotEvery;
  }

  Predicate<String> operator() {
    return operator;
  }

  Consumer<Configuration> listener() {
    return listener;
  }

  Optional<List<String>> founders() {
    return Optional.ofNullable(founders);
  }

  private RaftOptions with(Consumer<RaftOptions> change) {
    RaftOptions copy = new RaftOptions();
    copy.electionTimeout = electionTimeout;
    copy.sessionTimeout = sessionTimeout;
    copy.batchBytes = batchBytes;
    copy.snapshotBytes = snapshotBytes;
    copy.snapshotEvery = snapshotEvery;
    copy.founders = founders;
    copy.operator = operator;
    copy.listener = listener;
    copy.heartbeat = heartbeat;
    change.accept(copy);
    return copy;
  }

  private static void checkAtLeast(long least, long value, String what) {
    if (value < least) {
      throw new IllegalArgumentException(what + " must be at least " + least + ", not " + value);
    }
  }
}
