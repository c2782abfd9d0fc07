package dev.understudy.notebook;

import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How to start another JVM, in any folder.
 *
 * @param java the program {@code java} of a JDK
 * @param classPath the class path, with the separator of this system
 * @param flags the options for the JVM
 */
public record JavaCommand(Path java, String classPath, List<String> flags) {
  /** Options for a quick start rather than a high speed later. */
  public static final List<String> QUICK_START =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto");

  /** Copies the list. */
  public JavaCommand {
    flags = List.copyOf(flags);
  }

  /** The Java and the class path of this process, with options for a quick start. */
  public static JavaCommand ofThisJvm() {
    return new JavaCommand(
        Program.javaExecutable(), System.getProperty("java.class.path"), Program.javaFlags());
  }

  /**
   * Writes the class path to a file of arguments, because it may be too long for a command line on
   * Windows.
   */
  public void writeArguments(Path file) throws IOException {
    String separator = System.getProperty("path.separator");
    String absolute = Arrays.stream(classPath.split(Pattern.quote(separator)))
        .map(entry -> Path.of(entry).toAbsolutePath().toString())
        .collect(Collectors.joining(separator));
    Files.writeString(
        file,
        "-cp\n\"" + absolute.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n",
        Charset.forName(System.getProperty("sun.jnu.encoding"))); // as the launcher reads it
  }

  /** The command line that starts a main class with this file of arguments. */
  public List<String> line(Path arguments, String mainClass) {
    List<String> line = new ArrayList<>(List.of(java.toAbsolutePath().toString()));
    line.addAll(flags);
    line.add("@" + arguments.toAbsolutePath());
    line.add(mainClass);
    return line;
  }
}
