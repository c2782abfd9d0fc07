package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.PlacedNode;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.internal.diagnostics.Safeguards;
import dev.understudy.cluster.internal.diagnostics.Warnings;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.EventBus;

/**
 * Runs one incarnation of a node, from its start to its crash. The {@link Inbox} and the {@link
 * Timers} add events to the {@link Turns}, which handle them, flush the journal, and then empty the
 * {@link Outbox}. A {@link Guest} runs on the runtime of its host.
 */
public final class IncarnationRuntime {
  final NodeCore host;
  public final Safeguards safeguards;
  final Inbox inbox;
  final Turns turns;
  final LastRequest lastRequest = new LastRequest();

  private final NodeSetting setting;
  private final Outbox outbox;
  private final Timers timers;
  private final Questions questions;
  private final String session;
  private final ResidentClient resident;

  private final Promise<Void> started = Promise.promise(); // when the first turn is durable
  private volatile boolean isListening;

  IncarnationRuntime(NodeCore host, NodeSetting setting) {
    this.host = host;
    this.setting = setting;
    session = world().newSession(name());
    resident = new ResidentClient(host, session, setting.identity().incarnation());
    outbox = new Outbox(this, host.life(), setting.ids());
    safeguards =
        new Safeguards(name(), setting.monitors().limit(), warnings(), world(), outbox::envelopes);
    turns = new Turns(this, outbox, setting.machine().journal());
    inbox = new Inbox(this, host.dispatcher());
    timers =
        new Timers(() -> host.context().owner(), setting.machine().nanos(), turns::add, safeguards);
    questions = new Questions(outbox, timers);
  }

  /**
   * Recovers the journal, and takes the first turn. In a distributed world, the placement checks the
   * data folder between the two.
   */
  Future<Void> start(PlacedNode placed) {
    return setting
        .machine()
        .journal()
        .open()
        .compose(found -> world()
            .placement()
            .map(process -> process.onOpened(name(), placed).compose(sound -> takeFirstTurn(found)))
            .orElseGet(() -> takeFirstTurn(found)));
  }

  private Future<Void> takeFirstTurn(Journal.Recovered found) {
    NodeSetting.Identity identity = setting.identity();
    record(new TraceEvent.Started(at(), name(), identity.incarnation(), identity.isClient()));
    listen();
    outbox.whenDurable(started::tryComplete);
    world().placement().ifPresent(process -> host.life().failure().onSuccess(started::tryFail));
    host.life().end().onSuccess(crashed -> cancelStart());
    turns.open(() -> host.recover(found));
    return started.future();
  }

  private void listen() {
    EventBus bus = host.context().owner().eventBus();
    bus.<Envelope>localConsumer(world().address(name()), message -> inbox.add(message.body()));
    isListening = true;
  }

  /** Ends a start that a crash has interrupted, after the turn that may be in progress. */
  private void cancelStart() {
    if (isStarting()) {
      host.context().runOnContext(v -> started.tryFail(new Life.Ended()));
    }
  }

  /** True in real time until the first turn is durable. Always false in a simulation. */
  boolean isStarting() {
    return !world().isSimulated() && !started.future().isComplete();
  }

  void failStart(Throwable cause) {
    if (isStarting()) {
      started.tryFail(cause);
    }
  }

  /** False until the journal is recovered. A message that comes earlier is dropped. */
  public boolean isListening() {
    return isListening;
  }

  /** Takes a message directly, without the event bus. A distributed world uses it to save a hop. */
  public void arrive(Envelope envelope) {
    host.context().runOnContext(v -> inbox.add(envelope));
  }

  /** Puts a message on the network. Only the outbox calls this. */
  void transmit(Envelope envelope) {
    if (!setting.faults().held().take(this, envelope)) {
      world().transmit(host.context().owner(), envelope);
    }
  }

  /** Takes no further turn until {@link #resume}. */
  public void pause() {
    host.life().pause();
  }

  public void resume() {
    host.life().resume();
    runIfDeployed(turns::resume);
  }

  /** Handles one event at a time, each of which takes this long; 0 ends it. */
  public void slowDown(long nanos) {
    host.life().slowDown(nanos);
    runIfDeployed(turns::changePace);
  }

  private void runIfDeployed(Runnable action) {
    if (host.isDeployed()) {
      host.context().runOnContext(v -> action.run());
    }
  }

  /** Crashes the node if a failpoint is set at this point. It then throws, so that no further line runs. */
  void pass(Point point) {
    if (setting.faults().failpoints().reach(point)) {
      Failpoints.Reached crash = new Failpoints.Reached(point);
      turns.breakOff(crash); // first, because a future may catch the exception and go on
      throw crash;
    }
  }

  /** Adds an event to the trace. */
  void record(TraceEvent event) {
    recorder().add(event);
  }

  /** The time for an event of the trace, in nanoseconds. */
  long at() {
    return world().nowNanos();
  }

  boolean isTraced() {
    return !recorder().isIdle();
  }

  Recorder recorder() {
    return setting.monitors().recorder();
  }

  Warnings warnings() {
    return setting.monitors().warnings();
  }

  String name() {
    return setting.identity().name();
  }

  NodeWorld world() {
    return setting.world();
  }

  NodeSetting setting() {
    return setting;
  }

  public Outbox outbox() {
    return outbox;
  }

  public Timers timers() {
    return timers;
  }

  public Questions questions() {
    return questions;
  }

  String session() {
    return session;
  }

  public ResidentClient resident() {
    return resident;
  }
}
