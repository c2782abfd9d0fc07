package dev.understudy.cluster.internal.world;

import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.internal.ForwardingFile;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The access of one incarnation of a node to a real disk. A crash revokes it: it then changes no file,
 * and no sync in flight completes, as if the process had been killed. The next incarnation
 * has the files to itself and finds what was written, flushed or not.
 */
final class RevocableDisk implements Disk {
  private static final int MAX_UNPACED_BYTES = 4 << 20; // of a snapshot

  private final Disk disk;
  private final Supplier<Future<Void>> pause;
  private final List<DiskFile> opened = new ArrayList<>();
  private boolean isRevoked; // guarded by this, like every access to the disk

  RevocableDisk(Disk disk) {
    this(disk, Future::succeededFuture);
  }

  /** Pauses after each block of a large snapshot, which leaves the loop and the disk to the log. */
  RevocableDisk(Disk disk, Supplier<Future<Void>> pause) {
    this.disk = disk;
    this.pause = pause;
  }

  /** Ends the access of this incarnation, because the node has crashed. */
  synchronized void revoke() {
    isRevoked = true;
    opened.forEach(DiskFile::close);
    opened.clear();
  }

  @Override
  public List<String> list() {
    return disk.list();
  }

  @Override
  public synchronized DiskFile open(String name) {
    if (isRevoked && !disk.exists(name)) {
      throw new IllegalArgumentException(
          "there is no file " + name + ", and a crashed node cannot create it");
    }
    DiskFile file = disk.open(name);
    opened.add(file);
    return new RevocableFile(file);
  }

  @Override
  public boolean exists(String name) {
    return disk.exists(name);
  }

  @Override
  public synchronized void delete(String name) {
    if (!isRevoked) {
      disk.delete(name);
    }
  }

  @Override
  public synchronized void rename(String from, String to) {
    if (!isRevoked) {
      disk.rename(from, to);
    }
  }

  @Override
  public synchronized Future<Void> syncDirectory() {
    return isRevoked ? never() : unlessRevoked(disk.syncDirectory());
  }

  private synchronized boolean isRevoked() {
    return isRevoked;
  }

  private Future<Void> unlessRevoked(Future<Void> sync) {
    Promise<Void> heard = Promise.promise();
    sync.onComplete(done -> {
      if (!isRevoked()) {
        heard.handle(done);
      }
    });
    return heard.future();
  }

  private static Future<Void> never() {
    return Promise.<Void>promise().future();
  }

  /** A file that was opened through this disk. */
  private final class RevocableFile extends ForwardingFile {
    RevocableFile(DiskFile file) {
      super(file);
    }

    @Override
    public void read(long offset, ByteBuffer into) {
      synchronized (RevocableDisk.this) {
        if (opened.contains(file)) {
          file.read(offset, into);
        }
      }
    }

    @Override
    public void append(ByteBuffer bytes) {
      synchronized (RevocableDisk.this) {
        if (!isRevoked) {
          file.append(bytes);
        }
      }
    }

    @Override
    public void reserve(int bytes) {
      synchronized (RevocableDisk.this) {
        if (!isRevoked) {
          file.reserve(bytes);
        }
      }
    }

    @Override
    public Future<Void> sync() {
      synchronized (RevocableDisk.this) {
        if (isRevoked) {
          return never();
        }
        boolean isPaced = file.size() > MAX_UNPACED_BYTES && name().endsWith(".snap.tmp");
        return unlessRevoked(isPaced ? file.sync().compose(synced -> pause.get()) : file.sync());
      }
    }

    @Override
    public void truncate(long size) {
      synchronized (RevocableDisk.this) {
        if (!isRevoked) {
          file.truncate(size);
        }
      }
    }

    @Override
    public void rewrite(long offset) {
      synchronized (RevocableDisk.this) {
        if (!isRevoked) {
          file.rewrite(offset);
        }
      }
    }

    @Override
    public void close() {
      synchronized (RevocableDisk.this) {
        if (opened.remove(file)) {
          file.close();
        }
      }
    }
  }
}
