package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.MemberRole;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.PlacedNode;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The engine's side of one {@link Node} object, whose methods delegate to it and are documented
 * there. It exists as long as that object, because a caller may come before the start or after a
 * crash. To run, it needs an {@link IncarnationRuntime}: its own or, as a guest, that of its host.
 */
public final class NodeCore {
  final NodeHooks hooks;
  final NodeFailures failures = new NodeFailures(this);
  Interceptor interceptor = Interceptor.NONE;

  private final Node verticle;
  private final Entrance entrance = new Entrance(this);
  private final Dispatcher dispatcher = new Dispatcher(this);
  private final NodeStorage storage = new NodeStorage(this);
  private final MachineView machineView = new MachineView();
  private volatile NodeCore predecessor; // readers see it until this one has started
  private volatile Life life = new Life(failures.ofCallers.promise(), entrance);

  private volatile IncarnationRuntime runtime; // null until a cluster or a host takes the node
  private volatile Context context; // null until it is deployed
  private volatile Guest guest;
  private Guest asGuest;
  private volatile TraceEvent.RoleChanged tracedRole;
  private volatile boolean sharesNetworkLoop;
  private volatile boolean sendsConvoys;

  public NodeCore(Node verticle, NodeHooks hooks) {
    this.verticle = verticle;
    this.hooks = hooks;
  }

  // Before the start

  /** Lets the node run on the event loop of its process's network, which it must never block for long. */
  public void shareNetworkLoop() {
    sharesNetworkLoop = true;
  }

  public boolean sharesNetworkLoop() {
    return sharesNetworkLoop;
  }

  /** Lets a concurrent client send the commands of a state machine in convoys, to a {@code RaftServer}. */
  public void sendConvoys() {
    sendsConvoys = true;
  }

  public boolean sendsConvoys() {
    return sendsConvoys;
  }

  // Starting

  /** Gives the node a runtime of its own. A world deploys it next. */
  public void prepare(NodeSetting setting) {
    if (life.end().isComplete() && !life.isKilled()) { // it comes from a simulation that has closed
      life = new Life(failures.ofCallers.promise(), entrance);
    }
    storage.use(setting.machine().journal());
    runtime = new IncarnationRuntime(this, setting);
  }

  /** Gives the node the runtime of a host that is starting. Returns false if it has one already. */
  synchronized boolean prepareAsGuest(Guest role, NodeCore host, Journal journal) {
    if (isPrepared()) {
      return false;
    }
    asGuest = role;
    storage.use(journal);
    runtime = host.runtime;
    context = host.context;
    return true;
  }

  /** Called when Vert.x deploys the node. The future completes when its first turn is durable. */
  public Future<Void> start(Context deployedOn, PlacedNode placed) {
    if (!isPrepared()) {
      return Future.failedFuture(new IllegalStateException(verticle.getClass().getName()
          + " needs a name, peers and a disk, which deployVerticle cannot give it: call"
          + " DistributedCluster.join(vertx, options), then cluster.deploy(name, node); in a test,"
          + " Cluster.simulated(seed).start(factory, names)"));
    }
    context = deployedOn;
    HandlerTable handlers = hooks.handlers();
    dispatcher.register(handlers);
    failures.watch(context);
    guest = handlers.guest() == null ? null : handlers.guest().moveInto(this);
    entrance.open(context);
    return runtime.start(placed);
  }

  /** The first event of the first turn: the node and then its guest load what they have saved. */
  void recover(Journal.Recovered found) {
    storage.offer(found, hooks::onStart);
    if (guest != null) {
      guest.recover(found);
    }
    life.markStarted();
    predecessor = null; // it may hold a whole log
  }

  /** Sets the earlier incarnation that readers see until this one has started. It may be null. */
  public void succeed(NodeCore earlier) {
    predecessor = earlier;
  }

  /** This incarnation, unless it has not started yet and an earlier one has. */
  public NodeCore lastStarted() {
    NodeCore earlier = predecessor;
    return earlier == null || life.hasStarted() ? this : earlier;
  }

  // What a protocol knows

  public String self() {
    return runtime.name();
  }

  public int disk() {
    return identity().disk();
  }

  public String replicaId() {
    return self() + "/" + world().placement().flatMap(it -> it.diskId(self())).orElse("" + disk());
  }

  public List<String> peers() {
    List<String> current = identity().isClient() ? world().members() : List.of();
    return current.isEmpty() || current.contains(self()) ? identity().peers().read() : current;
  }

  public String sessionName() {
    return isPrepared() ? runtime.session() : null;
  }

  public long earlierStarts() {
    return runtime.session().equals(self()) ? identity().incarnation() - 1 : 0;
  }

  public Duration now() {
    return Duration.ofNanos(machine().nanos().getAsLong());
  }

  /** False before the node is prepared. Throws for a guest, which never gets one. */
  public boolean hasResident() {
    if (isGuest()) {
      throw asGuest.cannot("use resident()");
    }
    return isPrepared();
  }

  // What a protocol does

  public void send(String to, Record message) {
    entrance.runWith(message, sent -> {
      if (interceptor.maySend(to, sent)) {
        runtime.outbox().send(self(), to, sent);
      }
    });
  }

  /** Replaces the node's interceptor. Call it in a turn of the node. */
  public void intercept(Interceptor other) {
    interceptor = other;
  }

  public void sendInSession(String to, Record message) {
    entrance.runWith(message, sent -> runtime.outbox().send(runtime.session(), to, sent));
  }

  public <A> void ask(
      String to, Record message, Duration timeout, Class<A> answer, Consumer<Outcome<A>> then) {
    entrance.runWith(message, sent -> {
      world().expect(self(), answer, false);
      runtime.questions().ask(to, sent, timeout, outcome -> then.accept(outcome.as(answer)));
    });
  }

  public <A> Future<A> ask(String to, Record message, Duration timeout, Class<A> answer) {
    Record sent = isInTurn() ? message : (Record) RecordWalk.copyOf(message); // it waits for a turn
    Consumer<Promise<A>> request = result -> ask(to, sent, timeout, answer, outcome -> {
      if (outcome instanceof Outcome.Ok<A> ok) {
        result.complete(ok.value());
      } else {
        result.fail(
            new TimeoutException("no answer from " + to + " within " + timeout.toMillis() + " ms"));
      }
      if (life.isKilled()) {
        // A callback of the future may have saved a record and so reached a failpoint. Future.map
        // and compose swallow the exception that ends the turn there, so it is thrown again.
        throw new Failpoints.Reached(Point.AFTER_SAVE);
      }
    });
    return isInTurn() ? inThisTurn(request) : entrance.submit(request, Future::failedFuture);
  }

  private <A> Future<A> inThisTurn(Consumer<Promise<A>> request) {
    Promise<A> result = entrance.promise();
    try {
      request.accept(result);
    } catch (RuntimeException refused) {
      failures.inOwnCallback(refused); // nobody may read the failure of the future
      result.fail(refused);
    }
    return result.future();
  }

  public void setTimer(String name, Duration delay, Runnable action) {
    entrance.run(() -> runtime.timers().set(labelled(name), delay, () -> {
      runtime.record(new TraceEvent.TimerFired(runtime.at(), self(), labelled(name)));
      action.run();
    }));
  }

  public void cancelTimer(String name) {
    entrance.run(() -> runtime.timers().cancel(labelled(name)));
  }

  public void runBeforeFlush(Runnable action) {
    entrance.run(() -> runtime.turns.runBeforeFlush(action));
  }

  public <T> void offload(Supplier<T> work, Consumer<AsyncResult<T>> then) {
    entrance.run(() -> {
      Future<T> result = world().offload(self(), context.owner(), work);
      result.onComplete(done -> runtime.turns.add(() -> failures.pass(done, then)));
    });
  }

  public void trace(String remark) {
    runtime.record(new TraceEvent.Noted(runtime.at(), self(), labelled(remark)));
  }

  /** Notes that this node has stopped by itself. Live pictures are told unless it is a guest. */
  void traceStop(String remark) {
    var note = new TraceEvent.Noted(runtime.at(), self(), labelled(remark));
    if (!isGuest()) {
      runtime.setting().monitors().endings().addOwnStop(note);
    }
    runtime.record(note);
  }

  public void traceRole(String role, long epoch) {
    var changed = new TraceEvent.RoleChanged(runtime.at(), self(), role, epoch);
    if (isGuest()) {
      tracedRole = changed;
      asGuest.report(role, epoch);
      return;
    }
    runtime.setting().monitors().leaderships().onRole(changed); // before another thread sees it
    tracedRole = changed;
    runtime.record(changed);
    entrance.run(() -> life.become(new MemberRole(role, epoch), runtime.outbox()));
  }

  public void traceCall(long call, Object operation) {
    Object traced = machineView.traced(operation);
    runtime.record(new TraceEvent.ClientCalled(runtime.at(), self(), call, traced));
  }

  public void traceReturn(long call, Outcome<?> outcome) {
    runtime.record(
        new TraceEvent.ClientReturned(runtime.at(), self(), call, outcome.isOk(), outcome));
  }

  private String labelled(String text) {
    return isGuest() ? asGuest.name() + ": " + text : text;
  }

  // Its event loop

  /** Runs an action on the node's loop, at once if the caller is there. Does nothing before it is deployed. */
  public void onLoop(Runnable action) {
    if (isOnLoop()) {
      action.run();
    } else if (isDeployed()) {
      world().enter();
      CallingVerticle.runOn(context, action);
    }
  }

  boolean isOnLoop() {
    return isDeployed() && context.equals(Vertx.currentContext()) && !entrance.isOnOtherThread();
  }

  /** True if the caller is a handler or a timer of this node, or was called by one. */
  boolean isInTurn() {
    return isOnLoop() && runtime.turns.isHandling();
  }

  /** Runs a reader on the node's loop, between two turns. */
  public <T> Future<T> inspect(Supplier<T> reader) {
    Promise<Void> onLoop = Promise.promise();
    Future<T> value = onLoop.future().map(v -> CallerCode.get(reader));
    context.runOnContext(onLoop::complete);
    return value;
  }

  // Its parts

  public boolean isPrepared() {
    return runtime != null;
  }

  public boolean isDeployed() {
    return context != null;
  }

  public boolean isGuest() {
    return asGuest != null;
  }

  /** The node that runs inside this one; null if there is none. */
  public Guest guest() {
    return guest;
  }

  /** Null unless this node runs inside another. */
  public Guest asGuest() {
    return asGuest;
  }

  /** The role that the node has traced last; null if there was none. */
  public TraceEvent.RoleChanged tracedRole() {
    return tracedRole;
  }

  public Node verticle() {
    return verticle;
  }

  public IncarnationRuntime runtime() {
    return runtime;
  }

  public Context context() {
    return context;
  }

  public Life life() {
    return life;
  }

  public Entrance entrance() {
    return entrance;
  }

  public Dispatcher dispatcher() {
    return dispatcher;
  }

  public NodeStorage storage() {
    return storage;
  }

  public MachineView machineView() {
    return machineView;
  }

  public NodeSetting.Identity identity() {
    return runtime.setting().identity();
  }

  public NodeSetting.Machine machine() {
    return runtime.setting().machine();
  }

  public NodeWorld world() {
    return runtime.world();
  }
}
