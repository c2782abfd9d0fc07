package dev.understudy.zoo.games;

import dev.understudy.chaos.Subject;
import dev.understudy.cluster.InvariantBroken;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A run of a game. Every match promises to lose no acknowledged write; a game may promise more. */
public final class Match implements Subject.Play {
  private final Ledger ledger;
  private final List<Runnable> promises = new ArrayList<>();
  private final Map<String, Supplier<String>> notes = new TreeMap<>();
  private Consumer<Record> onAct = act -> {};
  private Predicate<String> onPause = node -> false;
  private Runnable wakeWriter; // null if the game has no client that writes
  private boolean isByHand;
  private int orderedWrites;

  Match(Ledger ledger) {
    this.ledger = ledger;
    promises.add(ledger::check);
  }

  /** The writes, as the clients saw them. */
  public Ledger ledger() {
    return ledger;
  }

  /** The state that matters of a running node, in a few words; empty if its log says it all. */
  public String note(String node) {
    return notes.getOrDefault(node, () -> "").get();
  }

  /** True if the game has a client that writes. */
  public boolean hasWriter() {
    return wakeWriter != null;
  }

  /** True if the client writes only on request. */
  public boolean isByHand() {
    return isByHand;
  }

  /** Makes the client write only on request, or at its own pace again. */
  public void byHand(boolean isByHand) {
    this.isByHand = isByHand;
    if (hasWriter()) {
      wakeWriter.run();
    }
  }

  /** Makes the client send one write, after the answer to its last one, and stop until the next request. */
  public void write() {
    orderedWrites++;
    byHand(true);
  }

  /**
   * Pauses a leader between its decision to write to a shared storage and that write.
   *
   * @return false, having done nothing, if this node makes no such writes
   */
  public boolean pauseBeforeWrite(String node) {
    return onPause.test(node);
  }

  @Override
  public void act(Record act) {
    onAct.accept(act);
  }

  @Override
  public void check() {
    promises.forEach(Runnable::run);
  }

  @Override
  public void judge(List<String> core) {
    check();
  }

  /** Adds a check that throws {@link InvariantBroken}. It runs before the earlier ones. */
  void promise(Runnable check) {
    promises.add(0, check);
  }

  void describe(String node, Supplier<String> note) {
    notes.put(node, note);
  }

  void onAct(Consumer<Record> handler) {
    onAct = handler;
  }

  void onPause(Predicate<String> handler) {
    onPause = handler;
  }

  void onWake(Runnable writer) {
    wakeWriter = writer;
  }

  /** Asked by an idle client: true if it sends a write now. */
  boolean takeWrite() {
    boolean isDue = orderedWrites > 0 || !isByHand;
    orderedWrites = Math.max(0, orderedWrites - 1);
    return isDue;
  }
}
