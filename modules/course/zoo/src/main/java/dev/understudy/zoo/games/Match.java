package dev.understudy.zoo.games;

import dev.understudy.chaos.Subject;
import dev.understudy.cluster.InvariantBroken;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A run of a game. Every match promises to lose no acknowledged write; a game may promise more. */
public final class Match implements Subject.Play {
  private record Check(Harm harm, Runnable promise) {}

  private final Ledger ledger;
  private final List<Check> checks = new ArrayList<>();
  private final List<Record> acts = new ArrayList<>();
  private final Map<String, Supplier<String>> notes = new TreeMap<>();
  private Consumer<Record> onAct = act -> {};
  private Predicate<String> onPause = node -> false;
  private Runnable wakeWriter; // null if the game has no client that writes
  private boolean isByHand;
  private int orderedWrites;
  private int awaitedWrite;

  Match(Ledger ledger) {
    this.ledger = ledger;
    promise(Harm.LOST_WRITE, ledger::check);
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

  /** The number of the write for whose answer the client waits; 0 if there is none. */
  public int awaitedWrite() {
    return awaitedWrite;
  }

  /** The player's acts so far, in order. */
  public List<Record> acts() {
    return List.copyOf(acts);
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
    acts.add(act);
    onAct.accept(act);
  }

  /** Brings the ledger up to date, and returns each promise that is broken now. */
  public Map<Harm, InvariantBroken> harms() {
    Map<Harm, InvariantBroken> harms = new EnumMap<>(Harm.class);
    for (Check check : checks) {
      try {
        check.promise().run();
      } catch (InvariantBroken broken) {
        harms.putIfAbsent(check.harm(), broken);
      }
    }
    return harms;
  }

  /** Throws {@link InvariantBroken} if the game shows this harm now. */
  public void check(Harm harm) {
    checks.stream()
        .filter(check -> check.harm() == harm)
        .forEach(it -> it.promise().run());
  }

  @Override
  public void check() {
    harms().values().stream().findFirst().ifPresent(broken -> {
      throw broken;
    });
  }

  @Override
  public void judge(List<String> core) {
    check();
  }

  /** Adds a check that throws {@link InvariantBroken}. It runs before the earlier ones. */
  void promise(Harm harm, Runnable check) {
    checks.addFirst(new Check(harm, check));
  }

  void await(int write) {
    awaitedWrite = write;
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
