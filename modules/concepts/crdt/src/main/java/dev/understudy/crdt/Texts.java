package dev.understudy.crdt;

import dev.understudy.cluster.protocol.StoredValues;
import java.nio.charset.StandardCharsets;

/** Converts a user's values to the texts that sets and registers hold, and back. */
final class Texts<T> {
  private final StoredValues<T> values;

  Texts(Class<T> type) {
    values = StoredValues.of(type);
  }

  /** Throws an {@link IllegalArgumentException} unless the node can save the value under this key. */
  String encode(String key, T value) {
    String text = values.encodeForNode(key, value);
    checkName(key);
    return text;
  }

  /** Keys and elements are saved as the names of a JSON object, which must be whole characters. */
  static void checkName(String name) {
    if (!StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
      throw new IllegalArgumentException("a key or an element holds half a surrogate pair, which"
          + " cannot be stored: do not cut a text in the middle of a character");
    }
  }

  /** Throws an {@link IllegalArgumentException} that names the subject and the field. */
  T decode(String subject, String text) {
    return values.read(subject, text);
  }
}
