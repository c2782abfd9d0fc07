package dev.understudy.sockets;

import dev.understudy.sim.SocketLayer;
import dev.understudy.sim.World;
import dev.understudy.sockets.internal.agent.Rule;
import dev.understudy.sockets.internal.process.Call;
import dev.understudy.sockets.internal.process.NodeTime;
import dev.understudy.sockets.internal.process.SimulatedJvm;
import dev.understudy.sockets.internal.tcp.Hosts;
import dev.understudy.sockets.internal.traffic.Event;
import io.netty.util.concurrent.Ticker;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.Cleaner;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/**
 * The clocks, random numbers and names that rewritten classes use in place of the JDK's. In a task
 * of a world with sockets they are those of the running node; everywhere else they are the JDK's.
 * This class is public only because those classes call it. Tests do not.
 */
public final class Ambient {
  private static final ThreadLocal<Boolean> EXPECTS_CLIENT = ThreadLocal.withInitial(() -> false);

  private Ambient() {}

  /** The layer whose task this thread runs, or null. */
  static Layer running() {
    return SocketLayer.running() instanceof Layer layer && !SimulatedJvm.isOutside() ? layer : null;
  }

  /** The layer whose clock this thread sees, or null. */
  private static Layer timed() {
    return SocketLayer.shared() instanceof Layer layer && !SimulatedJvm.isOutside()
        ? layer
        : running();
  }

  /**
   * The layer from whose seed this thread draws, or null. A static initializer runs in the first
   * world only, so a draw of it would shift all later numbers of that one run.
   */
  private static Layer seeded() {
    Layer layer = timed();
    return layer == null || layer.jvm.isInitializingClass() ? null : layer;
  }

  // Clocks

  /** In place of {@link System#nanoTime}. */
  public static long nanoTime() {
    Layer layer = timed();
    return layer == null ? System.nanoTime() : layer.platform.caller().ticker().nanoTime();
  }

  /** In place of {@link Ticker#systemTicker}. */
  public static Ticker systemTicker() {
    Layer layer = seeded(); // a static field would keep the ticker of the first world
    return layer == null ? Ticker.systemTicker() : layer.platform.caller().ticker();
  }

  /** In place of {@link System#currentTimeMillis}. */
  public static long currentTimeMillis() {
    return timed() == null ? System.currentTimeMillis() : now().toEpochMilli();
  }

  /** In place of {@link Instant#now()}. */
  public static Instant now() {
    Layer layer = timed();
    return layer == null ? Instant.now() : layer.platform.wallTime();
  }

  /** In place of {@link Clock#system}. One from a task tells the time of the node that reads it. */
  public static Clock system(ZoneId zone) {
    InstantSource ambient = Ambient::now;
    return timed() == null ? Clock.system(zone) : ambient.withZone(zone);
  }

  /** Precedes the reading of a clock. */
  public static Clock exchanged(Clock clock) {
    return (Clock) exchanged((InstantSource) clock);
  }

  /** Precedes the reading of a clock. */
  public static InstantSource exchanged(InstantSource clock) {
    return timed() == null ? clock : NodeTime.insteadOf(clock, Ambient::now);
  }

  /** Follows a call such as {@code LocalDate.now(zone)}. */
  public static Object corrected(ZoneId zone, Object real) {
    return timed() == null || real == null ? real : NodeTime.now(real.getClass(), system(zone));
  }

  /** Follows a call that has taken the machine's time or a seed, and gives the result the node's. */
  @SuppressWarnings("JavaUtilDate")
  public static Object corrected(Object real) {
    if (timed() == null) {
      return real;
    } else if (real instanceof SplittableRandom) {
      return new SplittableRandom(seed());
    } else if (real instanceof Random random) {
      random.setSeed(seed());
    } else if (real instanceof Date date) {
      date.setTime(currentTimeMillis());
    } else if (real instanceof Calendar calendar) {
      calendar.setTimeInMillis(currentTimeMillis());
    } else {
      return corrected(ZoneId.systemDefault(), real);
    }
    return real;
  }

  /** In place of {@link CompletableFuture#orTimeout}. */
  public static <T> CompletableFuture<T> orTimeout(
      CompletableFuture<T> future, long delay, TimeUnit unit) {
    return running() == null
        ? future.orTimeout(delay, unit)
        : limited(future, delay, unit, () -> future.completeExceptionally(new TimeoutException()));
  }

  /** In place of {@link CompletableFuture#completeOnTimeout}. */
  public static <T> CompletableFuture<T> completeOnTimeout(
      CompletableFuture<T> future, T value, long delay, TimeUnit unit) {
    return running() == null
        ? future.completeOnTimeout(value, delay, unit)
        : limited(future, delay, unit, () -> future.complete(value));
  }

  private static <T> CompletableFuture<T> limited(
      CompletableFuture<T> future, long delay, TimeUnit unit, Runnable onTimeout) {
    ScheduledFuture<?> timer = running().platform.caller().schedule(onTimeout, delay, unit);
    var _ = future.whenComplete((result, failure) -> timer.cancel(false));
    return future;
  }

  // Chance

  /** In place of {@link Math#random}. */
  public static double random() {
    Layer layer = seeded();
    return layer == null ? Math.random() : layer.caller().random().nextDouble();
  }

  /** In place of {@link UUID#randomUUID}. */
  public static UUID randomUUID() {
    Layer layer = seeded();
    if (layer == null) {
      return UUID.randomUUID();
    }
    RandomGenerator random = layer.caller().random();
    long version4 = (random.nextLong() & ~0xF000L) | 0x4000L;
    return new UUID(version4, (random.nextLong() >>> 2) | Long.MIN_VALUE);
  }

  /** The seed of a generator that is created without one. */
  public static long seed() {
    return generator(ThreadLocalRandom.current()).nextLong();
  }

  /** Links a call such as {@code nextInt(6)} on one of the JDK's generators. */
  public static CallSite draw(MethodHandles.Lookup caller, String name, MethodType type)
      throws ReflectiveOperationException {
    MethodHandle draw =
        caller.findVirtual(RandomGenerator.class, name, type.dropParameterTypes(0, 1));
    MethodHandle choose = MethodHandles.lookup()
        .findStatic(
            Ambient.class, "generator", MethodType.methodType(RandomGenerator.class, Random.class));
    return new ConstantCallSite(MethodHandles.filterArguments(draw, 0, choose).asType(type));
  }

  private static RandomGenerator generator(Random real) {
    boolean isUnseeded = real instanceof ThreadLocalRandom || real.getClass() == SecureRandom.class;
    Layer layer = isUnseeded ? seeded() : null;
    return layer == null ? real : layer.caller().random();
  }

  // Vert.x

  /** The next {@link #register} on this thread is for a client of a world, even outside a task. */
  static void expectClient() {
    EXPECTS_CLIENT.set(running() == null);
  }

  /** Vert.x closes a client when the garbage collector finds it, at a time that no seed decides. */
  public static Cleaner.Cleanable register(Cleaner real, Object watched, Runnable action) {
    boolean isExpected = EXPECTS_CLIENT.get();
    EXPECTS_CLIENT.remove();
    boolean isOfVertx = watched.getClass().getName().startsWith("io.vertx.");
    if (!isOfVertx || (!isExpected && running() == null)) {
      return real.register(watched, action);
    }
    AtomicBoolean isDone = new AtomicBoolean();
    return () -> {
      if (!isDone.getAndSet(true)) {
        action.run();
      }
    };
  }

  /** A worker verticle runs on its node's loop: its own queue would bypass the network's faults. */
  public static ThreadingModel getThreadingModel(DeploymentOptions options) {
    ThreadingModel model = options.getThreadingModel();
    Layer layer = running();
    return model == ThreadingModel.WORKER && layer != null && layer.platform.allowsBlockingCode()
        ? ThreadingModel.EVENT_LOOP
        : model;
  }

  /** Precedes the deployment of a verticle with virtual threads. */
  public static void refuseVirtualThreads(Vertx vertx) {
    if (World.simulates(vertx)) {
      throw SimulatedJvm.noted(
          new UnsupportedOperationException("a virtual-thread verticle would have a real"
              + " thread and clock in a simulated world: deploy it with ThreadingModel.EVENT_LOOP, or"
              + " test it on an ordinary Vertx"));
    }
  }

  /** In place of the {@code executeBlocking} that fetches entropy for session ids. */
  public static Future<?> reseed(Vertx vertx, Callable<?> entropy, boolean ordered) {
    return running() == null
        ? vertx.executeBlocking(entropy, ordered)
        : Future.succeededFuture(new byte[] {1}); // a world draws from its own seed
  }

  /** In place of a concurrent set whose order depends on identity hashes. */
  public static <T> Set<T> newOrderedSet() {
    return new CopyOnWriteArraySet<>();
  }

  /** In place of a set of identities, which gets the order in which they were added. */
  public static <T> Set<T> newSetFromMap(Map<T, Boolean> identities) {
    List<T> order = new ArrayList<>();
    return new AbstractSet<>() {
      @Override
      public boolean add(T element) {
        return identities.put(element, true) == null && order.add(element);
      }

      @Override
      public Iterator<T> iterator() {
        return order.iterator();
      }

      @Override
      public int size() {
        return order.size();
      }
    };
  }

  /** Keeps the exception behind a router's status 500 among the HTTP events. */
  public static void onRouteFailure(int status, Throwable cause) {
    Layer layer = running();
    if (layer != null && status >= 500 && cause != null) {
      String topic = "a route fails with " + status + ": " + cause.getClass().getName();
      String detail = cause.getMessage() == null ? "" : ": " + cause.getMessage();
      layer.log().note(layer.caller().name, new Event.Remark(topic, detail));
    }
  }

  // The real machine

  /** The running layer, unless its task is blocking code that may reach the real machine. */
  static Layer confined() {
    Layer layer = running();
    return layer == null || layer.jvm.isInBlockingCode() ? null : layer;
  }

  /** Precedes a call of this class that would open a real socket. */
  public static void refuse(String type) {
    if (confined() != null && type.equals(Vertx.class.getName())) {
      throw SimulatedJvm.noted(
          new UnsupportedOperationException("a new Vertx would have real threads and"
              + " sockets in a simulated world: use the Vertx that run(...) gives the process, or the"
              + " builder that boot(...) gives it"));
    } else if (confined() != null) {
      throw SimulatedJvm.noted(
          new UnsupportedOperationException(type + " would open a real socket in a simulated"
              + " world: use a client or server of Vert.x, or call world.allowBlockingCode() and"
              + " move this call into executeBlocking"));
    } else if (running() != null) {
      running().jvm.expectRealThreads();
    }
  }

  /** Precedes a call that hands work to another thread, or changes a real file. */
  public static void permit(String call) {
    Layer layer = running();
    if (layer != null && call.matches("java\\.n?io\\..*")) {
      layer.jvm.permitFile(call);
    } else if (layer != null) {
      layer.jvm.permitThread(call);
    }
  }

  /** Links a call of a method that hands work on, waits or exits, by the rule of this name. */
  public static CallSite intercept(
      MethodHandles.Lookup caller, String name, MethodType type, String rule, MethodHandle method)
      throws ReflectiveOperationException {
    return new ConstantCallSite(Call.link(Rule.valueOf(rule), name, type, method));
  }

  /** Precedes the use of a static field by the user's code. */
  public static void onStaticField(String field, MethodHandle getter) {
    Layer layer = running();
    if (layer != null) {
      layer.jvm.onStaticField(field, getter);
    }
  }

  /** Precedes a call that waits for some time. */
  public static void await(String call) {
    Layer layer = running();
    if (layer != null) {
      layer.jvm.onRealDelay(call, call.endsWith("sleep"));
    }
  }

  /** Precedes the opening of a URL. */
  public static URL check(URL url) {
    if (confined() != null && List.of("http", "https", "ftp").contains(url.getProtocol())) {
      refuse("java.net.URL");
    }
    return url;
  }

  /** In place of {@link InetAddress#getAllByName}. */
  public static InetAddress[] getAllByName(String name) throws UnknownHostException {
    Layer layer = confined();
    if (layer == null && running() != null && running().isNode(name)) {
      running()
          .warnings()
          .warn("blocking code looks for '" + name + "' in the real network, because the JDK's"
              + " sockets cannot reach a node: use a client of Vert.x");
    }
    return layer == null || name == null || name.isEmpty()
        ? InetAddress.getAllByName(name)
        : layer.resolve(layer.platform.caller(), name).toArray(InetAddress[]::new);
  }

  /** In place of {@link InetAddress#getByName}. */
  public static InetAddress getByName(String name) throws UnknownHostException {
    return running() == null ? InetAddress.getByName(name) : getAllByName(name)[0];
  }

  /** In place of {@link InetAddress#getLocalHost}. */
  public static InetAddress getLocalHost() throws UnknownHostException {
    Layer layer = confined();
    return layer == null
        ? InetAddress.getLocalHost()
        : Hosts.withName(layer.caller().name, layer.caller().address.getAddress());
  }

  /** In place of {@link InetAddress#getHostName}. A world has no reverse lookup. */
  public static String getHostName(InetAddress address) {
    return confined() == null
        ? address.getHostName()
        : new InetSocketAddress(address, 0).getHostString();
  }

  /** In place of {@link InetAddress#getCanonicalHostName}. */
  public static String getCanonicalHostName(InetAddress address) {
    return confined() == null ? address.getCanonicalHostName() : getHostName(address);
  }

  /** In place of {@link InetSocketAddress#getHostName}. */
  public static String getHostName(InetSocketAddress address) {
    return confined() == null ? address.getHostName() : address.getHostString();
  }

  /** Resolves the name for a constructor that would ask the machine's resolver. */
  public static String literal(String name) {
    try {
      return name == null || confined() == null ? name : getByName(name).getHostAddress();
    } catch (UnknownHostException unknown) {
      throw new IllegalArgumentException(unknown.getMessage(), unknown);
    }
  }
}
