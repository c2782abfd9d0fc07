package dev.understudy.backup;

import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Reads files in chunks. So a file is never completely in memory, and between two chunks other work
 * can proceed and the job can be cancelled.
 */
final class Chunks {
  private static final int BYTES = 1 << 20;

  private final Job job;
  private final long bytesTotal;
  private long bytesDone;

  Chunks(Job job, long bytesTotal) {
    this.job = job;
    this.bytesTotal = bytesTotal;
  }

  /** For reading that does not count as the progress of the job. */
  static Chunks silent(Job job) {
    return new Chunks(job.withProgress((_, total) -> {}), 0);
  }

  /**
   * Reads a part of a file. The buffer of a chunk is used again for the next one.
   *
   * @return the SHA-256 of the part; fails if the file is shorter, {@code use} throws, or the job
   *     is cancelled
   */
  Future<String> read(DiskFile file, long offset, long bytes, Consumer<ByteBuffer> use) {
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(BYTES, bytes));
    Sha256 sha256 = new Sha256();
    long end = offset + bytes;
    Iterable<Long> offsets =
        LongStream.iterate(offset, at -> at < end, at -> at + BYTES).boxed()::iterator;
    return Steps.each(offsets, at -> {
          job.checkNotCancelled();
          int length = (int) Math.min(BYTES, end - at);
          file.read(at, chunk.clear().limit(length));
          sha256.add(chunk.flip());
          use.accept(chunk);
          bytesDone += length;
          job.progress().reached(bytesDone, bytesTotal);
          return job.pace().after(length);
        })
        .map(_ -> sha256.hex());
  }

  /**
   * Reads a piece of a link.
   *
   * @return fails with {@link RefusedBackupException} if the piece does not match the manifest. By
   *     then its chunks have been used
   */
  Future<Void> read(BackupTarget target, Link link, Piece piece, Consumer<ByteBuffer> use) {
    String name = FileNames.piece(link.id(), piece.file());
    DiskFile file = open(target, link, piece);
    return read(file, 0, piece.bytes(), use)
        .onComplete(_ -> file.close())
        .compose(sha256 -> sha256.equals(piece.sha256())
            ? Future.succeededFuture()
            : Future.failedFuture(RefusedBackupException.altered(
                link, "the checksum of %s does not match".formatted(name))));
  }

  /** Opens a piece, and refuses one that is missing or has the wrong size. */
  static DiskFile open(BackupTarget target, Link link, Piece piece) {
    String name = FileNames.piece(link.id(), piece.file());
    DiskFile file = target.open(name);
    if (file.size() != piece.bytes()) {
      long size = file.size();
      file.close();
      throw RefusedBackupException.altered(
          link, "%s has %d bytes instead of %d".formatted(name, size, piece.bytes()));
    }
    return file;
  }
}
