package dev.understudy.cluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.storage.SimulatedDisk;
import dev.understudy.storage.SyncDelay;
import io.vertx.core.Future;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AsideSeriesTest {
  private static final AsideSeries SERIES = new AsideSeries("old");

  private static Journal open(boolean isOnDisk) {
    SyncDelay atOnce = Future::succeededFuture;
    Journal journal = isOnDisk
        ? new WalJournal(
            new SimulatedDisk(new Random(1), atOnce), new RecordSerializer(), loss -> {})
        : new MemoryJournal();
    assertThat(journal.open().succeeded()).isTrue();
    return journal;
  }

  private static void write(Journal journal, long number, String line) {
    journal.setAside(SERIES, number, List.of(line).iterator());
    assertThat(journal.flush().succeeded()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("Of many small files the first and the newest stay, and so does another file")
  void many(boolean isOnDisk) {
    Journal journal = open(isOnDisk);
    journal.setAside(new SetAside("old-1.jsonl", List.of("other")));
    for (int number = 1; number <= 100; number++) {
      write(journal, number, "line " + number);
    }
    assertThat(journal.setAside())
        .extracting(file -> file.lines().get(0))
        .hasSize(AsideSeries.MAX_FILES + 1)
        .startsWith("line 1", "line 38")
        .endsWith("line 100", "other");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A large file makes room for itself, and the first one stays")
  void large(boolean isOnDisk) {
    Journal journal = open(isOnDisk);
    String half = "x".repeat((int) AsideSeries.MAX_BYTES / 2);
    write(journal, 1, "first");
    write(journal, 2, half);
    write(journal, 3, "small");
    write(journal, 4, half);
    assertThat(journal.setAside())
        .extracting(SetAside::file)
        .containsExactly(SERIES.file(1), SERIES.file(3), SERIES.file(4));
  }
}
