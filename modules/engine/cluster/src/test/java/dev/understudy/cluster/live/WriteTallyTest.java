package dev.understudy.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.live.WriteTally.Entry;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WriteTallyTest {
  private static final Command PUT = new Command.Put("toy", "bear");

  private final WriteTally tally = new WriteTally();
  private final List<Entry> log = new ArrayList<>();
  private long reads;

  @Test
  @DisplayName("A log whose end is replaced by one of the same length is counted again")
  void truncation() {
    log.addAll(List.of(new Entry(1, "alice", 1, PUT), new Entry(1, "alice", 2, PUT)));
    LogShape before = count(0);
    log.set(1, Entry.withoutWrite(2));
    assertThat(count(0).length()).isOne();
    assertThat(before.sharedWith(count(0))).isOne();
  }

  @Test
  @DisplayName(
      "Entries that are compacted after they were counted stay counted, and others cannot be")
  void compaction() {
    write(3);
    count(0);
    write(2);
    assertThat(count(3).length()).isEqualTo(5);
    write(2);
    assertThat(count(6)).isNull();
  }

  @Test
  @DisplayName("A long log is read in parts, and a later count reads only what is new")
  void work() {
    write(60_000);
    assertThat(count(0)).isNull();
    assertThat(count(0).length()).isEqualTo(60_000);
    reads = 0;
    write(1);
    assertThat(count(0).length()).isEqualTo(60_001);
    assertThat(reads).isEqualTo(2);
  }

  @Test
  @DisplayName("The keys are not guessed after a write with a condition, which may have failed")
  void conditions() {
    write(2);
    assertThat(countAll(0).keys()).hasValue(1);
    log.add(new Entry(1, "bob", 1, new Command.CompareAndSet("gift", "fox", "owl")));
    assertThat(countAll(0).keys()).isEmpty();
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      log.add(new Entry(1, "alice", log.size(), PUT));
    }
  }

  private LogShape count(long start) {
    WriteTally.Count count = countAll(start);
    return count == null ? null : count.writes();
  }

  private WriteTally.Count countAll(long start) {
    return tally.count(start, log.size(), index -> {
      assertThat(index).isGreaterThan(start);
      reads++;
      return log.get((int) index - 1);
    });
  }
}
