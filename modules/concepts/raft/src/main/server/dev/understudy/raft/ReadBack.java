package dev.understudy.raft;

import dev.understudy.forms.internal.Difference;
import dev.understudy.raft.Snapshots.Piece;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the <em>mark</em> of a snapshot that releases 1.4.0 to 1.6.0 of this library stored although it
 * read back as another value. The mark names the differences. A member that restores such a snapshot
 * warns, and does not replace it while its text has values that the state lacks.
 */
final class ReadBack {
  private static final String MARK = "differences"; // next to the ReleaseTable
  private static final String TOPIC = "restored ";

  private final RaftServer raft;

  // Volatile, and read again from the snapshot.
  private List<Difference> restored = List.of(); // in the snapshot that the state comes from
  private boolean hasOwnForm; // the text of other types cannot be compared with the state

  ReadBack(RaftServer raft) {
    this.raft = raft;
  }

  /** Carries a mark over to a restored backup. */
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

  private static JsonObject tableOf(List<Piece> snapshot) {
    String piece = snapshot.isEmpty() ? "" : snapshot.get(1).text();
    return Releases.tableIn(piece).map(JsonObject::new).orElseGet(JsonObject::new);
  }

  /**
   * The values are gone from this member's state, so a check of that state would find nothing. But a
   * corrected constructor loses none, because the text of the state has them.
   */
  void onRestored(List<Piece> snapshot, String form, List<String> state) {
    forget();
    restored = differencesIn(snapshot).stream()
        .filter(it -> !raft.machine.mayDiffer(it))
        .toList();
    if (!restored.isEmpty() && raft.machine.readsUnchanged(state)) {
      restored = restored.stream().filter(Difference::isAnnotated).toList();
    }
    hasOwnForm = !restored.isEmpty() && raft.machine.stateForm().equals(form);
    restored.forEach(it -> raft.monitor.warn(
        TOPIC + it.place(),
        "has restored a snapshot that changed values of " + it.place()
            + ": recover them from journal/before-snapshot-*.jsonl of the member that wrote it. "
            + it.advice() + ". The next snapshot ends this warning"));
  }

  /** Why a new snapshot would drop values. What an annotation hides is not in the old one either. */
  Optional<String> objection() {
    return restored.stream()
        .filter(it -> hasOwnForm && !it.isAnnotated())
        .findFirst()
        .map(it -> "the last snapshot has values that this release reads changed. " + it.advice());
  }

  void forget() {
    restored.forEach(it -> raft.monitor.clear(TOPIC + it.place()));
    restored = List.of();
  }
}
