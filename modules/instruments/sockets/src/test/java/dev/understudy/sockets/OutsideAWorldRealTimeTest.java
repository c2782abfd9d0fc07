package dev.understudy.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.withSettings;

import dev.understudy.sim.World;
import dev.understudy.sockets.internal.agent.Rule;
import io.netty.util.concurrent.Ticker;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.metrics.MetricsOptions;
import io.vertx.core.spi.metrics.VertxMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.Answers;
import org.mockito.ScopedMock;
import org.mockito.stubbing.Answer;
import shop.Chancy;
import shop.EveryCall;

/** The agent changes nothing that an ordinary test can observe. */
class OutsideAWorldRealTimeTest {
  private static final List<Class<?>> WITH_STATIC_METHODS = List.of(
      Instant.class,
      Clock.class,
      LocalDate.class,
      LocalDateTime.class,
      ZonedDateTime.class,
      Year.class,
      Calendar.class,
      Ticker.class,
      UUID.class,
      InetAddress.class,
      SocketChannel.class,
      CompletableFuture.class,
      Vertx.class);

  private static final List<Class<?>> CONSTRUCTED = List.of(
      Date.class, GregorianCalendar.class, Random.class, SplittableRandom.class, Socket.class);

  @TempDir
  Path folder;

  @BeforeAll
  static void attachTheAgent() {
    World.fromSeed(1).withSockets().close();
    Chancy.draws(); // or the JDK would keep a mock as the generator of Math.random
  }

  @Test
  @DisplayName("EveryCall has a call for each pattern of each rule")
  void complete() throws IOException {
    List<String> calls = new ArrayList<>();
    try (InputStream file = EveryCall.class.getResourceAsStream("EveryCall.class")) {
      for (PoolEntry entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
        if (entry instanceof MemberRefEntry call) {
          calls.add(call.owner().asInternalName() + "." + call.name() + call.type());
        }
      }
    }
    for (Rule rule : Rule.values()) {
      assertThat(rule.patterns)
          .filteredOn(pattern -> !pattern.startsWith("kotlinx")) // not on the class path
          .allSatisfy(pattern -> assertThat(calls).as(pattern).anyMatch(it -> it.matches(pattern)));
    }
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName("Mocks see the same calls from a rewritten class as from the original")
  void mocks() throws Exception {
    assertThat(seenByMocks(EveryCall.class))
        .isEqualTo(seenByMocks(original()))
        .contains("LocalDate.now[]", "new Random[]", "InetAddress.getByName[String]");
  }

  @Tag("thorough")
  @Test
  @DisplayName("The same holds while another thread is in a task of a world, and shares its clock")
  void parallel() throws Exception {
    CompletableFuture<Void> isInTask = new CompletableFuture<>();
    CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    CompletableFuture<Void> otherTest = CompletableFuture.runAsync(
        () -> {
          try (World world = World.fromSeed(1).shareClockAndRandom()) {
            world.node("rome").run(vertx -> {
              isInTask.complete(null);
              return Future.succeededFuture(mayGoOn.join());
            });
          }
        },
        Thread.ofPlatform().daemon()::start);
    CompletableFuture.anyOf(isInTask, otherTest).join();
    try {
      assertThat(seenByMocks(EveryCall.class)).isEqualTo(seenByMocks(original()));
      // Mockito cannot mock these. This class is not rewritten, so it reads the machine.
      assertBetweenTwoReadings(System::nanoTime, Chancy::nanoTime);
      assertBetweenTwoReadings(System::currentTimeMillis, Chancy::currentTimeMillis);
      assertThat(Chancy.draws()).doesNotContainAnyElementsOf(Chancy.draws());
    } finally {
      mayGoOn.complete(null);
      otherTest.join();
    }
  }

  private static void assertBetweenTwoReadings(LongSupplier real, LongSupplier rewritten) {
    long before = real.getAsLong();
    assertThat(rewritten.getAsLong()).isBetween(before, real.getAsLong());
  }

  @Test
  @DisplayName("No system property is set while a Vertx is built")
  void properties() {
    Map<Object, Object> before = Map.copyOf(System.getProperties());
    List<Object> during = new ArrayList<>();
    try (World world = World.fromSeed(1)) {
      world
          .node("rome")
          .boot(builder -> Future.succeededFuture(builder
              .with(new VertxOptions().setMetricsOptions(new MetricsOptions().setEnabled(true)))
              .withMetrics(options -> new VertxMetrics() {
                @Override
                public void vertxCreated(Vertx vertx) {
                  during.addAll(System.getProperties().keySet());
                }
              })
              .build()));
    }
    during.removeAll(before.keySet());
    assertThat(during).noneMatch(key -> key.toString().startsWith("vertx."));
  }

  /** What the mocks were asked, and the class of each result. */
  private List<String> seenByMocks(Class<?> code) throws Exception {
    List<String> seen = new ArrayList<>();
    Answer<?> recorder = call -> {
      seen.add(call.getMethod().getDeclaringClass().getSimpleName() + "."
          + call.getMethod().getName() + typesOf(Arrays.asList(call.getArguments())));
      // Mockito's default for a future calls completedFuture, which is mocked too.
      boolean isFuture = CompletionStage.class.isAssignableFrom(call.getMethod().getReturnType());
      return isFuture ? null : Answers.RETURNS_DEFAULTS.answer(call);
    };
    Function<Class<?>, Object> mocks = type -> {
      int before = seen.size();
      Object made = mock(type, recorder);
      seen.subList(before, seen.size()).clear(); // Mockito draws a name for each new class
      return made;
    };
    Callable<?> source = (Callable<?>)
        code.getConstructor(Function.class, Path.class).newInstance(mocks, folder.resolve("toy"));
    for (Object call : (List<?>) source.call()) {
      seen.add("result " + typesOf(Arrays.asList(withMocks((Callable<?>) call, recorder, seen))));
    }
    return seen;
  }

  private static Object withMocks(Callable<?> call, Answer<?> recorder, List<String> seen)
      throws Exception {
    List<ScopedMock> scope = new ArrayList<>();
    try {
      WITH_STATIC_METHODS.forEach(type -> scope.add(mockStatic(type, recorder)));
      CONSTRUCTED.forEach(type -> scope.add(mockConstruction(
          type,
          withSettings().defaultAnswer(recorder),
          (made, how) -> seen.add("new " + type.getSimpleName() + typesOf(how.arguments())))));
      return call.call();
    } finally {
      scope.forEach(ScopedMock::close);
    }
  }

  private static List<String> typesOf(List<?> values) {
    return values.stream()
        .map(value -> value == null || value.getClass().isHidden()
            ? "?"
            : value.getClass().getSimpleName())
        .toList();
  }

  /** The class as it was compiled: the agent leaves a loader alone that is no child of its own. */
  private static Class<?> original() throws IOException {
    ClassLoader ours = EveryCall.class.getClassLoader();
    try (InputStream file = ours.getResourceAsStream("shop/EveryCall.class")) {
      byte[] bytes = file.readAllBytes();
      return new ClassLoader(null) {
        final Class<?> copy = defineClass(EveryCall.class.getName(), bytes, 0, bytes.length);

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
          return EveryCall.class.getClassLoader().loadClass(name);
        }
      }.copy;
    }
  }
}
