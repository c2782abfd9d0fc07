package dev.understudy.notebook;

import dev.understudy.launch.TemporaryFiles;
import dev.understudy.launch.internal.EditedText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import jdk.jshell.tool.JavaShellToolBuilder;

/** The JDK's {@code jshell}, with the class path and the imports of the course. */
public final class CourseShell {
  private static final String STARTUP = """
      import dev.understudy.blueprint.*;
      import dev.understudy.checker.*;
      import dev.understudy.cluster.*;
      import dev.understudy.cluster.ClientMessage.*;
      import dev.understudy.cluster.fault.*;
      import dev.understudy.display.*;
      import dev.understudy.election.BullyNode;
      import dev.understudy.raft.RaftNode;
      import dev.understudy.replication.Mode;
      import dev.understudy.storage.KeyValueStore;
      import io.vertx.core.Future;
      Duration ms(long millis) { return Duration.ofMillis(millis); }
      Path save(Rendered value, String file) throws IOException {
        Path path = Path.of(file).toAbsolutePath();
        if (file.endsWith(".html")) return Files.writeString(path, "<meta charset=utf-8>" + value.html());
        if (file.endsWith(".txt")) return Files.writeString(path, value.text() + "\\n");
        if (file.endsWith(".svg") && value instanceof Picture picture) return Files.writeString(path, picture.svg());
        throw new IllegalArgumentException(file + " must end in .html or .txt, or for a picture in .svg");
      }
      """;

  /**
   * Prints a value at length and from the first column, so that tables line up. The mode cannot
   * copy a predefined one, because those do not exist yet while scripts run.
   */
  private static final String FEEDBACK = """
      /set mode course -command
      /set prompt course "jshell> " "   ...> "
      /set truncation course 60000
      /set format course display "{value}{post}" expression,varvalue-added,modified,replaced,used-primary
      /set format course display "{pre}{name} cannot be used yet: it needs {unresolved}{post}{errors}" defined,notdefined
      /set format course display "{pre}{name} was reset to null{post}" vardecl,varinit-replaced-ok-update
      /set format course display "" overwrote,dropped
      """;

  private CourseShell() {}

  /**
   * Runs the shell on the standard streams until the user leaves it.
   *
   * @param folder where the start-up scripts are written
   * @param files scripts to run first
   * @return its exit code
   */
  public static int run(JavaCommand java, Path folder, List<Path> files) throws Exception {
    Path startup = folder.resolve("startup.jsh");
    TemporaryFiles.replace(startup, CellEngine.defaultImports() + STARTUP);
    List<String> arguments =
        new ArrayList<>(List.of("--class-path", java.classPath(), "--startup", startup.toString()));
    java.flags().forEach(flag -> arguments.add("-R" + flag));
    Path feedback = folder.resolve("feedback.jsh");
    TemporaryFiles.replace(feedback, FEEDBACK);
    arguments.addAll(List.of("--feedback", "course", feedback.toString()));
    for (Path file : files) {
      arguments.add(readableCopy(file, folder).toString());
    }
    return JavaShellToolBuilder.builder()
        .persistence(new HashMap<>()) // leaves the settings of the user's own jshell alone
        .start(arguments.toArray(String[]::new));
  }

  /** JShell reads a script in the system's encoding, and takes a byte order mark for code. */
  private static Path readableCopy(Path script, Path folder) throws IOException {
    CharsetEncoder system = Charset.defaultCharset().newEncoder();
    StringBuilder text = new StringBuilder();
    for (char next : EditedText.read(script, NotebookException::new).toCharArray()) {
      text.append(system.canEncode(next) ? String.valueOf(next) : "\\u%04x".formatted((int) next));
    }
    Path copy = Files.createTempFile(folder, "script", ".jsh");
    copy.toFile().deleteOnExit();
    return Files.writeString(copy, text, system.charset());
  }
}
