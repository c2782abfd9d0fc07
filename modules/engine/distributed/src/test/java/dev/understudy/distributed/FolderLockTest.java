package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.launch.Program;
import dev.understudy.storage.HeldFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only another process sees whether a lock still holds, because the JVM keeps its own list. */
class FolderLockTest {
  @TempDir
  private Path data;

  /** Another process, which says whether it could lock a file. */
  public static final class Rival {
    private Rival() {}

    public static void main(String[] arguments) throws IOException {
      System.out.println(HeldFile.take(Path.of(arguments[0])).isPresent() ? "free" : "locked");
    }
  }

  private static void assertLocked(Path folder) throws Exception {
    assertThat(Program.java(Rival.class)
            .with(folder.resolve("starts").toString())
            .output(Duration.ofMinutes(2)))
        .contains("locked");
  }

  private static void assertRefused(Path folder) {
    assertThatThrownBy(() -> MemberFolder.take(folder))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("another process uses");
    assertThatThrownBy(() -> DistributedCluster.salvage(folder))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("is in use");
  }

  private Path withJournal(String name) throws IOException {
    Path folder = data.resolve(name);
    Files.writeString(Files.createDirectories(folder.resolve("journal")).resolve("wal"), "bear");
    return folder;
  }

  @Test
  @DisplayName("A refused start or salvage leaves the folder locked")
  void refused() throws Exception {
    try (MemberFolder running = MemberFolder.take(withJournal("athens"))) {
      assertRefused(running.path());
      assertRefused(data.resolve("athens/../athens/."));
      assertLocked(running.path());
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("The lock also survives attempts through links, and after the folder was moved")
  void otherNames() throws Exception {
    try (MemberFolder running = MemberFolder.take(withJournal("athens"))) {
      Path starts = running.path().resolve("starts");
      assertRefused(Files.createSymbolicLink(data.resolve("link"), running.path()));
      assertRefused(Files.createSymbolicLink(withJournal("soft").resolve("starts"), starts)
          .getParent());
      assertRefused(
          Files.createLink(withJournal("hard").resolve("starts"), starts).getParent());
      assertRefused(Files.move(running.path(), data.resolve("moved")));
      assertLocked(data.resolve("moved"));
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("Another copy of the library in this JVM keeps its lock, until it releases it")
  void otherHolder() throws Exception {
    Path folder = withJournal("athens");
    try (FileChannel other = FileChannel.open(
        folder.resolve("starts"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      assertThat(other.tryLock()).isNotNull();
      assertRefused(folder);
      assertLocked(folder);
    }
    try (MemberFolder next = MemberFolder.take(folder)) {
      assertLocked(next.path());
    }
  }

  @Test
  @DisplayName("A start that was interrupted, which closes its channel, leaves the folder free")
  void interrupted() {
    try (MemberFolder first = MemberFolder.take(data)) {
      Thread.currentThread().interrupt();
      assertThatThrownBy(first::nextStart).hasMessageContaining("cannot write");
      assertThat(Thread.interrupted()).isTrue();
    }
    MemberFolder.take(data).close();
  }
}
