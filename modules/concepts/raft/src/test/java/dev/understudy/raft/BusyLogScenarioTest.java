package dev.understudy.raft;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A log that grows by 4 MiB in much less than the two seconds between snapshots. */
class BusyLogScenarioTest {
  private static final String HALF_A_MEBIBYTE = "x".repeat(512 << 10);

  static final class Lengths implements StateMachine<String, Long, Long> {
    private long sum;

    @Override
    public Long apply(String text) {
      return sum += text.length();
    }

    @Override
    public Long snapshot() {
      return sum;
    }

    @Override
    public void restore(Long state) {
      sum = state;
    }
  }

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private RaftServer member;
  private RaftClient<String, Long> alice;
  private long first; // the index of the first snapshot

  @BeforeEach
  void takeFirstSnapshot() {
    cluster.keep(Keep.NOTHING);
    cluster.start(() -> member = new RaftServer(new Lengths()), "athens");
    alice = RaftClient.of(Lengths.class, cluster.client("alice"));
    write(4);
    first = newestSnapshot();
    assertThat(first).isPositive();
  }

  private void write(int mebibytes) {
    for (int i = 0; i < 2 * mebibytes; i++) {
      cluster.await(alice.submit(HALF_A_MEBIBYTE));
    }
  }

  private long newestSnapshot() {
    return member.snapshots.last().index();
  }

  @Test
  @DisplayName("The next snapshot waits, and then comes without a further command")
  void waits() {
    write(5);
    assertThat(newestSnapshot()).isEqualTo(first);
    cluster.runFor(ofSeconds(3));
    assertThat(newestSnapshot()).isEqualTo(member.commitIndex);
  }

  @Test
  @DisplayName("It does not wait if somebody asks for it")
  void demanded() {
    write(5);
    var before = cluster.now();
    assertThat(cluster.await(member.snapshot())).isEqualTo(member.commitIndex);
    assertThat(cluster.now().minus(before)).isLessThan(ofSeconds(1));
  }

  @Test
  @DisplayName("It does not wait if the log has its share of the heap")
  void smallHeap() {
    member.logLimit.simulatedHeapBytes = 16 * (6 << 20);
    write(7);
    assertThat(newestSnapshot()).isGreaterThan(first);
  }

  @Test
  @DisplayName("It does not wait if the log is eight times as long as usual")
  void overdue() {
    write(31);
    assertThat(newestSnapshot()).isEqualTo(first);
    write(2);
    assertThat(newestSnapshot()).isGreaterThan(first);
  }
}
