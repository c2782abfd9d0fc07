package dev.understudy.benchmarks;

import dev.understudy.replication.Mode;
import java.util.List;

/**
 * Measurements to compare with each other: all systems of one kind, with the same number of writes
 * under way.
 *
 * @param modes our modes. Each is compared with its floor, except SEMI_SYNC, which has none, and
 *     ASYNC, which waits for nothing. With disks there is only QUORUM
 */
record Cell(Kind kind, int concurrency, List<Mode> modes) {
  private static final List<Mode> ALL = List.of(Mode.values());

  /** All modes, with short values in memory. */
  static Cell usual(int members, int concurrency) {
    return new Cell(new Kind(members, Kind.SHORT, false), concurrency, ALL);
  }

  /** Three members that wait for a quorum, with another length of values or with disks. */
  static Cell of(int concurrency, int bytes, boolean onDisk) {
    return new Cell(new Kind(3, bytes, onDisk), concurrency, List.of(Mode.QUORUM));
  }

  /** A copy with this mode only. */
  Cell only(Mode mode) {
    return new Cell(kind, concurrency, List.of(mode));
  }

  String[] modesOfFloor() {
    return modes.stream()
        .filter(mode -> mode != Mode.SEMI_SYNC && mode != Mode.ASYNC)
        .map(Mode::name)
        .toArray(String[]::new);
  }

  String[] modesOfOurs() {
    return modes.stream().map(Mode::name).toArray(String[]::new);
  }

  boolean hasClient() {
    return concurrency == 1 && kind.equals(new Kind(kind.members(), Kind.SHORT, false));
  }

  @Override
  public String toString() {
    return kind.members() + " members, " + concurrency + " under way, " + Kind.words(kind.bytes())
        + (kind.onDisk() ? ", on disk" : "");
  }
}
