package dev.understudy.benchmarks.harness;

import dev.understudy.storage.Command;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Writes keys and values to a file, which is synced outside the event loop. Writes during a sync
 * share the next one. Texts are UTF-8, without headers or checksums. Like our journal, it keeps
 * zeros ahead of small writes, so that their syncs need not change the size of the file.
 */
final class BareFile implements Keeping {
  private static final int SMALL = 16 << 10;
  private static final int RESERVE = 256 << 10;
  private static final int PAGE = 4 << 10;

  private final Vertx vertx;
  private final Runnable onKept;
  private final FileChannel file;
  private ByteBuffer bytes = ByteBuffer.allocateDirect(0);
  private long zerosEnd;
  private long written;
  private long durable;
  private boolean isSyncing;

  /**
   * Creates an empty file. {@code onKept} is called on the event loop of the writer when more
   * writes are durable.
   */
  BareFile(Vertx vertx, Path path, Runnable onKept) {
    this.vertx = vertx;
    this.onKept = onKept;
    try {
      file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void keep(List<Command.Put> batch) {
    int most = 3 * batch.stream().mapToInt(Command::length).sum(); // bytes for each character
    bytes = most > bytes.capacity() ? ByteBuffer.allocateDirect(most) : bytes.clear();
    for (Command.Put put : batch) {
      bytes.put(put.key().getBytes(StandardCharsets.UTF_8));
      bytes.put(put.value().getBytes(StandardCharsets.UTF_8));
    }
    bytes.flip();
    try {
      while (bytes.hasRemaining()) {
        file.write(bytes);
      }
      if (bytes.limit() < SMALL) {
        reserve(file.position());
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    written += batch.size();
    if (!isSyncing) {
      sync();
    }
  }

  private void reserve(long end) throws IOException {
    if (zerosEnd <= end) {
      for (zerosEnd = end; zerosEnd < end + RESERVE; ) {
        zerosEnd += file.write(ByteBuffer.allocate(PAGE), zerosEnd);
      }
    }
  }

  private void sync() {
    isSyncing = true;
    long upTo = written;
    vertx.executeBlocking(this::force, false).onSuccess(done -> {
      isSyncing = false;
      durable = upTo;
      onKept.run();
      if (written > durable) {
        sync();
      }
    });
  }

  private Void force() throws IOException {
    file.force(false);
    return null;
  }

  @Override
  public long kept() {
    return durable;
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
