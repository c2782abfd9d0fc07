package dev.understudy.recovery;

import dev.understudy.cluster.Cluster;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Disks, dates and data for scenarios. */
public final class Disks {
  private static final Instant DATE = Instant.parse("2026-01-01T00:00:00Z");
  private static final int AT_ONCE = 256;

  private Disks() {}

  /** A disk whose syncs take 1 ms. Use it on an event loop. */
  public static SimulatedDisk simulated(long seed, String of) {
    return new SimulatedDisk(
        new RandomStream(seed, "disk of " + of),
        () -> Vertx.currentContext().owner().timer(1, TimeUnit.MILLISECONDS).mapEmpty());
  }

  /** The clock of a cluster that was started on 1 January 2026. */
  public static Clock clock(Cluster cluster) {
    return clock(cluster, DATE);
  }

  /** The clock of a cluster that was started at this time. */
  static Clock clock(Cluster cluster, Instant begin) {
    return ((InstantSource) () -> begin.plus(cluster.now())).withZone(ZoneOffset.UTC);
  }

  /** Copies all files to an empty disk, durably. */
  static Future<Void> copy(Disk from, Disk to) {
    List<Future<?>> synced = new ArrayList<>();
    for (String name : from.list()) {
      synced.add(copy(name, from, to));
    }
    return Future.all(synced).compose(done -> to.syncDirectory());
  }

  static Future<Void> copy(String name, Disk from, Disk to) {
    DiskFile source = from.open(name);
    DiskFile copy = to.open(name);
    copy.append(source.read(0, (int) source.size()));
    source.close();
    return copy.sync().onComplete(done -> copy.close());
  }

  static Future<Void> wipe(Disk disk) {
    disk.list().forEach(disk::delete);
    return disk.syncDirectory();
  }

  /** Writes this number of bytes to a store, in values of this length. */
  static Future<Void> load(DurableStore store, long bytes, int valueLength) {
    return load(store, 0, bytes / valueLength, "x".repeat(valueLength));
  }

  private static Future<Void> load(DurableStore store, long from, long to, String value) {
    if (from >= to) {
      return Future.succeededFuture();
    }
    long end = Math.min(to, from + AT_ONCE);
    List<Future<?>> written = new ArrayList<>();
    for (long i = from; i < end; i++) {
      written.add(store.execute("loader", i + 1, new Command.Put("data/" + i, value)));
    }
    return Future.all(written).compose(done -> load(store, end, to, value));
  }
}
