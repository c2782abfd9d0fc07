package dev.understudy.activeactive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The versions that a node keeps, by their dots. With it a sync costs only what the peer lacks. */
final class VersionIndex {
  // Estimates without the texts, for a version and for each replica that it has seen.
  private static final int BYTES_PER_VERSION = 600;
  private static final int BYTES_PER_REPLICA = 200;

  private final NavigableMap<Dot, Version> byDot = new TreeMap<>();
  private long characters;
  private long bytes;

  boolean has(Dot dot) {
    return byDot.containsKey(dot);
  }

  /** Has no effect if its dot is here. */
  void add(Version version) {
    if (byDot.putIfAbsent(version.dot(), version) == null) {
      characters += UpdateRecords.characters(version);
      bytes += bytesOf(version);
    }
  }

  /** Has no effect unless it is here. */
  void remove(Version version) {
    if (byDot.remove(version.dot(), version)) {
      characters -= UpdateRecords.characters(version);
      bytes -= bytesOf(version);
    }
  }

  void clear() {
    byDot.clear();
    characters = 0;
    bytes = 0;
  }

  /** The estimated size of all versions. */
  long characters() {
    return characters;
  }

  /** What all versions take in the heap, as objects and encoded for the journal. */
  long bytes() {
    return bytes;
  }

  /** In the order of their dots. */
  Stream<Version> unknownTo(VersionVector peer) {
    Dot first = byDot.isEmpty() ? null : byDot.firstKey();
    return Stream.iterate(first, Objects::nonNull, dot -> byDot.higherKey(endOf(dot)))
        .map(dot -> byDot.subMap(new Dot(dot.replica(), peer.last(dot.replica()) + 1), endOf(dot)))
        .flatMap(ofOneReplica -> ofOneReplica.values().stream());
  }

  private static long bytesOf(Version version) {
    return BYTES_PER_VERSION
        + (long) BYTES_PER_REPLICA * version.seen().numbers().size()
        + bytesOf(version.key())
        + bytesOf(Objects.requireNonNullElse(version.value(), ""));
  }

  /** Only ASCII is sure to take one byte for a character in a string. */
  private static long bytesOf(String text) {
    long encoded = text.getBytes(UTF_8).length;
    return encoded + (encoded == text.length() ? encoded : 2L * text.length());
  }

  private static Dot endOf(Dot dot) {
    return new Dot(dot.replica(), Long.MAX_VALUE);
  }
}
