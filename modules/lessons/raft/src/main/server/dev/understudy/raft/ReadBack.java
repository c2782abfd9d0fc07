package dev.understudy.raft;

import dev.understudy.cluster.internal.forms.Difference;
import dev.understudy.raft.Snapshots.Piece;
import dev.understudy.storage.DiskFullException;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Handles a <em>doubtful</em> snapshot: one that reads back as another value than the state. It replaces
 * the log like any other, because the heap has no room for an endless log. But the member warns, and
 * first sets the old snapshot and the log aside as a backup, from which an operator can recover the value.
 * The snapshot names its differences, so that a member that restores it warns too.
 */
final class ReadBack {
  /** The name of the files that are set aside. */
  static final String ASIDE = "before-snapshot";

  private static final String MARK = "differences"; // next to the ReleaseTable; 1.3.0 ignores it
  private static final String DIFFERS = "differs ";
  private static final String RESTORED = "restored ";
  private static final String NOT_ASIDE = "not set aside";
  private static final long MAX_HELD = 32 << 20; // bytes of log
  private static final int HEAP_PER_HELD = 32;
  private static final long TEST_HEAP =
      256 << 20; // assumed, so that a seed gives one run in any JVM
  private static final int INTERVAL =
      10; // election timeouts, and as many again for each MiB of state

  private final RaftServer raft;

  // Volatile, and found again by the next snapshot.
  private List<Difference> present = List.of(); // in the state, at the last check
  private long checkedIndex;
  private long checkedBytes;
  private Duration checkedAt = Duration.ZERO;

  // Volatile, and read again from the snapshot.
  private List<Difference> restored = List.of(); // in the snapshot that the state comes from

  ReadBack(RaftServer raft) {
    this.raft = raft;
  }

  // The mark in a snapshot

  static List<Piece> marked(List<Piece> snapshot, List<Difference> differences) {
    if (differences.isEmpty()) {
      return snapshot;
    }
    JsonObject places = new JsonObject();
    differences.forEach(it -> places.put(it.place(), it.isAnnotated()));
    List<Piece> pieces = new ArrayList<>(snapshot);
    pieces.set(1, new Piece(Releases.pieceOf(tableOf(snapshot).put(MARK, places).encode())));
    return pieces;
  }

  static List<Difference> differencesIn(List<Piece> snapshot) {
    return tableOf(snapshot).getJsonObject(MARK, new JsonObject()).stream()
        .map(place -> new Difference(place.getKey(), (Boolean) place.getValue()))
        .toList();
  }

  static boolean isDoubtful(List<Piece> snapshot) {
    return !differencesIn(snapshot).isEmpty();
  }

  private static JsonObject tableOf(List<Piece> snapshot) {
    String piece = snapshot.isEmpty() ? "" : snapshot.get(1).text();
    return Releases.tableIn(piece).map(JsonObject::new).orElseGet(JsonObject::new);
  }

  // Warnings

  void onCaptured(List<Piece> snapshot) {
    List<Difference> found = differencesIn(snapshot);
    present.stream().filter(it -> !found.contains(it)).forEach(it -> clear(DIFFERS, it));
    found.forEach(it -> raft.monitor.warn(
        DIFFERS + it.place(),
        it.advice() + ". What such a snapshot replaces is set aside in journal/" + ASIDE
            + "-*.jsonl"));
    present = found;
    checkedIndex = Snapshots.header(snapshot).last().index();
    checkedBytes = snapshot.stream().mapToLong(piece -> piece.text().length()).sum();
    checkedAt = raft.host.now();
  }

  /**
   * The values are gone from this member's state, so a check of that state would find nothing. But a
   * corrected constructor loses none, because the text of the state has them.
   */
  void onRestored(List<Piece> snapshot, List<String> state) {
    forgetRestored();
    restored = differencesIn(snapshot).stream()
        .filter(it -> !raft.machine.mayDiffer(it))
        .toList();
    if (!restored.isEmpty() && raft.machine.readsUnchanged(state)) {
      restored = restored.stream().filter(Difference::isAnnotated).toList();
    }
    restored.forEach(it -> raft.monitor.warn(
        RESTORED + it.place(),
        "has restored a snapshot that changed values of " + it.place()
            + ": recover them from journal/"
            + ASIDE + "-*.jsonl of the member that wrote it. " + it.advice()
            + ". The next snapshot ends this warning"));
  }

  private void forgetRestored() {
    restored.forEach(it -> clear(RESTORED, it));
    restored = List.of();
  }

  private void clear(String topic, Difference difference) {
    raft.monitor.clear(topic + difference.place());
  }

  /** A command may have ended the difference long before the next snapshot is due. */
  void checkAgainIfDue() {
    int mebibytes = (int) (checkedBytes >> 20);
    if (!present.isEmpty()
        && raft.commitIndex > checkedIndex
        && !raft.isWithin(INTERVAL * (1 + mebibytes), checkedAt)) {
      checkedAt = raft.host.now();
      raft.captures.take("check", List.of(), checked -> {});
    }
  }

  // Compaction

  /**
   * True if a log of this size should stay for now. A value that an annotation hides is in no snapshot,
   * so only the log brings it through a restart, and the operator needs time to correct the class.
   */
  boolean holdsLog(long bytes) {
    return present.stream().anyMatch(Difference::isAnnotated) && bytes < maxHeld();
  }

  private long maxHeld() {
    long heap = raft.host.servesApplication() ? Runtime.getRuntime().maxMemory() : TEST_HEAP;
    return Math.min(MAX_HELD, heap / HEAP_PER_HELD);
  }

  /** After a doubtful snapshot was restored, that one may be the last to have the values. */
  void beforeCompaction(List<Piece> snapshot) {
    raft.monitor.clear(NOT_ASIDE);
    if (isDoubtful(snapshot) || !restored.isEmpty()) {
      try {
        raft.log.setAside(ASIDE, raft.commitIndex, replaced().lines());
      } catch (IllegalStateException | UncheckedIOException | DiskFullException failed) {
        raft.monitor.warn(
            NOT_ASIDE,
            "could not set aside what its snapshot replaces; check this disk: "
                + failed.getMessage());
      }
    }
    forgetRestored();
  }

  private RaftBackup replaced() {
    List<Piece> old = raft.snapshots
        .beforeLog()
        .or(() -> Optional.of(List.<Piece>of()).filter(none -> raft.log.start() == 0))
        .orElseThrow(() -> new IllegalStateException("the last snapshot cannot be read"));
    return RaftBackup.of(old, raft.exports.tailAfter(old));
  }
}
