package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The zeros ahead of a journal on a real disk. A copy of its open files is what a kill leaves. */
@Tag("real-time")
class ReserveRealTimeTest {
  private static final DurableStore.Options OPTIONS =
      new DurableStore.Options(new WriteAheadLog.Options(200, 1000), 1000);

  private final Vertx vertx = Vertx.vertx();
  private final List<Buffer> records = new ArrayList<>();
  private Path folder;
  private Path killed;
  private SnapshotJournal journal;

  @BeforeEach
  void writeSeveralSegments(@TempDir Path live, @TempDir Path copy) throws IOException {
    folder = live;
    killed = copy;
    journal = open(folder).journal();
    for (int i = 0; i < 12; i++) {
      records.add(Buffer.buffer("record " + i));
      write(journal, records.get(i));
    }
    for (Extent extent : journal.extents()) {
      Files.copy(folder.resolve(extent.file()), killed.resolve(extent.file()));
    }
  }

  @AfterEach
  void stop() {
    journal.close();
    vertx.close().await();
  }

  private SnapshotJournal.Opened open(Path at) {
    return open(at, OPTIONS);
  }

  private SnapshotJournal.Opened open(Path at, DurableStore.Options options) {
    return OnContext.await(vertx, () -> SnapshotJournal.open(new RealDisk(vertx, at), options));
  }

  private void write(SnapshotJournal to, Buffer... added) {
    OnContext.await(vertx, () -> {
      List.of(added).forEach(record -> to.append(List.of(record)));
      return to.flush();
    });
  }

  private Extent last() {
    return journal.extents().get(journal.extents().size() - 1);
  }

  private RecoveryReport inspect() {
    return SnapshotJournal.read(
        new RealDisk(vertx, killed), OPTIONS, record -> {}, damage -> {}, null);
  }

  @Test
  @DisplayName("After a kill the zeros are no damage, and all records of all segments are there")
  void afterKill() throws IOException {
    assertThat(journal.extents()).hasSizeGreaterThan(2);
    assertThat(Files.size(killed.resolve(last().file()))).isGreaterThan(last().bytes());
    assertThat(inspect().isClean()).isTrue();
    SnapshotJournal.Opened again = open(killed);
    again.journal().close();
    assertThat(again.records()).isEqualTo(records);
  }

  @Test
  @DisplayName("A record that is half written into the zeros is a torn tail")
  void torn() throws IOException {
    byte[] bytes = Files.readAllBytes(killed.resolve(last().file()));
    bytes[(int) last().bytes() + 50] = 1;
    Files.write(killed.resolve(last().file()), bytes);
    assertThat(inspect().isClean()).isFalse();
  }

  @Test
  @DisplayName("Durable records that have turned into zeros do not pass for the reserve")
  void blanked() throws IOException {
    Path first = killed.resolve(journal.extents().get(0).file());
    byte[] bytes = Files.readAllBytes(first);
    Arrays.fill(bytes, (byte) 0);
    Files.write(first, bytes);
    assertThatThrownBy(this::inspect).isInstanceOf(CorruptJournalException.class);
  }

  @Test
  @DisplayName("A small write between large ones gets no zeros, which would double what is written")
  void betweenLargeWrites(@TempDir Path other) throws IOException {
    SnapshotJournal busy = open(other, DurableStore.Options.defaults()).journal();
    write(busy, Buffer.buffer(new byte[20_000]), Buffer.buffer("small"));
    Extent only = busy.extents().get(0);
    long size = Files.size(other.resolve(only.file()));
    busy.close();
    assertThat(size).isEqualTo(only.bytes());
  }

  @Test
  @DisplayName("A journal that is closed has no zeros")
  void closed() throws IOException {
    journal.close();
    assertThat(Files.size(folder.resolve(last().file()))).isEqualTo(last().bytes());
  }
}
