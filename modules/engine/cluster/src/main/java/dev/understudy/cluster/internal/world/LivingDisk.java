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
 * A real disk as seen by one incarnation of a node. After a crash it changes nothing, and
 * operations under way complete nothing, as if the process had been killed. The next incarnation
 * has the files to itself and finds what was written, flushed or not.
 */
final class LivingDisk implements Disk {
  private static final int UNPACED = 4 << 20; // bytes of a snapshot

  private final Disk disk;
  private final Supplier<Future<Void>> pause;
  private final List<DiskFile> opened = new ArrayList<>();
  private boolean isDead; // guarded by this, like every access to the disk

  LivingDisk(Disk disk) {
    this(disk, Future::succeededFuture);
  }

  /** Pauses after each block of a large snapshot, which leaves the loop and the disk to the log. */
  LivingDisk(Disk disk, Supplier<Future<Void>> pause) {
    this.disk = disk;
    this.pause = pause;
  }

  /** Ends the access of this incarnation, because the node has crashed. */
  synchronized void die() {
    isDead = true;
    opened.forEach(DiskFile::close);
    opened.clear();
  }

  @Override
  public List<String> list() {
    return disk.list();
  }

  @Override
  public synchronized DiskFile open(String name) {
    if (isDead && !disk.exists(name)) {
      throw new IllegalArgumentException(
          "there is no file " + name + ", and a crashed node cannot create it");
    }
    DiskFile file = disk.open(name);
    opened.add(file);
    return new LivingFile(file);
  }

  @Override
  public boolean exists(String name) {
    return disk.exists(name);
  }

  @Override
  public synchronized void delete(String name) {
    if (!isDead) {
      disk.delete(name);
    }
  }

  @Override
  public synchronized void rename(String from, String to) {
    if (!isDead) {
      disk.rename(from, to);
    }
  }

  @Override
  public synchronized Future<Void> syncDirectory() {
    return isDead ? never() : unlessDead(disk.syncDirectory());
  }

  private synchronized boolean isDead() {
    return isDead;
  }

  private Future<Void> unlessDead(Future<Void> sync) {
    Promise<Void> heard = Promise.promise();
    sync.onComplete(done -> {
      if (!isDead()) {
        heard.handle(done);
      }
    });
    return heard.future();
  }

  private static Future<Void> never() {
    return Promise.<Void>promise().future();
  }

  /** A file of it. */
  private final class LivingFile extends ForwardingFile {
    LivingFile(DiskFile file) {
      super(file);
    }

    @Override
    public void read(long offset, ByteBuffer into) {
      synchronized (LivingDisk.this) {
        if (opened.contains(file)) {
          file.read(offset, into);
        }
      }
    }

    @Override
    public void append(ByteBuffer bytes) {
      synchronized (LivingDisk.this) {
        if (!isDead) {
          file.append(bytes);
        }
      }
    }

    @Override
    public void reserve(int bytes) {
      synchronized (LivingDisk.this) {
        if (!isDead) {
          file.reserve(bytes);
        }
      }
    }

    @Override
    public Future<Void> sync() {
      synchronized (LivingDisk.this) {
        if (isDead) {
          return never();
        }
        boolean isPaced = file.size() > UNPACED && name().endsWith(".snap.tmp");
        return unlessDead(isPaced ? file.sync().compose(synced -> pause.get()) : file.sync());
      }
    }

    @Override
    public void truncate(long size) {
      synchronized (LivingDisk.this) {
        if (!isDead) {
          file.truncate(size);
        }
      }
    }

    @Override
    public void rewrite(long offset) {
      synchronized (LivingDisk.this) {
        if (!isDead) {
          file.rewrite(offset);
        }
      }
    }

    @Override
    public void close() {
      synchronized (LivingDisk.this) {
        if (opened.remove(file)) {
          file.close();
        }
      }
    }
  }
}
