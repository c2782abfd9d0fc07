package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

@Tag("thorough")
@EnabledIfEnvironmentVariable(named = "UNDERSTUDY_DATA", matches = ".+")
class NbformatSchemaTest {
  @TempDir
  private Path folder;

  @Test
  @DisplayName(
      "What the runner writes is what Jupyter's own schema allows, also for cells that fail")
  void valid() throws Exception {
    Path file = Path.of(System.getenv("UNDERSTUDY_DATA"), "nbformat/nbformat.v4.5.schema.json");
    assertThat(file).as("in the folder UNDERSTUDY_DATA").isRegularFile();
    Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_4)
        .getSchema(Files.readString(file));
    NotebookRunner runner = new NotebookRunner(RunMode.RUN, Duration.ofMinutes(10));
    for (String name : new String[] {"healthy.ipynb", "throws.ipynb", "does-not-compile.ipynb"}) {
      NotebookOutcome outcome = runner.run(Notebooks.copy(name, folder));
      String written = outcome.executed().orElseThrow().toJson();
      assertThat(schema.validate(new ObjectMapper().readTree(written))).as(name).isEmpty();
      String broken = written.replace("\"execution_count\": 1,", "\"execution_count\": \"one\",");
      assertThat(schema.validate(new ObjectMapper().readTree(broken)))
          .as("the judge judges")
          .isNotEmpty();
    }
  }
}
