package dev.understudy.fencing;

/** The messages between a {@link FencedValue} and its {@link FencedStorage}. */
public sealed interface ValueMessage {
  /**
   * Replaces the value. It is answered like a {@link StorageMessage.Write}.
   *
   * @param version rises with each write of this writer, so that a delayed one replaces no later one
   */
  record Put(long epoch, String writer, long version, String json) implements ValueMessage {}

  /** Asks for the value. */
  record Get() implements ValueMessage {}

  /** Answers a {@link Get}; {@code json} is "" before the first write. */
  record Value(String json) implements ValueMessage {}
}
