package dev.understudy.lab;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files that releases have stored. A test opens only copies of them. */
final class ReleasedSamples {
  private static final Path FOLDER = Path.of("src/test/resources/released");

  private ReleasedSamples() {}

  /** Copies all that is in a folder of samples, over files of the same name. */
  static void copy(String samples, Path into) throws IOException {
    Path source = FOLDER.resolve(samples);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = into.resolve(source.relativize(file));
        Files.createDirectories(target.getParent());
        Files.copy(file, target, REPLACE_EXISTING);
      }
    }
  }
}
