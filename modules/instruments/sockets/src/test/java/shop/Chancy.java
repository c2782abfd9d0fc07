package shop;

import io.vertx.core.Vertx;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A user's code that asks the machine. It has its own package, because the agent leaves ours alone. */
public final class Chancy {
  private static final SecureRandom SECRETS = new SecureRandom();

  private Chancy() {}

  /** The time, read in several ways. */
  @SuppressWarnings({"JavaUtilDate", "JavaTimeDefaultTimeZone"})
  public static List<Instant> times() {
    Supplier<Instant> reference = Instant::now;
    Supplier<Date> date = Date::new;
    return List.of(
        Instant.now(),
        reference.get(),
        Clock.system(ZoneOffset.UTC).instant(),
        OffsetDateTime.now().toInstant(),
        OffsetDateTime.now(ZoneOffset.UTC).toInstant(),
        new Date().toInstant(),
        date.get().toInstant(),
        Calendar.getInstance().toInstant(),
        new GregorianCalendar(TimeZone.getTimeZone("UTC")).toInstant());
  }

  /** The monotonic clock. */
  public static long nanoTime() {
    return System.nanoTime();
  }

  /** The wall clock. */
  public static long currentTimeMillis() {
    return System.currentTimeMillis();
  }

  /** What a main method would do. */
  public static Vertx newVertx() {
    return Vertx.vertx();
  }

  /** Random values, drawn in several ways. */
  public static List<Object> draws() {
    Random local = ThreadLocalRandom.current();
    LongSupplier reference = SECRETS::nextLong;
    return List.of(
        reference.getAsLong(),
        new SplittableRandom().nextLong(),
        UUID.randomUUID(),
        Math.random(),
        new Random().nextLong(),
        local.nextLong(),
        ThreadLocalRandom.current().nextDouble(1, 2),
        SECRETS.nextLong());
  }

  /** The first number of a generator with a seed of its own. */
  public static long seeded() {
    return new Random(7).nextLong();
  }

  /** The address of a name, looked up in two ways. */
  public static List<String> lookUp(String name) throws IOException {
    return List.of(
        InetAddress.getByName(name).getHostAddress(),
        new InetSocketAddress(name, 80).getAddress().getHostAddress());
  }

  /** Ways out of a task: to another thread, or to this file. */
  public static List<Callable<?>> escapes(Path file) {
    return List.of(
        () -> CompletableFuture.supplyAsync(() -> 1).join(),
        () -> ForkJoinPool.commonPool().submit(() -> 1).get(),
        () -> {
          Thread thread = new Thread(() -> {});
          thread.start();
          thread.join();
          return thread;
        },
        () -> CompletableFuture.completedFuture(1).thenApplyAsync(one -> one).join(),
        () -> {
          Thread thread = new Thread(() -> {});
          List.of(thread).forEach(Thread::start);
          thread.join();
          return thread;
        },
        () -> Thread.startVirtualThread(() -> {}).join(Duration.ofDays(1)),
        () -> Thread.ofVirtual().start(() -> {}).join(Duration.ofDays(1)),
        () -> Files.writeString(file, "bear"),
        () -> {
          new FileOutputStream(file.toFile()).close();
          return file;
        });
  }

  /** Opens a real port on loopback, and closes it. */
  public static boolean listen() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    }
  }
}
