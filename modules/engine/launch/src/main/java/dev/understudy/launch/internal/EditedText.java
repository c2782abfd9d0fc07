package dev.understudy.launch.internal;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes files that people edit, and explains what is wrong with them. */
public final class EditedText {
  private static final Pattern CONFLICT = Pattern.compile("(?m)^(<{7} |={7}$|>{7} )");
  private static final Pattern JACKSON_ADVICE = Pattern.compile(
      "(?s)(\n at \\[|: enable `|: not allowed (as per|when) `|; `DeserializationFeature"
          + "| \\((not recognized as|consider enabling|bound as `|but \\w+ if coercion|set `?Deserial)).*"
          + "| \\([\\w ]+ at \\[Source: .*|, from `Stream[^`]*`");

  private EditedText() {}

  /** Reads UTF-8 or UTF-16, and anything else as Windows-1252. A byte order mark stays. */
  public static String decode(byte[] bytes) {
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

  /** The error for a file with Git's conflict markers. Ask only after it has failed to parse. */
  public static Optional<String> mergeConflict(String file, String text) {
    Matcher marker = CONFLICT.matcher(text);
    if (!marker.find()) {
      return Optional.empty();
    }
    long line = text.substring(0, marker.end()).lines().count();
    return Optional.of(file + " has a merge conflict in line " + line
        + ": Git left two versions between <<<<<<< and >>>>>>>. Keep one and delete the markers,"
        + " or see \"Updating the course\" in docs/NOTEBOOKS.md");
  }

  /** A message of Jackson in one line, without advice on settings that users cannot change. */
  public static String jsonProblem(String message) {
    return JACKSON_ADVICE.matcher(String.valueOf(message)).replaceAll("").replaceAll("\\R", " ");
  }
}
