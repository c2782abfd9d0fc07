package dev.understudy.benchmarks.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.benchmarks.crdt.Merge;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

class CrdtRunTest {
  @TempDir
  private Path folder;

  private CrdtReport run(List<Merge> merges, String data) {
    return new CrdtRun(Effort.QUICK, merges, folder, data, told -> {}).run();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Without the peer and without a trace it says so, and measures the rest")
  void withoutOthers() throws IOException {
    assertThat(run(List.of(), null).missing())
        .singleElement()
        .asString()
        .startsWith("text: set UNDERSTUDY_DATA");
    Files.createDirectory(folder.resolve("traces"));
    try (OutputStream out = new GZIPOutputStream(
        Files.newOutputStream(folder.resolve("traces/automerge-paper.json.gz")))) {
      out.write("{\"endContent\": \"a\", \"txns\": [{\"patches\": [[0, 0, \"a\"]]}]}"
          .getBytes(StandardCharsets.UTF_8));
    }
    CrdtReport report = run(Merge.all(), folder.toString());
    assertThat(report.missing())
        .containsExactly("diamond-types: its package is missing; --fetch gets it");
    assertThat(report.ratios()).hasSize(4);
    assertThat(report.rows()).hasSize(11).allSatisfy(row -> {
      assertThat(row.figure().least()).isPositive();
      assertThat(report.table().text()).contains(row.what());
    });
    assertThat(new ObjectMapper().readValue(BenchMain.json(report), CrdtReport.class))
        .isEqualTo(report);
  }
}
