package dev.understudy.cluster.protocol;

import dev.understudy.cluster.Require;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.forms.internal.FormCodec;

/**
 * Converts the values of a user's map, set or register to the texts that our stores hold, and back.
 *
 * <p>A field that a text lacks gets its default, as in {@link ValueCodec}. Unlike there, a field that
 * the type lacks is refused: an older instance would otherwise write the value back without it.
 *
 * <p>Any thread may use it.
 *
 * @param <T> the type of the values
 */
public final class StoredValues<T> {
  /** Two copies fit a record of a journal, even if each character needs an escape of six bytes. */
  private static final int MAX_CHARACTERS = 1_000_000;

  private final Class<T> type;
  private final FormCodec<T> codec;

  private StoredValues(Class<T> type) {
    this.type = type;
    codec = CodecAccess.of(ValueCodec.of(type));
  }

  /** Throws an {@link IllegalArgumentException} that names the field if the type cannot be stored. */
  public static <T> StoredValues<T> of(Class<T> type) {
    return new StoredValues<>(Require.given("type", type));
  }

  /** The text, which is never empty. Throws an {@link IllegalArgumentException} for null, or if it would lose a field. */
  public String encode(T value) {
    String text = codec.encode(Require.given("the " + type.getSimpleName(), value));
    codec.checkIfAnnotated(value, text);
    return text;
  }

  /**
   * Like {@link #encode}, for a node, which would stop if it could not save the text with its key.
   *
   * @param key empty if there is none
   */
  public String encodeForNode(String key, T value) {
    String text = encode(value);
    long length = (long) Require.given("key", key).length() + text.length();
    if (length > MAX_CHARACTERS) {
      throw new IllegalArgumentException("this " + type.getSimpleName() + " has " + length
          + " characters as JSON, with its key if it has one, and the limit is " + MAX_CHARACTERS
          + ": split it, or store it elsewhere and share its address");
    }
    return text;
  }

  /** The value, which is never null. Throws an {@link IllegalArgumentException} that names the key and the field. */
  public T decode(String key, String text) {
    return read("the value of '" + key + "'", text);
  }

  /**
   * Like {@link #decode}, for a value that has no key.
   *
   * @param subject what an error calls the value, such as "the register at athens"
   */
  public T read(String subject, String text) {
    T value;
    try {
      value = codec.decodeWhole(text);
    } catch (IllegalArgumentException cause) {
      throw unreadable(subject, cause.getMessage(), cause);
    }
    if (value == null) {
      throw unreadable(subject, "not a " + type.getSimpleName() + " but null", null);
    }
    return value;
  }

  private IllegalArgumentException unreadable(String subject, String reason, Exception cause) {
    return new IllegalArgumentException(
        subject + " is " + reason + ". Read it with the type that wrote it, or a later release of"
            + " that type. If " + type.getSimpleName()
            + " has changed on purpose, give it TypeRules"
            + " with upgrade or dropping",
        cause);
  }
}
