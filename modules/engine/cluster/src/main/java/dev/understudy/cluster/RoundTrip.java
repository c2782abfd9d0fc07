package dev.understudy.cluster;

import java.util.Optional;

/** A record as a disk or another process would return it. */
final class RoundTrip {
  private static final RecordCodec CODEC = DurableNode.CODEC.binary();

  private RoundTrip() {}

  /** Encodes a record and decodes it; empty if the codec refuses either. */
  static Optional<Object> of(Object record) {
    try {
      return Optional.of(CODEC.decode(CODEC.encode(record), record.getClass()));
    } catch (IllegalArgumentException refused) {
      return Optional.empty();
    }
  }
}
