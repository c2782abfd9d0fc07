package dev.understudy.coach.instructor;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Undoes what editors do to a source file. Line numbers stay the same. */
final class SourceText {
  private static final Pattern PACKAGE =
      Pattern.compile("(?m)(?:^|(?<=\\*/))[ \\t]*package\\s+[\\p{L}\\w.$]+\\s*;");

  private SourceText() {}

  /** The text without a byte order mark, and without the package line that an IDE adds. */
  static String of(byte[] bytes) {
    String text = decode(bytes).replace("\uFEFF", "").replaceAll("\r\n?", "\n");
    return PACKAGE.matcher(text).replaceAll(line -> line.group().replaceAll("[^\n]", ""));
  }

  private static String decode(byte[] bytes) {
    if (bytes.length > 1 && (bytes[0] == (byte) 0xFF || bytes[1] == 0)) {
      return new String(bytes, StandardCharsets.UTF_16LE);
    }
    if (bytes.length > 1 && (bytes[0] == (byte) 0xFE || bytes[0] == 0)) {
      return new String(bytes, StandardCharsets.UTF_16BE);
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException notUtf8) {
      return new String(bytes, Charset.forName("windows-1252"));
    }
  }
}
