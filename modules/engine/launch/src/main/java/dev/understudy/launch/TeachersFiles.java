package dev.understudy.launch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the files of an exam, feedback and marks. It goes by their content, which survives a
 * copy, a new name and a commit. A mode does not.
 */
final class TeachersFiles {
  private static final String LIST_OF_AN_EXAM = "understudy-exam.sha256";
  private static final int INSPECTED = 8192; // bytes at the start of a file

  /** How each such file begins. Files of every release must match. */
  private static final Pattern BEGINNING = Pattern.compile("(?s)[^\\p{Graph}]*+(?:"
      + String.join(
          "|",
          "<.*<title>((Key|Answers): Exam \\d{4}|Feedback for )",
          "<\\?xml.*\\$course\\$/top/Exam \\d{4}", // the questions for Moodle
          "\\[\\s*\\{(?=.*\"parts\"\\s*:)(?=.*\"prompt\"\\s*:)", // a teacher's own questions
          "\\{(?=.*\"output\"\\s*:)(?=.*\"output_format\"\\s*:)", // the results for Gradescope
          "\\{\\s*\"schema\"\\s*:\\s*\"understudy-submissions-", // marks as JSON
          "name[,;][^\\n]*points[,;]mostPoints[,;]files[,;]notes") // marks as a table
      + ")");

  private static final Pattern SEED = Pattern.compile("[^\\p{Graph}]*+-?\\d{1,19}\\s*");

  private TeachersFiles() {}

  /** True for such a file, for any file in the folder of an exam, and for a link to one of them. */
  static boolean contains(Path course, Path file) throws IOException {
    for (Path above = file; above != null && above.startsWith(course); above = above.getParent()) {
      if (Files.exists(above.resolve(LIST_OF_AN_EXAM))) {
        return true;
      }
    }
    for (Path each : filesAt(file)) {
      if (hasSuchContent(each)) {
        return true;
      }
    }
    return false;
  }

  /** A link may lead to a folder, and a zip of the edition would then have all of its files. */
  private static List<Path> filesAt(Path place) throws IOException {
    try (Stream<Path> all =
        Files.isDirectory(place) ? Files.walk(place.toRealPath()) : Stream.of(place)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static boolean hasSuchContent(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      String start = new String(bytes.readNBytes(INSPECTED), StandardCharsets.UTF_8);
      return BEGINNING.matcher(start).lookingAt()
          || (String.valueOf(file.getFileName()).contains("seed")
              && SEED.matcher(start).matches());
    }
  }
}
