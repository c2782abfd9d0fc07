package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.trials.PrintedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarsMagicTest {
  @TempDir
  private static Path folder;

  @AutoClose
  private final CellEngine engine = CellEngine.open(new PrintedText());

  private CellResult run(String source) {
    return engine.run(1, source, Duration.ofMinutes(1));
  }

  private String failing(String source) {
    return ((CellResult.Failure) run(source)).message();
  }

  private static String name(String file) {
    return folder.resolve(file).toString().replace('\\', '/');
  }

  /** Builds a jar whose class has a method {@code length} with this result, and a newer source. */
  private static Path jar(String file, String type, int length) throws IOException {
    Path source = Files.writeString(
        folder.resolve(type + ".java"),
        "package own; public class " + type + " { public static int length() { return " + length
            + "; } }");
    Files.createDirectories(folder.resolve(file).getParent());
    tool("javac", "-proc:none", "-d", name(type), source.toString());
    Path copy = Files.copy(source, folder.resolve(type + "/own/" + type + ".java"));
    Instant later = Files.getLastModifiedTime(source).toInstant().plus(Duration.ofHours(1));
    Files.setLastModifiedTime(copy, FileTime.from(later));
    tool("jar", "cf", name(file), "-C", name(type), ".");
    return folder.resolve(file);
  }

  private static void tool(String name, String... arguments) {
    assertThat(ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments))
        .isZero();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Lines with %jars load their jars for this cell and later ones, until a jar changes")
  void loads() throws IOException {
    Path chain = jar("lib/chain.jar", "Chain", 3);
    jar("my lib/pair.jar", "Pair", 2);
    String magic = "%jars " + name("lib") + "/*.jar\n  %jars \"" + name("my lib/pair.jar") + "\"\n";

    assertThat(run(magic + "import own.*;\n/* both */ Chain.length() + Pair.length()"))
        .isEqualTo(new CellResult.Value(Map.of("text/plain", "5")));
    assertThat(run(magic + "class Longer extends Chain {}")).isEqualTo(new CellResult.Nothing());
    assertThat(engine.complete("Chain.len", 9).toString()).contains("length");
    assertThat(engine.readiness(magic)).isEqualTo(Readiness.COMPLETE);

    Files.setLastModifiedTime(chain, FileTime.fromMillis(0));
    assertThat(failing(magic)).contains("has changed", "restart the kernel");
  }

  @Test
  @DisplayName("A line that loads nothing fails its cell, and one in a text block is text")
  void refuses() throws IOException {
    Files.writeString(folder.resolve("damaged.jar"), "no zip");

    assertThat(failing("%jars no/such/*.jar\n1")).contains("no/such/*.jar", "no such file");
    assertThat(failing("%jars " + name("damaged.jar"))).contains("cannot load", "damaged.jar");
    assertThat(failing("%jars")).contains("names no file");
    assertThat(run("\"\"\"\n%jars x\"\"\""))
        .isEqualTo(new CellResult.Value(Map.of("text/plain", "%jars x")));
  }
}
