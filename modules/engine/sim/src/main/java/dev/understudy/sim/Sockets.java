package dev.understudy.sim;

import dev.understudy.sim.internal.Processes;
import io.netty.channel.EventLoop;
import io.vertx.core.file.FileSystem;
import java.time.Instant;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A world's side of its {@link SocketLayer}: it creates the layer on first use, or refuses. */
final class Sockets implements SocketLayer.Platform, Processes {
  private static final Optional<SocketLayer.Provider> PROVIDER = ServiceLoader.load(
          SocketLayer.Provider.class, Sockets.class.getClassLoader())
      .findFirst();

  /** The world whose clock and random numbers a thread shares. Any thread may close that world. */
  private static final ThreadLocal<AtomicReference<SocketLayer>> SHARED = new ThreadLocal<>();

  private final AtomicReference<SocketLayer> untilClosed = new AtomicReference<>();
  private final World world;
  private final TurnedLoop wire;
  private SocketLayer layer; // null until it is needed
  private String hint = "";
  private boolean isEnabled;
  private boolean allowsBlockingCode;

  Sockets(World world, TurnedLoop wire) {
    this.world = world;
    this.wire = wire;
  }

  /** The layer, for what needs no agent. Without the module it throws the refusal. */
  SocketLayer layer(Supplier<RuntimeException> refusal) {
    if (layer == null) {
      layer = PROVIDER.orElseThrow(refusal).create(this);
    }
    return layer;
  }

  /** The layer, with the agent attached. From now on tasks see virtual clocks and seeded chance. */
  SocketLayer enabled() {
    if (!isEnabled) {
      PROVIDER.orElseThrow(Refusal::sockets).attachAgent();
      layer(Refusal::sockets);
      isEnabled = true;
    }
    return layer;
  }

  /** Like {@link #enabled}, but leaves a refusal to the first socket. */
  boolean enableIfPossible() {
    try {
      return PROVIDER.isPresent() && enabled() != null;
    } catch (UnsupportedOperationException noAgent) {
      return false;
    }
  }

  /** The layer if it is enabled, else null. */
  SocketLayer ifEnabled() {
    return isEnabled ? layer : null;
  }

  boolean isEnabled() {
    return isEnabled;
  }

  void onNewClient() {
    if (enableIfPossible()) {
      layer.onNewClient();
    }
  }

  void on(SimulatedNode node, SocketLayer.NodeEvent event) {
    if (isEnabled) {
      layer.on(node, event);
    }
  }

  void observer(Consumer<Observer> news) {
    if (ifEnabled() instanceof Observer observer) {
      news.accept(observer);
    }
  }

  void onDisturbance(Disturbance disturbance, boolean isInForce) {
    if (isEnabled) {
      layer.on(disturbance, Routes.groupsOf(disturbance.to()), isInForce);
    }
  }

  void shareWithThisThread() {
    untilClosed.set(enabled());
    SHARED.set(untilClosed);
  }

  static SocketLayer shared() {
    return SHARED.get() == null ? null : SHARED.get().get();
  }

  void close() {
    untilClosed.set(null);
  }

  void allowBlockingCode() {
    enabled();
    allowsBlockingCode = true;
  }

  /** Without the module, the file resolver and the worker pools refuse. */
  FileSystem guard(FileSystem files) {
    return PROVIDER.map(module -> module.readOnly(files)).orElse(files);
  }

  long fingerprint() {
    return isEnabled ? layer.fingerprint() : 0;
  }

  @Override
  public World world() {
    return world;
  }

  @Override
  public Instant wallTime() {
    TurnedLoop loop = world.placement();
    return world.isNode(loop)
        ? world.node(loop.name).wallClock().instant()
        : SimulatedNode.EPOCH.plus(world.now());
  }

  @Override
  public boolean isLost(SimulatedNode node) {
    return node.isLost();
  }

  @Override
  public EventLoop caller() {
    return world.placement();
  }

  @Override
  public String nameOf(EventLoop loop) {
    return ((TurnedLoop) loop).name;
  }

  @Override
  public Runnable later(long delayNanos, Runnable action) {
    world.checkThread(wire);
    World.Timer timer = world.later(wire, delayNanos, () -> {
      try {
        action.run();
      } catch (RuntimeException | Error thrown) {
        world.fail(thrown); // Netty would keep it in the timer's future, which nobody reads
      }
    });
    return timer::cancel;
  }

  @Override
  public boolean allowsBlockingCode() {
    return allowsBlockingCode;
  }

  @Override
  public void onWarning(String warning) {
    hint = hint.isEmpty() ? ". Perhaps this is why: " + warning : hint;
  }

  /** A sentence to append about the first warning, or "". */
  String hint() {
    return hint;
  }

  @Override
  public void onConnect(String node) {
    world.faultTargets.use(node);
  }

  @Override
  public void onWrite(String from, String to, Supplier<String> text) {
    if (world.turning().isTelling()) {
      world.turning().tell(from, "writes to '" + to + "': " + text.get());
    }
  }

  @Override
  public Set<Thread> shutdownHooks() {
    return RealTimers.running().shutdown.hooks;
  }

  @Override
  public void checkHooksMayChange() {
    RealTimers.running().shutdown.checkHooksMayChange();
  }

  @Override
  public Error exit(int status) {
    TurnedLoop loop = RealTimers.running();
    if (!world.isNode(loop)) {
      return new AssertionError("System.exit outside all nodes would end the JVM of the tests:"
          + " start this code with world.node(name).run(...)");
    } else if (!loop.isDead()) {
      world.node(loop.name).exit(loop, status);
    }
    return new Shutdown.Exit();
  }

  @Override
  public boolean isInHook() {
    return Thread.currentThread() instanceof Shutdown.Hook;
  }

  @Override
  public void waitInHook(BooleanSupplier isOver, long nanos) {
    ((Shutdown.Hook) Thread.currentThread()).park(isOver, nanos);
  }

  @Override
  public void afterTask(Runnable action) {
    world.afterTask.add(action);
  }
}
