package shop;

import io.netty.util.HashedWheelTimer;
import io.netty.util.concurrent.Ticker;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.FileWriter;
import java.lang.ref.Cleaner;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URL;
import java.net.http.HttpClient;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import javax.net.SocketFactory;

/** A user's code with each call that the agent rewrites. The receivers are mocks. */
@SuppressWarnings({"JavaUtilDate", "JavaTimeDefaultTimeZone", "AddressSelection"})
public final class EveryCall implements Callable<List<Callable<?>>> {
  private final Function<Class<?>, Object> mocks;
  private final Path file;

  /** Some calls write the file. */
  public EveryCall(Function<Class<?>, Object> mocks, Path file) {
    this.mocks = mocks;
    this.file = file;
  }

  @Override
  public List<Callable<?>> call() {
    return List.of(clocks(), chance(), network(), threadsAndFiles(), handOffsAndWaits()).stream()
        .flatMap(List::stream)
        .toList();
  }

  private List<Callable<?>> clocks() {
    return List.of(
        () -> System.nanoTime() + System.currentTimeMillis(),
        () -> Instant.now(),
        Instant::now,
        () -> LocalDate.now(),
        LocalDate::now,
        () -> ZonedDateTime.now(ZoneOffset.UTC),
        () -> Year.now(),
        () -> Clock.systemUTC(),
        () -> mock(Clock.class).instant(),
        Clock::systemDefaultZone,
        () -> LocalDateTime.now(mock(Clock.class)),
        mock(Clock.class)::millis,
        () -> mock(InstantSource.class).instant(),
        () -> new Date(),
        Date::new,
        () -> Calendar.getInstance(),
        () -> new GregorianCalendar(Locale.ROOT),
        () -> Ticker.systemTicker());
  }

  private List<Callable<?>> chance() {
    return List.of(
        () -> Math.random(),
        () -> UUID.randomUUID(),
        UUID::randomUUID,
        () -> new Random(),
        () -> new SplittableRandom(),
        SplittableRandom::new,
        () -> ThreadLocalRandom.current().nextInt(6),
        () -> mock(Random.class).nextInt(6),
        mock(SecureRandom.class)::nextLong);
  }

  private List<Callable<?>> network() {
    return List.of(
        () -> InetAddress.getByName("127.0.0.1"),
        () -> InetAddress.getAllByName("127.0.0.1"),
        () -> InetAddress.getLocalHost(),
        () -> mock(InetAddress.class).getHostName(),
        () -> mock(InetAddress.class).getCanonicalHostName(),
        () -> mock(InetSocketAddress.class).getHostName(),
        () -> new InetSocketAddress("127.0.0.1", 80),
        () -> mock(URL.class).openConnection(),
        () -> new Socket(),
        () -> SocketChannel.open(),
        () -> mock(SelectorProvider.class).openSocketChannel(),
        () -> mock(SocketFactory.class).createSocket(),
        () -> mock(HttpClient.class).send(null, null),
        () -> Vertx.vertx(),
        () -> mock(DeploymentOptions.class).getThreadingModel());
  }

  @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"})
  private List<Callable<?>> threadsAndFiles() {
    CompletableFuture<String> future = mock(CompletableFuture.class);
    return List.of(
        () -> future.orTimeout(1, TimeUnit.DAYS),
        () -> future.completeOnTimeout("late", 1, TimeUnit.DAYS),
        () -> future.thenApplyAsync(String::strip),
        () -> CompletableFuture.delayedExecutor(1, TimeUnit.DAYS),
        () -> mock(Cleaner.class).register(this, () -> {}),
        () -> mock(ExecutorService.class).submit(() -> 1),
        () -> mock(ScheduledThreadPoolExecutor.class).schedule(() -> 1, 1, TimeUnit.DAYS),
        () -> {
          Thread.sleep(0);
          LockSupport.parkNanos(0);
          mock(Thread.class).start();
          Thread.startVirtualThread(() -> {}).join();
          mock(Timer.class).schedule(null, 1);
          new FileWriter(file.toFile(), StandardCharsets.UTF_8).close();
          return Files.size(Files.writeString(file, "bear"));
        });
  }

  @SuppressWarnings("unchecked")
  private List<Callable<?>> handOffsAndWaits() {
    return List.of(
        () -> mock(Runtime.class).removeShutdownHook(null),
        () -> mock(ForkJoinTask.class).fork(),
        () -> mock(HashedWheelTimer.class).newTimeout(null, 1, TimeUnit.DAYS),
        () -> mock(SubmissionPublisher.class).submit(1),
        () -> mock(CompletableFuture.class).join(),
        () -> mock(ExecutorService.class).shutdownNow(),
        () -> mock(CyclicBarrier.class).await(),
        () -> mock(Lock.class).tryLock(1, TimeUnit.DAYS),
        () -> {
          new Thread(() -> {}).join();
          return true;
        },
        () -> mock(CountDownLatch.class).await(1, TimeUnit.DAYS),
        () -> {
          LockSupport.unpark(null);
          return mock(Future.class).await();
        });
  }

  private <T> T mock(Class<T> type) {
    return type.cast(mocks.apply(type));
  }
}
