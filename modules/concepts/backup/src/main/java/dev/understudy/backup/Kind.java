package dev.understudy.backup;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Locale;

/** The kinds of links. */
public enum Kind {
  /** The newest snapshot and the log after it, or base backup. Every chain begins with one. */
  FULL,

  /** The log since the last full or incremental link. */
  INCREMENTAL,

  /** The log since the last link of any kind: small, and made often. */
  LOG;

  /** The kind in names and manifests: {@code full}. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Ignores case, because schedules of the first release have the kind in capitals. */
  @JsonCreator
  static Kind ofWord(String word) {
    return Arrays.stream(values())
        .filter(kind -> kind.word().equalsIgnoreCase(word))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no kind \"" + word + "\""));
  }
}
