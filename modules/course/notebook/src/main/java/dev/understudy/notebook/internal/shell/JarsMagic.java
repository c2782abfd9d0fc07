package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.CellResult.Failure;
import dev.understudy.notebook.internal.source.JavaText;
import dev.understudy.notebook.internal.source.SnippetPlace;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of a cell that begin with {@code %jars}, as IJava has them. Each names files, relative to
 * the notebook's folder. A name may be in double quotes, and have the wildcards {@code *} and {@code ?}.
 *
 * @param java the cell with blanks in place of these lines, so that positions stay
 */
public record JarsMagic(String java, List<Line> lines) {
  private static final Pattern START = Pattern.compile("(?m)^[ \\t]*%jars(?!\\S)");
  private static final Pattern REST = Pattern.compile(".*");
  private static final Pattern NAME = Pattern.compile("\"([^\"]*)\"|(\\S+)");

  /** One such line. */
  public record Line(SnippetPlace place, List<String> names) {}

  /** Finds them outside comments and text blocks. */
  public static JarsMagic in(int cell, String source) {
    StringBuilder java = new StringBuilder(source);
    List<Line> lines = new ArrayList<>();
    while (java.indexOf("%jars") >= 0) {
      // One at a time, because a name such as lib/*.jar looks like the start of a comment.
      Matcher start = START.matcher(JavaText.blanked(java.toString()));
      if (!start.find()) {
        break;
      }
      Matcher rest = REST.matcher(source).region(start.end(), source.length());
      String names = rest.lookingAt() ? rest.group() : "";
      int from = start.end() - "%jars".length();
      int to = start.end() + names.length();
      lines.add(new Line(
          new SnippetPlace(cell, source, from),
          NAME.matcher(names)
              .results()
              .map(name -> name.group(name.group(1) == null ? 2 : 1))
              .toList()));
      java.replace(from, to, " ".repeat(to - from));
    }
    return new JarsMagic(java.toString(), lines);
  }

  /** Adds the jars to the loader, and tells the compilers of each new one. Returns the first error. */
  public Optional<Failure> load(JarLoader loader, Consumer<Path> compilers) {
    for (Line line : lines) {
      if (line.names().isEmpty()) {
        return failure(line, "%jars names no file: write it as in %jars data/chain.jar");
      }
      for (String name : line.names()) {
        try {
          for (Path jar : files(name)) {
            if (loader.add(jar)) {
              compilers.accept(jar);
            }
          }
        } catch (IOException | IllegalArgumentException wrong) {
          return failure(line, "%jars cannot load " + name + ": " + wrong.getMessage());
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Failure> failure(Line line, String what) {
    return Optional.of(new Failure(CompileErrors.NAME, what, line.place().pointAt(0, what)));
  }

  private static List<Path> files(String name) throws IOException {
    int wildcard = name.split("[*?]", 2)[0].length();
    int plain = wildcard == name.length() ? wildcard : name.lastIndexOf('/', wildcard) + 1;
    List<Path> found = List.of(Path.of(name.substring(0, plain)).toAbsolutePath());
    for (String glob : name.substring(plain).split("/", -1)) {
      found = glob.isEmpty() ? found : matches(found, glob);
    }
    List<Path> files = found.stream()
        .filter(Files::isRegularFile)
        .map(Path::normalize)
        .sorted()
        .toList();
    if (files.isEmpty()) {
      throw new IOException(
          "there is no such file. Build the jar, and give its path from the folder "
              + Path.of("").toAbsolutePath());
    }
    return files;
  }

  private static List<Path> matches(List<Path> folders, String glob) throws IOException {
    List<Path> matches = new ArrayList<>();
    for (Path folder : folders.stream().filter(Files::isDirectory).toList()) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, glob)) {
        entries.forEach(matches::add);
      }
    }
    return matches;
  }
}
