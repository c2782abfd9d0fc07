package dev.understudy.storage;

import dev.understudy.storage.internal.disk.FileRange;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;

/** An open file of a {@link Disk}, which can be read anywhere but written only at its end. */
public interface DiskFile {

  /** The name under which it was opened. */
  String name();

  /** The length in bytes, including data that is not yet durable. */
  long size();

  /**
   * Reads bytes, whether they are durable or not.
   *
   * @throws IllegalArgumentException if the range is not within the file
   */
  default Buffer read(long offset, int length) {
    FileRange.check(name(), size(), offset, length);
    byte[] bytes = new byte[length];
    read(offset, ByteBuffer.wrap(bytes));
    return Buffer.buffer(bytes);
  }

  /**
   * Fills the buffer with bytes from this offset, whether they are durable or not.
   *
   * @throws IllegalArgumentException if the file ends before the buffer is full
   */
  void read(long offset, ByteBuffer into);

  /** Appends bytes, like {@link #append(ByteBuffer)}. */
  default void append(Buffer bytes) {
    append(ByteBuffer.wrap(bytes.getBytes()));
  }

  /**
   * Appends the remaining bytes of the buffer. Readers see them immediately; they are durable only
   * after {@link #sync()}. The buffer can be reused after the call.
   *
   * @throws DiskFullException if there is no room; the file is unchanged
   * @throws SyncFailedException if an earlier sync of this file has failed
   */
  void append(ByteBuffer bytes);

  /**
   * Allows the disk to fill this many bytes after the end with zeros, which later appends overwrite.
   * Their syncs are quicker, because the length in the file system stays. {@link #size} does not count
   * the zeros, but after a crash they are part of the file. 0 removes them, as {@link #truncate} would.
   */
  default void reserve(int bytes) {}

  /**
   * Writes the bytes from this offset on again, unchanged and in place, so that the next {@link
   * #sync()} covers them. After a failed sync, even one of an earlier process, the page cache can
   * show bytes that no sync would write otherwise. By default it does nothing, so a file in front
   * of another one must pass the call on.
   *
   * @throws IllegalArgumentException if the offset is negative or greater than the size
   */
  default void rewrite(long offset) {}

  /**
   * Writes the file to the disk.
   *
   * @return succeeds when everything that was appended or truncated before this call is durable. If
   *     it fails with {@link SyncFailedException}, it is unknown what is durable, and every later
   *     append and sync of this file fails, because a second sync could succeed without having
   *     written what the first one lost
   */
  Future<Void> sync();

  /**
   * Cuts the file to its first {@code size} bytes. This is durable after {@link #sync()}.
   *
   * @throws IllegalArgumentException if the size is negative or greater than the file
   */
  void truncate(long size);

  /** Closes the file without a sync. */
  void close();
}
