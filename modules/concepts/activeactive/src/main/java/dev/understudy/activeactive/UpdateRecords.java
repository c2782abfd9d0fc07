package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import java.util.ArrayList;
import java.util.List;

/** Divides an update into records that a journal accepts, however far a node was behind. */
final class UpdateRecords {
  /** Even if each character needs an escape of six bytes, a record stays below its 16 MiB. */
  private static final int MAX_CHARACTERS = 2_000_000;

  /** A generous estimate for a version's dot and times, and for each replica that it has seen. */
  private static final int CHARACTERS_PER_DOT = 100;

  private UpdateRecords() {}

  /**
   * The update itself if it is small. Otherwise only the last record says which writes are known, so
   * a node that crashes before it asks for all of them again.
   */
  static List<Update> of(Update update) {
    List<Update> records = new ArrayList<>();
    List<Version> versions = update.versions();
    int first = 0;
    long characters = 0;
    for (int next = 0; next < versions.size(); next++) {
      long size = characters(versions.get(next));
      if (characters + size > MAX_CHARACTERS && next > first) {
        records.add(part(update, first, next, VersionVector.EMPTY));
        first = next;
        characters = 0;
      }
      characters += size;
    }
    records.add(first == 0 ? update : part(update, first, versions.size(), update.known()));
    return records;
  }

  private static Update part(Update whole, int from, int to, VersionVector known) {
    return new Update(whole.since(), List.copyOf(whole.versions().subList(from, to)), known);
  }

  /** True for the only record of an update, or its last one. */
  static boolean isLast(Update record) {
    return !record.known().equals(VersionVector.EMPTY);
  }

  static long characters(List<Version> versions) {
    return versions.stream().mapToLong(UpdateRecords::characters).sum();
  }

  /** Estimates the size of a version in a record or a message. */
  static long characters(Version version) {
    return version.key().length()
        + (version.value() == null ? 0L : version.value().length())
        + (1L + version.seen().numbers().size()) * CHARACTERS_PER_DOT;
  }
}
