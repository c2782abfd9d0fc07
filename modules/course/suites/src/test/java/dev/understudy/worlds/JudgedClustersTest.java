package dev.understudy.worlds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class JudgedClustersTest {
  private static final Pattern OWN_CLUSTER = Pattern.compile("Cluster\\.simulated\\([^;]*;");

  @Test
  @DisplayName("A suite that creates a cluster without Trial gives it the fixed offload time")
  void fixedOffloadTime() throws IOException {
    List<String> statements = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        OWN_CLUSTER
            .matcher(Files.readString(file))
            .results()
            .forEach(found -> statements.add(file + ": " + found.group()));
      }
    }
    assertThat(statements).isNotEmpty().allMatch(text -> text.contains("OffloadTime.FIXED"));
  }
}
