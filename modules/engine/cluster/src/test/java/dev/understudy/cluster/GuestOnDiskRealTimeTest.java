package dev.understudy.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
class GuestOnDiskRealTimeTest extends GuestContract {
  @TempDir
  private Path folder;

  @Override
  Cluster newCluster() {
    return Cluster.local(folder);
  }

  @Test
  void theDiskGrowsLinearly() throws Exception {
    checkThatTheDiskGrowsLinearly(() -> {
      try (var files = Files.walk(folder.resolve("athens"))) {
        return files
            .filter(Files::isRegularFile)
            .mapToLong(file -> file.toFile().length())
            .sum();
      }
    });
  }
}
