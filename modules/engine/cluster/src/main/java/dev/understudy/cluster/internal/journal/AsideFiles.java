package dev.understudy.cluster.internal.journal;

import dev.understudy.cluster.SetAside;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The files in which a node has set data aside before deleting it. A file gets its final name when
 * it is complete. If a crash comes before the deletion, the node sets the same data aside again and
 * finds the file.
 */
final class AsideFiles {
  private static final String HALF_WRITTEN = ".tmp";
  private static final int PORTION = 256 << 10; // bytes

  private final Disk disk;
  private final List<DiskFile> written = new ArrayList<>(); // volatile: not synced yet

  /** Deletes incomplete files that a crash has left; their data was not deleted. */
  AsideFiles(Disk disk) {
    this.disk = disk;
    disk.list().stream()
        .filter(name -> name.endsWith(HALF_WRITTEN))
        .filter(name -> AsideFormat.isFile(withoutEnding(name)))
        .forEach(disk::delete);
  }

  private static String withoutEnding(String name) {
    return name.substring(0, name.length() - HALF_WRITTEN.length());
  }

  /** Writes a file. If the disk is full it throws, and leaves no file. */
  void write(SetAside aside) {
    SetAside free = aside;
    for (int copy = 2; disk.exists(free.file()); copy++) {
      if (read(free.file()).equals(AsideFormat.text(aside))) {
        return; // it has this name, so it was durable before anything was deleted
      }
      free = AsideFormat.renamed(aside, copy);
    }
    String name = free.file() + HALF_WRITTEN;
    disk.delete(name);
    DiskFile file = disk.open(name);
    written.add(file);
    file.append(Buffer.buffer(AsideFormat.text(free)));
  }

  /** Writes a file of a series in portions, and returns its size. If it throws, it leaves no file. */
  long write(AsideSeries series, long number, Iterator<String> lines) {
    String name = series.file(number);
    disk.delete(name + HALF_WRITTEN);
    DiskFile file = disk.open(name + HALF_WRITTEN);
    try {
      while (lines.hasNext()) {
        Buffer portion = Buffer.buffer(PORTION);
        while (lines.hasNext() && portion.length() < PORTION) {
          portion.appendString(lines.next()).appendByte((byte) '\n');
        }
        file.append(portion);
      }
      series.surplus(disk.list(), name, file.size(), this::sizeOf).forEach(disk::delete);
    } catch (RuntimeException | OutOfMemoryError failed) {
      file.close();
      disk.delete(file.name());
      throw failed;
    }
    written.add(file);
    return file.size();
  }

  private long sizeOf(String name) {
    DiskFile file = disk.open(name);
    try {
      return file.size();
    } finally {
      file.close();
    }
  }

  /** Makes the written files durable, and gives them their final names. */
  Future<Void> flush() {
    Future<Void> synced = Future.succeededFuture();
    for (DiskFile file : written) {
      synced = synced.compose(done -> file.sync()).map(done -> {
        file.close();
        disk.rename(file.name(), withoutEnding(file.name()));
        return null;
      });
    }
    return written.isEmpty()
        ? synced
        : synced.compose(done -> disk.syncDirectory()).onSuccess(done -> written.clear());
  }

  /** The complete files, by name. */
  static List<SetAside> on(Disk disk) {
    return disk.list().stream()
        .filter(AsideFormat::isFile)
        .map(name -> new SetAside(name, read(disk, name).lines().toList()))
        .toList();
  }

  private String read(String name) {
    return read(disk, name);
  }

  private static String read(Disk disk, String name) {
    DiskFile file = disk.open(name);
    try {
      return file.read(0, Math.toIntExact(file.size())).toString();
    } finally {
      file.close();
    }
  }
}
