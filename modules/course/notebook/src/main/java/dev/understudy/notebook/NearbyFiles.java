package dev.understudy.notebook;

import dev.understudy.launch.internal.EditedText;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files of a project that its notebooks link to, directly or indirectly. Hidden files and files
 * outside the project are never served.
 */
final class NearbyFiles {
  /** The type and the content of a file for the browser. */
  @SuppressWarnings("ArrayRecordComponent") // it is sent once, and never compared
  record Sent(String type, byte[] bytes) {}

  private static final String TEXT = "text/plain; charset=utf-8";
  private static final Map<String, String> TYPES = new TreeMap<>(Map.of(
      "html",
      "text/html; charset=utf-8",
      "png",
      "image/png",
      "svg",
      "image/svg+xml",
      "json",
      TEXT,
      "jsonl",
      TEXT,
      "txt",
      TEXT));

  private final Path root;

  NearbyFiles(Path root) {
    this.root = root.toAbsolutePath().normalize();
  }

  /** The file that a link leads to; empty if there is none that may be served. */
  Optional<Sent> find(String target, Map<String, String> links) throws IOException {
    // Jupyter has the prefix "files" for raw files.
    Optional<Path> file = file(target.replaceFirst("^/(files/)?", ""));
    return file.isPresent() ? Optional.of(sent(file.get(), links)) : Optional.empty();
  }

  /** The path of a file on the server, as in a URI. A file outside the project is at its top. */
  URI addressOf(Path file) {
    URI inProject = root.toUri().relativize(file.toAbsolutePath().normalize().toUri());
    String path = inProject.getRawPath();
    return URI.create(inProject.isAbsolute() ? path.substring(path.lastIndexOf('/')) : "/" + path);
  }

  private Optional<Path> file(String place) {
    try {
      Path file = root.resolve(place).normalize();
      boolean isShown = file.startsWith(root)
          && Stream.of(root.relativize(file).toString().split("[/\\\\]"))
              .noneMatch(name -> name.startsWith("."))
          && (isMadePage(file) || TYPES.containsKey(end(file)))
          && Files.isRegularFile(file);
      return isShown ? Optional.of(file) : Optional.empty();
    } catch (InvalidPathException none) {
      return Optional.empty();
    }
  }

  private static Sent sent(Path file, Map<String, String> links) throws IOException {
    if (isMadePage(file)) {
      String text = EditedText.read(file, NotebookException::new);
      String page = end(file).equals("md")
          ? HtmlPage.ofMarkdown(file, text, links)
          : HtmlPage.ofJava(file, text, links);
      return new Sent(TYPES.get("html"), page.getBytes(StandardCharsets.UTF_8));
    }
    return new Sent(TYPES.get(end(file)), Files.readAllBytes(file));
  }

  private static boolean isMadePage(Path file) {
    return end(file).equals("md") || end(file).equals("java");
  }

  private static String end(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
