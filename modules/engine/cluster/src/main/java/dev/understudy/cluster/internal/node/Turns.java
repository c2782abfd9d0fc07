package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.protocol.Elector;
import io.vertx.core.Future;
import java.util.ArrayDeque;

/**
 * The processing cycle of a node. All events that have arrived are handled in one turn, its records
 * are flushed together, and then its messages leave. Further events wait while the disk is busy.
 *
 * <p>Crashes, pauses and slowness of a node take effect here, in every world. Nothing in this
 * class survives a crash: a turn that is interrupted has not yet acknowledged anything.
 */
final class Turns {
  /** What the node and its guest have put off until the end of this turn. */
  private final ArrayDeque<Runnable> beforeFlush = new ArrayDeque<>();

  private final IncarnationRuntime runtime;
  private final NodeCore node;
  private final Life life;
  private final Outbox outbox;
  private final Journal journal;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private boolean isOpen;
  private boolean isHandling;
  private int unflushed;
  private int unflushedEntries;
  private boolean isDue;
  private long timer = -1; // of the turn that is due, if it waits for one
  private int flushing; // the records of the flush in progress
  private Future<Void> flushWhilePaused;
  private boolean isBrokenOff;

  Turns(IncarnationRuntime runtime, Outbox outbox, Journal journal) {
    this.runtime = runtime;
    this.node = runtime.host;
    this.life = node.life();
    this.outbox = outbox;
    this.journal = journal;
  }

  /** Adds an event to the next turn. */
  void add(Runnable event) {
    if (!life.isKilled()) {
      waiting.add(event);
      schedule();
    }
  }

  /**
   * Called when the journal is open: handles this event first, and then those that have arrived.
   */
  void open(Runnable first) {
    isOpen = true;
    waiting.addFirst(first);
    schedule();
  }

  /** True while the handlers of a turn run: what they send leaves at its end. */
  boolean isHandling() {
    return isHandling;
  }

  /**
   * Stops the node now, and ends the turn after the current event. Only the first exception counts,
   * because a future may catch it and let the handler go on.
   */
  void breakOff(Throwable thrown) {
    if (!isBrokenOff) {
      isBrokenOff = true;
      if (!(thrown instanceof Failpoints.Reached)) {
        node.failures.stop(thrown);
      }
    }
  }

  /** Makes sure that a turn will end after this call, so that a send or a save takes effect. */
  void demand() {
    if (isOpen && !isHandling) {
      node.onLoop(() -> add(runtime.safeguards::handlesCall));
    }
  }

  /** Runs an action at the end of this turn or, between two turns, of the next. */
  void runBeforeFlush(Runnable action) {
    beforeFlush.add(action);
    demand();
  }

  /** Notes that a record was written, in this turn or for the next. */
  void wrote(boolean isEntry) {
    unflushed++;
    unflushedEntries += isEntry ? 1 : 0;
    demand();
  }

  /** True if the disk has everything that the node has saved. */
  boolean isAllDurable() {
    return !isBrokenOff && unflushed == 0 && flushing == 0 && beforeFlush.isEmpty();
  }

  /** Applies a new speed of the node, also to a turn that is already scheduled. */
  void changePace() {
    if (isDue && timer != -1) {
      node.context().owner().cancelTimer(timer);
      isDue = false;
      schedule();
    }
  }

  /** Continues after a pause. */
  void resume() {
    if (flushWhilePaused != null) {
      Future<Void> flush = flushWhilePaused;
      unlessItCrashes(() -> flushed(flush));
    }
    schedule();
  }

  /** True if a pause begins at this point. */
  private boolean pausesAt(Point point) {
    return runtime.setting().faults().pausepoints().reach(point);
  }

  private boolean isDownOrPaused() {
    return life.isKilled() || life.isPaused();
  }

  private void schedule() {
    if (!isOpen || isDue || flushing > 0 || isDownOrPaused() || waiting.isEmpty()) {
      return;
    }
    isDue = true;
    if (life.nanosPerEvent() > 0) {
      long millis = Math.max(1, life.nanosPerEvent() / 1_000_000);
      timer = node.context().owner().setTimer(millis, id -> unlessItCrashes(this::turn));
    } else {
      timer = -1;
      node.context().runOnContext(v -> unlessItCrashes(this::turn));
    }
  }

  /** Runs an action of this node, up to the point at which it crashes, if any. */
  private void unlessItCrashes(Runnable action) {
    try {
      action.run();
    } catch (Failpoints.Reached crashed) {
      return; // the node has crashed, so nothing of it continues
    } catch (RuntimeException | Error thrown) {
      node.failures.inSending(thrown);
    }
  }

  /** Handles everything that has arrived in one turn; a slow node handles one event per turn. */
  private void turn() {
    if (!isDownOrPaused() && pausesAt(Point.BEFORE_HANDLING)) {
      timer = -1; // this turn is still due, but no longer waits for a timer
      afterThePause(this::takeTurn);
    } else {
      takeTurn();
    }
  }

  /** Finishes what was begun before the pause, and only then handles what came during it. */
  private void afterThePause(Runnable next) {
    node.context().runOnContext(v -> unlessItCrashes(next));
  }

  private void takeTurn() {
    isDue = false;
    // The previous turn may have scheduled this one before it began its flush.
    if (isDownOrPaused() || flushing > 0) {
      return;
    }
    isHandling = true;
    outbox.beginTurn();
    try {
      handleWhatWaits();
    } catch (RuntimeException | Error thrown) {
      breakOff(thrown);
    } finally {
      isHandling = false;
    }
    if (!isBrokenOff) {
      finishIfChecked();
    }
  }

  /** A check of the whole cluster that fails is no reason to stop this node. */
  private void finishIfChecked() {
    try {
      runtime.world().turnEnded();
    } catch (RuntimeException | Error thrown) {
      node.failures.report(thrown);
      return;
    }
    finish();
  }

  /** Flushes if the turn has written something. Otherwise its messages can leave at once. */
  private void finish() {
    if (life.isKilled()) {
      return; // it has crashed during this turn, so its records must not become durable
    }
    outbox.releaseEarly();
    if (unflushed == 0) {
      releaseUnlessPaused();
    } else {
      if (node.hooks.speaksBeforeFlush()) {
        outbox.releaseMessages();
      } else if (unflushedEntries == unflushed) {
        outbox.releaseDuringSync();
      }
      flush();
    }
  }

  private void releaseUnlessPaused() {
    boolean canPause = outbox.hasMessages() && !isDue; // the next turn must not overtake
    if (canPause && pausesAt(Point.BEFORE_SEND)) {
      afterThePause(this::release);
    } else {
      release();
    }
  }

  private void release() {
    outbox.release();
    if (node.verticle() instanceof Elector elector) {
      life.follow(elector.knownLeader());
    }
    schedule();
  }

  private void handleWhatWaits() {
    for (int left = life.nanosPerEvent() > 0 ? 1 : waiting.size(); left > 0; left--) {
      if (life.isKilled()) {
        if (node.entrance().isInGracePeriod()) {
          // The node's stop() may answer callers only if nothing is left to save. The end of this
          // turn may still try to save something, so it must run.
          break;
        }
        return;
      }
      runtime.safeguards.handlesEvent();
      waiting.poll().run();
      if (isBrokenOff) {
        return;
      }
      checkInvariants();
    }
    if (node.guest() != null) {
      node.guest().endTurn(); // first, because it may report a role
    }
    node.hooks.endOfTurn();
    while (!beforeFlush.isEmpty()) {
      beforeFlush.poll().run();
    }
    runtime.safeguards.turnEnded();
    checkInvariants();
  }

  private void checkInvariants() {
    if (node.guest() != null) {
      node.guest().node().hooks.checkInvariants();
    }
    node.hooks.checkInvariants();
  }

  private void flush() {
    runtime.pass(Point.BEFORE_FLUSH);
    flushing = unflushed;
    unflushed = 0;
    unflushedEntries = 0;
    Future<Void> flush = journal.flush();
    flush.onComplete(done -> unlessItCrashes(() -> flushed(flush)));
  }

  private void flushed(Future<Void> flush) {
    flushWhilePaused = life.isPaused() ? flush : null;
    if (isDownOrPaused()) {
      return;
    }
    if (flush.failed()) {
      node.failures.stop(flush.cause());
      return;
    }
    if (runtime.isTraced()) {
      runtime.recorder().flushed(runtime.at(), runtime.name(), flushing);
    }
    flushing = 0;
    runtime.pass(Point.AFTER_FLUSH);
    releaseUnlessPaused();
  }
}
