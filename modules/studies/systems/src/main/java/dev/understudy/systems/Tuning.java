package dev.understudy.systems;

import dev.understudy.cluster.Require;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings of a miniature, as texts under their real names. A miniature reads all of them in its
 * constructor, so a wrong value is refused before anything runs.
 */
record Tuning(Map<String, String> values) {
  static final Tuning NONE = new Tuning(Collections.emptyMap());

  /** Adds a setting with its default. */
  Tuning and(String setting, String value) {
    Map<String, String> more = new LinkedHashMap<>(values);
    more.put(setting, value);
    return new Tuning(Collections.unmodifiableMap(more));
  }

  /** Changes a setting that exists. */
  Tuning with(String setting, Object value) {
    if (!values.containsKey(setting)) {
      throw new IllegalArgumentException("this miniature has no setting '" + setting
          + "': give one of " + String.join(", ", values.keySet()));
    }
    return and(setting, Require.given(setting, value).toString().strip());
  }

  long number(String setting, long least, long most) {
    String expected = "a whole number from " + least + " to " + most;
    try {
      long number = Long.parseLong(values.get(setting));
      if (number < least || number > most) {
        throw refused(setting, expected);
      }
      return number;
    } catch (NumberFormatException noNumber) {
      throw refused(setting, expected);
    }
  }

  /** One of these words, whatever its case. */
  String word(String setting, String... words) {
    return Stream.of(words)
        .filter(values.get(setting)::equalsIgnoreCase)
        .findFirst()
        .orElseThrow(() -> refused(setting, "one of " + String.join(", ", words)));
  }

  boolean isOn(String setting) {
    return List.of("on", "true").contains(word(setting, "on", "off", "true", "false"));
  }

  private IllegalArgumentException refused(String setting, String expected) {
    return new IllegalArgumentException(
        setting + " is '" + values.get(setting) + "': this miniature takes " + expected);
  }
}
