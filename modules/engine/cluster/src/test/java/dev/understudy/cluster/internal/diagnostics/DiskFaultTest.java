package dev.understudy.cluster.internal.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.cluster.internal.diagnostics.Failure.Kind;
import dev.understudy.sim.World;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.RealDisk;
import dev.understudy.storage.SyncFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFaultTest {
  private static Kind kindAtFrame(Throwable thrown, String className) {
    thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement(className, "run", "", 1)});
    return Failure.ofInputOutput("athens", thrown).kind();
  }

  @Test
  @DisplayName("The error of a real disk is the disk's fault, and still an UncheckedIOException")
  void realDisk(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("no folder"));
    try (World world = World.fromSeed(1)) {
      Throwable thrown = catchThrowable(() -> new RealDisk(world.vertx(), file));
      assertThat(thrown).isInstanceOf(UncheckedIOException.class);
      assertThat(kindAtFrame(thrown, "shop.Till")).isEqualTo(Kind.DISK_FAILS);
    }
  }

  @Test
  @DisplayName("A full disk and a failed sync are the disk's fault, whichever class reports them")
  void anyDisk() {
    assertThat(kindAtFrame(new DiskFullException("journal", 1, null), "shop.OwnDisk"))
        .isEqualTo(Kind.DISK_FAILS);
    assertThat(kindAtFrame(new SyncFailedException("journal", null), "shop.OwnDisk"))
        .isEqualTo(Kind.DISK_FAILS);
  }

  @Test
  @DisplayName("Any other I/O error is not the disk's fault, whatever its stack trace says")
  void ownFile() {
    Throwable own = new UncheckedIOException(new IOException("no prices"));
    assertThat(kindAtFrame(own, RealDisk.class.getName())).isEqualTo(Kind.STOPS);
  }
}
