package dev.understudy.cluster.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.RealLoop;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.WriteAheadLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
@Timeout(600)
class WalJournalRealTimeTest {
  private record Word(long number) {}

  private record Sum(long sum) {}

  private record Vote(String candidate) {}

  @AutoClose
  private final RealLoop loop = new RealLoop();

  private WalJournal journal(Path folder) {
    return new WalJournal(
        loop.disk(folder),
        new DurableStore.Options(WriteAheadLog.Options.defaults(), 100),
        new RecordSerializer(),
        WalRules.KEPT,
        loss -> {});
  }

  @Test
  @DisplayName("On a real disk a node finds its snapshot and the rest, and the front is gone")
  void realDisk(@TempDir Path folder) throws Exception {
    WalJournal journal = journal(folder);
    loop.await(journal::open);
    for (long round = 1; round <= 3; round++) {
      long index = 100 * round;
      loop.await(() -> {
        journal.save(new Vote("athens"));
        for (long n = 1; n <= 100; n++) {
          journal.append(new Word(n));
        }
        return journal.flush();
      });
      loop.await(() -> journal.compact(index, List.of(new Sum(50 * index), new Sum(0))));
    }
    loop.await(() -> {
      journal.append(new Word(7));
      return journal.flush();
    });
    Journal.Recovered found = loop.await(journal(folder)::open);
    assertThat(found.state(Vote.class)).contains(new Vote("athens"));
    assertThat(found.start()).isEqualTo(300);
    assertThat(found.snapshot(Sum.class)).containsExactly(new Sum(15_000), new Sum(0));
    assertThat(found.log(Word.class)).containsExactly(new Word(7));
    assertThat(names(folder))
        .contains("snap-000000000000012f.snap")
        .doesNotContain("wal-0000000000000001.log");
  }

  private static List<String> names(Path folder) throws Exception {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  @DisplayName("On a real disk what was set aside is a file that anybody can read")
  void setAside(@TempDir Path folder) throws Exception {
    WalJournal journal = journal(folder);
    loop.await(journal::open);
    loop.await(() -> {
      journal.append(new Word(1));
      journal.append(new Word(2));
      return journal.flush();
    });
    loop.await(() -> {
      journal.setAside(AsideFormat.of("cut-2", List.of(new Word(2)), new RecordSerializer()));
      journal.truncate(1);
      return journal.flush();
    });
    assertThat(folder.resolve("cut-2.jsonl")).hasContent("{\"number\":2}\n");
    assertThat(loop.await(journal::open).log(Word.class)).containsExactly(new Word(1));
  }
}
