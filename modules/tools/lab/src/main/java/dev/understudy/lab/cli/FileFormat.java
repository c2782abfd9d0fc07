package dev.understudy.lab.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a command writes to a file. The file's ending must not promise something else. */
public enum FileFormat {
  HTML("a page in HTML", ".html", ".htm"),
  SVG("a picture in SVG", ".svg"),
  JSON_LINES("JSON lines", ".jsonl", ".json", ".ndjson"),
  LOG("a log for ShiViz", ".log");

  private static final List<String> NEVER_WRITTEN =
      List.of(".png", ".jpg", ".jpeg", ".gif", ".webp", ".pdf", ".csv");

  private final String words;
  private final String endings;

  FileFormat(String words, String... endings) {
    this.words = words;
    this.endings = String.join(" ", endings);
  }

  /** The format that the ending of this file names. */
  public static Optional<FileFormat> of(Path file) {
    return Stream.of(values())
        .filter(format -> endsWith(file, format.endings()))
        .findFirst();
  }

  /** The usual ending, with its dot. */
  public String ending() {
    return endings().get(0);
  }

  /** True for a page or a picture. */
  public boolean isPicture() {
    return this == HTML || this == SVG;
  }

  /**
   * Refuses a file that cannot be written, or whose ending names another format. Lines of text may
   * end in .log, and a picture in .html, since a browser shows it. Call this before a long task.
   *
   * @param file null if nothing is to be written
   */
  public void check(Path file) {
    if (file == null) {
      return;
    }
    FileFormat named = of(file).orElse(this);
    boolean fits =
        named == this || (named == LOG && !isPicture()) || (named == HTML && this == SVG);
    if (!fits || endsWith(file, NEVER_WRITTEN)) {
      throw new WrongInput(
          file + " would contain " + words + ": give a name that ends in " + ending());
    }
    AtomicFile.checkPlace(file);
  }

  private List<String> endings() {
    return List.of(endings.split(" "));
  }

  private static boolean endsWith(Path file, List<String> endings) {
    return endings.stream().anyMatch(file.toString().toLowerCase(Locale.ROOT)::endsWith);
  }
}
