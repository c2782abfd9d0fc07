package dev.understudy.coach.instructor;

import dev.understudy.launch.internal.EditedText;
import java.util.regex.Pattern;

/** Undoes what editors do to a source file. Line numbers stay the same. */
final class SourceText {
  private static final Pattern PACKAGE =
      Pattern.compile("(?m)(?:^|(?<=\\*/))[ \\t]*package\\s+[\\p{L}\\w.$]+\\s*;");

  private SourceText() {}

  /** The text without a byte order mark, and without the package line that an IDE adds. */
  static String of(byte[] bytes) {
    String text = EditedText.decode(bytes).replace("\uFEFF", "").replaceAll("\r\n?", "\n");
    return PACKAGE.matcher(text).replaceAll(line -> line.group().replaceAll("[^\n]", ""));
  }
}
