package dev.understudy.cluster.internal.world;

import dev.understudy.storage.RealDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;

/** The folder that a local node uses as its disk, and the incarnation that has access to it. */
final class LocalDisk {
  private static final int PAUSE_MILLIS = 5; // for each 256 KiB, so at most 50 MB a second

  private final Vertx vertx;
  private final Path folder;
  private RevocableDisk current;

  /** A disk in an empty folder. */
  LocalDisk(Vertx vertx, Path folder) {
    this.vertx = vertx;
    this.folder = folder;
  }

  /** Opens the disk for the next incarnation. */
  synchronized RevocableDisk open() {
    current = new RevocableDisk(
        new RealDisk(vertx, folder),
        () -> Future.future(over -> vertx.setTimer(PAUSE_MILLIS, id -> over.complete())));
    return current;
  }

  /** Closes the files, because the node has crashed or its cluster is closed. */
  synchronized void crash() {
    if (current != null) { // otherwise its node was refused before it opened the disk
      current.revoke();
    }
  }
}
