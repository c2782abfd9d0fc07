package dev.understudy.cluster.internal.codec;

import dev.understudy.forms.internal.FormCodec;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Holds messages to the types that a machine's commands may have, in every world. */
public final class MessageTypes {
  private static final ClassValue<Optional<String>> REFUSAL = new ClassValue<>() {
    @Override
    protected Optional<String> computeValue(Class<?> type) {
      boolean isMessage = type.isRecord() || type.isSealed();
      return isMessage && !RoundTrip.isExact(type) ? FormCodec.whyUnlisted(type) : Optional.empty();
    }
  };

  private MessageTypes() {}

  /**
   * Checks a record, or all records of a sealed interface. Any other type, such as that of an answer
   * that may be any record, says nothing about what will arrive.
   *
   * @throws IllegalArgumentException with the name of the field that would not arrive as it was sent
   */
  public static void check(Class<?> message) {
    REFUSAL.get(message).ifPresent(why -> {
      throw new IllegalArgumentException(
          message.getSimpleName() + " cannot travel between processes: " + why);
    });
  }

  /** The classes that a sealed type permits, at any depth; any other type stands for itself. */
  public static Stream<Class<?>> leaves(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses())
            .flatMap(MessageTypes::leaves)
            .distinct()
        : Stream.of(type);
  }
}
