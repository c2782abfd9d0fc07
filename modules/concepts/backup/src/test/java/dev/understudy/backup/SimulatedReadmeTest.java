package dev.understudy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.World;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The module {@code lab} runs the same program on real folders. */
@Tag("thorough")
class SimulatedReadmeTest {
  @TempDir
  private Path folder;

  @Test
  @DisplayName(
      "The README's program prints the same in a world, which runs while the program waits")
  void program() throws Exception {
    Matcher blocks = Pattern.compile("(?s)```java\\R(.*?)```\\s+```\\R(.*?)```")
        .matcher(Files.readString(Path.of("README.md")));
    assertThat(blocks.find()).isTrue();
    String program = blocks
        .group(1)
        .replace("Vertx.vertx()", "world.vertx()")
        .replace("Files.createTempDirectory", "Path.of")
        .replace("vertx.close().await();", "")
        .replaceAll("(\\w+\\.\\w+\\([^+\\n]*\\))\\.await\\(\\)", "world.await($1)")
        .replace("IO.println", "printed.add");
    Path source = Files.writeString(folder.resolve("Program.java"), program + """
        dev.understudy.sim.World world;
        List<String> printed;
        void run(dev.understudy.sim.World given, List<String> lines) throws IOException {
          world = given;
          printed = lines;
          SimulatedFolders.of(world);
          main();
        }
        """);
    String[] options = {"-proc:none", "-cp", System.getProperty("java.class.path"), "" + source};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options))
        .isZero();

    List<String> printed = new ArrayList<>();
    URL[] classes = {folder.toUri().toURL()};
    try (var loader = new URLClassLoader(classes, getClass().getClassLoader());
        World world = World.fromSeed(42)) {
      Class<?> type = loader.loadClass("Program");
      Constructor<?> constructor = type.getDeclaredConstructor();
      var run = type.getDeclaredMethod("run", World.class, List.class);
      constructor.setAccessible(true);
      run.setAccessible(true);
      run.invoke(constructor.newInstance(), world, printed);
    }
    assertThat(printed).isEqualTo(blocks.group(2).lines().toList());
    assertThat(Path.of("shop")).doesNotExist();
  }
}
