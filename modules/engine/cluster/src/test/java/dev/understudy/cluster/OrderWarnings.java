package dev.understudy.cluster;

import dev.understudy.cluster.internal.diagnostics.Warnings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The warnings of a lost order in this JVM. Only the first run that meets a field warns, and that may
 * be any test. So they are read from the file to which the build sends the whole log.
 */
public final class OrderWarnings {
  private static final Path LOG = Path.of("target", "tests.log");

  private OrderWarnings() {}

  /** Those so far; none if the tests run without the build. */
  public static List<String> logged() throws IOException {
    if (!Files.exists(LOG)) {
      return List.of();
    }
    return new String(Files.readAllBytes(LOG), StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.contains(Warnings.ORDER_LOST))
        .toList();
  }
}
