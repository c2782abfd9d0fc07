package dev.understudy.sockets;

import dev.understudy.sim.SocketLayer;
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
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The clocks, random numbers and names that rewritten classes use in place of the JDK's. In a task
 * of a world with sockets they are those of the running node; everywhere else they are the JDK's.
 * This class is public only because those classes call it. Tests do not.
 */
public final class Ambient {
  private static final ThreadLocal<Boolean> IS_OUTSIDE = ThreadLocal.withInitial(() -> false);
  private static final ThreadLocal<Boolean> EXPECTS_CLIENT = ThreadLocal.withInitial(() -> false);

  private Ambient() {}

  /** The layer whose task this thread runs, or null. */
  private static Layer running() {
    return SocketLayer.running() instanceof Layer layer && !IS_OUTSIDE.get() ? layer : null;
  }

  /** Runs work that the whole JVM shares, and that therefore must not draw from one world's seed. */
  static <T> T outsideTheWorld(Supplier<T> work) {
    IS_OUTSIDE.set(true);
    try {
      return work.get();
    } finally {
      IS_OUTSIDE.remove();
    }
  }

  // Clocks

  /** In place of {@link System#nanoTime}. */
  public static long nanoTime() {
    return running() == null ? System.nanoTime() : systemTicker().nanoTime();
  }

  /** In place of {@link Ticker#systemTicker}. */
  public static Ticker systemTicker() {
    Layer layer = running();
    return layer == null ? Ticker.systemTicker() : layer.platform.caller().ticker();
  }

  /** In place of {@link System#currentTimeMillis}. */
  public static long currentTimeMillis() {
    return running() == null ? System.currentTimeMillis() : now().toEpochMilli();
  }

  /** In place of {@link Instant#now()}. */
  public static Instant now() {
    Layer layer = running();
    return layer == null ? Instant.now() : layer.platform.wallTime();
  }

  /** In place of {@link Clock#systemUTC}. */
  public static Clock systemUTC() {
    return system(ZoneOffset.UTC);
  }

  /** In place of {@link Clock#systemDefaultZone}. */
  public static Clock systemDefaultZone() {
    return system(ZoneId.systemDefault());
  }

  /** In place of {@link Clock#system}. One from a task tells the time of the node that reads it. */
  public static Clock system(ZoneId zone) {
    InstantSource ambient = Ambient::now;
    return running() == null ? Clock.system(zone) : ambient.withZone(zone);
  }

  // Chance

  /** In place of {@link Math#random}. */
  public static double random() {
    Layer layer = running();
    return layer == null ? Math.random() : layer.caller().random().nextDouble();
  }

  /** In place of {@link UUID#randomUUID}. */
  public static UUID randomUUID() {
    return running() == null
        ? UUID.randomUUID()
        : new UUID((seed() & ~0xF000L) | 0x4000L, (seed() >>> 2) | Long.MIN_VALUE); // version 4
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
    Layer layer = isUnseeded ? running() : null;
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

  // The real machine

  /** Keeps a refusal among the HTTP events, because a router turns it into a bare status 500. */
  static <E extends RuntimeException> E noted(E refusal) {
    Layer layer = running();
    if (layer != null) {
      layer.caller().hosts.log.note(layer.caller().name, refusal.getMessage());
    }
    return refusal;
  }

  /** The running layer, unless its task is blocking code that may reach the real machine. */
  private static Layer confined() {
    Layer layer = running();
    return layer == null || layer.isInBlockingCode() ? null : layer;
  }

  /** Precedes a call of this class that would open a real socket. */
  public static void refuse(String type) {
    if (confined() != null) {
      throw noted(
          new UnsupportedOperationException(type + " would open a real socket in a simulated"
              + " world: use a client or server of Vert.x, or call world.allowBlockingCode() and"
              + " move this call into executeBlocking"));
    }
  }

  /** Precedes a call that hands work to another thread, or changes a real file. */
  public static void permit(String call) {
    Layer layer = running();
    if (layer != null && !layer.platform.allowsBlockingCode() && !isInitializingClass()) {
      throw noted(new UnsupportedOperationException(call + " would leave the simulated world"
          + " for a real thread or file: hand the verticle a stand-in, or call"
          + " world.allowBlockingCode(). No seed decides what another thread does"));
    }
  }

  /** A class whose initializer has failed is lost for the whole JVM. */
  private static boolean isInitializingClass() {
    return StackWalker.getInstance()
        .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
  }

  /** Precedes the opening of a URL. */
  public static URL check(URL url) {
    if (List.of("http", "https", "ftp").contains(url.getProtocol())) {
      refuse("java.net.URL");
    }
    return url;
  }

  /** In place of {@link InetAddress#getAllByName}. */
  public static InetAddress[] getAllByName(String name) throws UnknownHostException {
    Layer layer = confined();
    return layer == null || name == null || name.isEmpty()
        ? InetAddress.getAllByName(name)
        : layer.resolve(layer.platform.caller(), name).toArray(InetAddress[]::new);
  }

  /** In place of {@link InetAddress#getByName}. */
  public static InetAddress getByName(String name) throws UnknownHostException {
    return getAllByName(name)[0];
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
