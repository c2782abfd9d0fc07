package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import dev.understudy.cluster.internal.diagnostics.Failure;
import dev.understudy.cluster.internal.diagnostics.Failure.Kind;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.WalJournal;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.internal.node.ResidentClient;
import dev.understudy.sim.Network;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.World;
import dev.understudy.sim.internal.Callbacks;
import dev.understudy.sim.internal.NodeAddress;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Virtual time: the seed decides everything, and a simulated minute takes very little real time.
 */
public final class SimulatedWorld implements ClusterWorld {
  /** Takes over from the clock while a world is moved step by step. */
  public interface Stepper {
    /** Begins a flush, which finishes on the node's event loop when a step says so. */
    Future<Void> flushing(String name, Context context);

    void starts(String name);

    /** Waits for the start of a node, the only thing that takes more than one step. */
    <T> T await(Future<T> started);
  }

  private static final int MAX_OFFLOAD_MILLIS = 400;
  private static final int MAX_SHORT_OFFLOAD_MILLIS = 10;

  public final World world;
  private final Context outside; // of no node
  private final Map<String, NodeDisk> disks = new TreeMap<>();
  private final Map<String, String> addresses = new LinkedHashMap<>(); // by node; saves time
  private final List<Runnable> checks = new ArrayList<>();
  private final Map<String, RandomStream> offloads = new TreeMap<>(); // by node
  private final Map<String, Long> offloadsEnd = new TreeMap<>(); // in nanoseconds of each node

  private final Map<String, NodeCore> newest = new LinkedHashMap<>(); // by name
  private final Set<Runnable> dueAtClose = new LinkedHashSet<>();
  private final AtomicReference<String> backupOwner = new AtomicReference<>("");
  private boolean isClosed;
  private OffloadTime offloadTime = OffloadTime.SEEDED;

  /** Controls this world step by step; null while it runs by itself. */
  private Stepper steps;

  public SimulatedWorld(long seed) {
    world = World.fromSeed(seed);
    world
        .vertx()
        .eventBus()
        .registerDefaultCodec(Envelope.class, new EnvelopeCodec("understudy-envelope"));
    outside = world.vertx().getOrCreateContext();
  }

  public void setOffloadTime(OffloadTime time) {
    offloadTime = time;
  }

  public void setStepper(Stepper stepper) {
    steps = stepper;
  }

  @Override
  public long nowNanos() {
    return world.nowNanos();
  }

  @Override
  public AtomicReference<String> backupOwner() {
    return backupOwner;
  }

  @Override
  public long seed() {
    return world.seed();
  }

  @Override
  public boolean isSimulated() {
    return true;
  }

  @Override
  public void enter() {
    world.vertx();
  }

  @Override
  public Network network() {
    return world.network();
  }

  @Override
  public void onDrop(DropListener listener) {
    world.onDrop((from, to, body, reason) -> {
      if (body instanceof Envelope envelope) {
        listener.dropped(envelope, reason);
      }
    });
  }

  @Override
  public LongSupplier nanosOf(String node) {
    return () -> world.node(node).now().toNanos();
  }

  @Override
  public Clock wallClockOf(String node) {
    return world.node(node).wallClock();
  }

  @Override
  public RandomGenerator randomOf(String purpose) {
    return world.random(purpose);
  }

  @Override
  public String address(String node) {
    return addresses.computeIfAbsent(node, NodeAddress::of);
  }

  @Override
  public void transmit(Vertx home, Envelope envelope) {
    home.eventBus().send(address(receiverOf(envelope.to())), envelope);
  }

  @Override
  public String receiverOf(String name) {
    return ResidentClient.receiverOf(name, newest);
  }

  @Override
  public void deliver(Envelope envelope) {
    outside.runOnContext(v -> transmit(outside.owner(), envelope));
  }

  @Override
  public List<World.InFlight> inFlight() {
    return world.inFlight();
  }

  /** The test's own code may be the last thing that runs, and then no call would throw this. */
  @Override
  public void failed(Failure failure, Runnable stop) {
    if (Vertx.currentContext() == null) {
      failure.log();
    }
    outside.owner().exceptionHandler().handle(failure.thrown());
    stop.run();
  }

  @Override
  public Future<?> deployLater(Supplier<List<NodeCore>> prepared) {
    enter();
    if (isClosed) {
      return Future.failedFuture(
          new IllegalStateException("this cluster is closed: create a new one"));
    }
    Future<?> deployed = deployAll(prepared.get());
    return Callbacks.isClaimed(Vertx.currentContext()) // Vert.x calls back on that node's context
        ? ListenerOwner.current().relay(deployed, promiseOnCallersContext())
        : deployed;
  }

  @Override
  public <T> Promise<T> promiseOnCallersContext() {
    return CallingVerticle.promise(
        new Callbacks(thrown -> failed(new Failure("", Kind.IN_CALLBACK, thrown), () -> {})));
  }

  @Override
  public Future<Void> undeploy(String name, NodeCore node) {
    if (!isClosed) {
      atomically(() -> crash(name, node));
    }
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> shutdown() {
    close();
    return Future.succeededFuture();
  }

  @Override
  public Journal newJournal(String node, boolean isClient) {
    RandomStream random = world.random("disk of " + node);
    NodeDisk disk = new NodeDisk(random, world.random("rot of " + node), sync(node));
    disks.put(node, disk);
    return new WalJournal(disk.disk(), RecordSerializer.REPEATABLE, disk::crash);
  }

  private LongFunction<Future<Void>> sync(String node) {
    return millis -> steps == null
        ? world.vertx().timer(millis, TimeUnit.MILLISECONDS).mapEmpty()
        : steps.flushing(node, world.vertx().getOrCreateContext());
  }

  @Override
  public Future<?> deploy(String name, NodeCore node) {
    if (steps != null) {
      steps.starts(name);
    }
    newest.put(name, node);
    return world.node(name).deploying(node.verticle(), new DeploymentOptions());
  }

  @Override
  public void launched(Future<?> deployment, Consumer<Throwable> onFailure) {
    deployment.onFailure(onFailure::accept);
  }

  @Override
  public void check(Fault fault) {}

  @Override
  public void crash(String name, NodeCore node) {
    node.life().kill();
    world.node(name).crash();
  }

  @Override
  public void pause(String name, NodeCore node) {
    world.node(name).pause();
  }

  @Override
  public void resume(String name, NodeCore node) {
    world.node(name).resume();
  }

  @Override
  public <T> T inspect(NodeCore node, Supplier<T> reader) {
    return reader.get();
  }

  @Override
  public void afterEachTurn(Runnable check) {
    ListenerOwner owner = ListenerOwner.current();
    checks.add(() -> owner.runFor(check));
  }

  @Override
  public void turnEnded() {
    checks.forEach(Runnable::run);
  }

  @Override
  public void skew(String name, Duration by) {
    world.node(name).skew(by);
  }

  @Override
  public NodeDisk disk(String name) {
    return disks.get(name);
  }

  @Override
  public void drift(String name, double rate) {
    world.node(name).drift(rate);
  }

  @Override
  public Runnable overload(String name, int eventsPerSecond, Duration perEvent) {
    return world.node(name).overload(eventsPerSecond, perEvent);
  }

  /** The work is done at the end of its time, in which anything can happen to the node. */
  @Override
  public <T> Future<T> offload(String node, Vertx home, Supplier<T> work) {
    RandomStream random = offloads.computeIfAbsent(node, key -> world.random("offload of " + key));
    long now = nanosOf(node).getAsLong();
    long ofEarlierJobs = (offloadsEnd.getOrDefault(node, now) - now + 999_999) / 1_000_000;
    long millis = Math.max(drawMillis(random), ofEarlierJobs);
    offloadsEnd.put(node, now + millis * 1_000_000);
    return Future.<Void>future(due -> home.setTimer(millis, id -> due.complete()))
        .map(due -> work.get());
  }

  /** The duration of the next job. */
  private long drawMillis(RandomGenerator random) {
    return offloadTime == OffloadTime.FIXED
        ? MAX_OFFLOAD_MILLIS
        : 1L + random.nextInt(random.nextBoolean() ? MAX_SHORT_OFFLOAD_MILLIS : MAX_OFFLOAD_MILLIS);
  }

  @Override
  public void after(Duration delay, Runnable action) {
    world.vertx().setTimer(Math.max(1, delay.toMillis()), id -> action.run());
  }

  @Override
  public void afterDetached(Duration delay, Runnable action) {
    outside.runOnContext(v -> after(delay, action));
  }

  @Override
  public void afterEvenIfClosed(Duration delay, Runnable action) {
    enter();
    dueAtClose.add(action);
    afterDetached(delay, () -> {
      dueAtClose.remove(action);
      action.run();
    });
  }

  @Override
  public boolean hasTimeEnded() {
    return isClosed;
  }

  @Override
  public boolean mayWait() {
    Context caller = Vertx.currentContext();
    return caller == null || !caller.owner().equals(outside.owner());
  }

  @Override
  public void awaitStarts(List<Future<?>> starts) {
    if (mayWait()) {
      await(Future.all(starts));
    } else {
      Future.all(starts)
          .onFailure(cause -> outside.runOnContext(v -> {
            throw new IllegalStateException("a node does not start: " + cause.getMessage(), cause);
          }));
    }
  }

  @Override
  public <T> T await(Future<T> future) {
    return steps == null ? world.await(future) : steps.await(future);
  }

  @Override
  public void runFor(Duration duration) {
    if (steps != null) {
      throw new IllegalStateException("this cluster is moved step by step: use its Steps");
    }
    world.runFor(duration);
  }

  @Override
  public void close() {
    isClosed = true;
    try {
      world.close();
    } finally {
      CallerCode.tellOfEnd(() -> atomically(this::announceEnds));
      while (!dueAtClose.isEmpty()) { // each may add another
        Runnable next = dueAtClose.iterator().next();
        dueAtClose.remove(next);
        next.run();
      }
    }
  }

  /** The nodes are not killed, so that the cluster can still be read as it was at its end. */
  private void announceEnds() {
    List.copyOf(newest.values()).stream()
        .filter(node -> equals(node.world())) // another cluster may use it by now
        .forEach(node -> node.life().announceEnd());
  }
}
