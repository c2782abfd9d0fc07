package dev.understudy.blueprint.internal;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Files in memory, for one backup or restore. It holds each byte once. A simulated disk also keeps what
 * a crash would leave, for which a full member has no room.
 */
public final class ScratchDisk implements Disk {
  private static final int PAGE_BYTES = 16 << 10;

  private static final class Content {
    private final List<byte[]> pages = new ArrayList<>();
    private long size;
  }

  private final SortedMap<String, Content> files = new TreeMap<>();

  @Override
  public List<String> list() {
    return List.copyOf(files.keySet());
  }

  @Override
  public DiskFile open(String name) {
    return new ScratchFile(name, files.computeIfAbsent(name, _ -> new Content()));
  }

  @Override
  public boolean exists(String name) {
    return files.containsKey(name);
  }

  @Override
  public void delete(String name) {
    files.remove(name);
  }

  @Override
  public void rename(String from, String to) {
    files.put(to, Objects.requireNonNull(files.remove(from), from));
  }

  @Override
  public Future<Void> syncDirectory() {
    return Future.succeededFuture();
  }

  private record ScratchFile(String name, Content content) implements DiskFile {
    @Override
    public long size() {
      return content.size;
    }

    @Override
    public void read(long offset, ByteBuffer into) {
      Objects.checkFromIndexSize(offset, into.remaining(), content.size);
      long at = offset;
      while (into.hasRemaining()) {
        int length = lengthInPage(at, into);
        into.put(pageAt(at), (int) (at % PAGE_BYTES), length);
        at += length;
      }
    }

    @Override
    public void append(ByteBuffer bytes) {
      while (bytes.hasRemaining()) {
        int length = lengthInPage(content.size, bytes);
        bytes.get(pageAt(content.size), (int) (content.size % PAGE_BYTES), length);
        content.size += length;
      }
    }

    private static int lengthInPage(long at, ByteBuffer bytes) {
      return Math.min(bytes.remaining(), PAGE_BYTES - (int) (at % PAGE_BYTES));
    }

    private byte[] pageAt(long offset) {
      int page = (int) (offset / PAGE_BYTES);
      if (page == content.pages.size()) {
        content.pages.add(new byte[PAGE_BYTES]);
      }
      return content.pages.get(page);
    }

    @Override
    public Future<Void> sync() {
      return Future.succeededFuture();
    }

    @Override
    public void truncate(long size) {
      content.size = Objects.checkIndex(size, content.size + 1);
    }

    @Override
    public void close() {}
  }
}
