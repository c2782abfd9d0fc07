package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The contract of every disk, so that a node cannot tell them apart. */
abstract class DiskContract {

  /** The disk, which is empty at the beginning and the same during a test. */
  abstract Disk disk();

  /** Makes a call as a node would. Journals and stores must not be called next to their callbacks. */
  <T> T asNode(Supplier<Future<T>> call) throws Exception {
    return await(call.get());
  }

  static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(10, TimeUnit.MINUTES);
  }

  @Test
  @DisplayName("Appended data can be read immediately, through every handle")
  void appendedIsVisible() {
    DiskFile file = disk().open("paw.log");
    file.append(Buffer.buffer("left "));
    file.append(Buffer.buffer("paw"));
    assertThat(file.size()).isEqualTo(8);
    assertThat(file.read(5, 3)).hasToString("paw");
    assertThat(disk().open("paw.log").read(0, 8)).hasToString("left paw");
  }

  @Test
  @DisplayName("Reading bytes beyond the end is an error, not an empty result")
  void readBeyondTheEnd() {
    DiskFile file = disk().open("paw.log");
    file.append(Buffer.buffer("paw"));
    assertThatThrownBy(() -> file.read(2, 2))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("paw.log has 3 bytes");
    assertThatThrownBy(() -> file.truncate(4)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  @DisplayName("Writing bytes again changes neither them nor the place of the next append")
  void rewrite() throws Exception {
    Buffer text = Buffer.buffer("left paw, ".repeat(60_000));
    DiskFile file = disk().open("paw.log");
    file.append(text);
    file.rewrite(3);
    file.rewrite(text.length());
    assertThatThrownBy(() -> file.rewrite(text.length() + 1L))
        .isInstanceOf(IllegalArgumentException.class);
    file.append(Buffer.buffer("ear"));
    await(file.sync());
    DiskFile again = disk().open("paw.log");
    assertThat(again.read(0, (int) again.size())).isEqualTo(text.appendString("ear"));
  }

  @Test
  @DisplayName("After a truncation the next append continues at the cut")
  void truncate() throws Exception {
    DiskFile file = disk().open("paw.log");
    file.append(Buffer.buffer("left paw"));
    file.truncate(5);
    file.append(Buffer.buffer("ear"));
    await(file.sync());
    assertThat(file.read(0, 8)).hasToString("left ear");
  }

  @Test
  @DisplayName("Files are listed by name without deleted ones, and deleting twice is harmless")
  void listAndDelete() throws Exception {
    disk().open("b");
    disk().open("a");
    disk().open("c");
    disk().delete("b");
    disk().delete("b");
    await(disk().syncDirectory());
    assertThat(disk().list()).containsExactly("a", "c");
    assertThat(disk().exists("a")).isTrue();
    assertThat(disk().exists("b")).isFalse();
  }

  @Test
  @DisplayName("A rename replaces an existing file with that name")
  void rename() {
    disk().open("new").append(Buffer.buffer("new"));
    disk().open("old").append(Buffer.buffer("old!"));
    disk().rename("new", "old");
    assertThat(disk().list()).containsExactly("old");
    DiskFile file = disk().open("old");
    assertThat(file.read(0, (int) file.size())).hasToString("new");
    assertThatThrownBy(() -> disk().rename("absent", "old"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("absent");
  }

  @Test
  @DisplayName("File names cannot lead out of the folder")
  void names() {
    for (String name : new String[] {"", ".", "..", "../x", "a/b", "a\\b", "ä", "a b", "a\0"}) {
      assertThatThrownBy(() -> disk().open(name))
          .as("name <%s>", name)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("letters, digits");
      assertThatThrownBy(() -> disk().rename("a", name))
          .isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> disk().delete(name)).isInstanceOf(IllegalArgumentException.class);
      assertThatThrownBy(() -> disk().exists(name)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  @DisplayName("A journal on this disk is recovered completely")
  void journal() throws Exception {
    WriteAheadLog.Options small = new WriteAheadLog.Options(100, 50);
    WriteAheadLog log = asNode(() -> WriteAheadLog.open(disk(), small)).log();
    asNode(() -> {
      for (int i = 1; i <= 10; i++) {
        assertThat(log.append(Buffer.buffer("record " + i))).isEqualTo(i);
      }
      return log.flush();
    });
    assertThat(log.durableLsn()).isEqualTo(10);
    log.close();

    Recovered again = asNode(() -> WriteAheadLog.open(disk(), small));
    assertThat(again.records()).hasSize(10).last().hasToString("record 10");
    asNode(() -> {
      assertThat(again.log().append(Buffer.buffer("record 11"))).isEqualTo(11);
      return again.log().flush();
    });
    again.log().close();
    assertThat(disk().list()).hasSizeGreaterThan(2).allMatch(name -> name.startsWith("wal-000"));
  }

  @Test
  @DisplayName("A store on this disk is recovered from its snapshot and the journal after it")
  void store() throws Exception {
    DurableStore.Options small =
        new DurableStore.Options(new WriteAheadLog.Options(200, 1000), 100);
    Clock clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);
    String system = "0123456789abcdef0123456789abcdef";
    DurableStore store = asNode(() -> DurableStore.open(disk(), small, clock, system));
    for (int i = 1; i <= 40; i++) {
      int sequence = i;
      Command append = new Command.Append("key " + i % 5, "." + i);
      asNode(() -> store.execute("alice", sequence, append));
      if (i % 10 == 0 && i < 40) {
        asNode(store::snapshot);
      }
    }
    store.close();
    assertThat(disk().exists("wal-0000000000000001.log")).isFalse();

    DurableStore again = asNode(() -> DurableStore.open(disk(), small, clock, "f".repeat(32)));
    assertThat(again.report().snapshotLsn()).isEqualTo(30);
    assertThat(again.report().isClean()).isTrue();
    assertThat(again.lastLsn()).isEqualTo(40);
    assertThat(again.stateHash()).isEqualTo(store.stateHash());
    assertThat(again.system()).isEqualTo(system);
    again.close();
  }
}
