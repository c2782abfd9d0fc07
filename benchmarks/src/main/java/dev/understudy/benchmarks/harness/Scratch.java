package dev.understudy.benchmarks.harness;

import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A temporary folder on the measured disk. */
public final class Scratch {
  private Path folder;

  public Path make() {
    try {
      folder = Files.createTempDirectory("storage");
      return folder;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  public void remove() {
    TemporaryFiles.delete(folder);
  }
}
