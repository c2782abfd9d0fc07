package dev.understudy.coach;

import dev.understudy.coach.SkippedTests.Skipped;
import dev.understudy.coach.internal.JudgedProperties;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** One run of a learner's tests, from freshly loaded classes, up to the first failure. */
final class TestsRun implements TestExecutionListener, JudgedProperties.Observer {
  private static final int MAX_LINE = 400;

  /** Held, because a logger that is collected forgets its level. */
  private static final Logger JQWIK = Logger.getLogger("net.jqwik.engine");

  enum Role {
    /** Looks for a failure, and shrinks it. */
    SEARCH,
    /** Looks for the same failure again. */
    REPEAT,
    /** The same, but a broken subject gives the right answers. */
    CONTROL
  }

  /**
   * A test that failed, or a class whose set-up did.
   *
   * @param mixUps lines that each begin with a line break
   */
  record Failed(TestIdentifier test, String text, String mixUps) {}

  private final Search search = Search.current();
  private final Class<?> type;
  private final long seed;
  private final Role role;
  private final Predicate<UniqueId> counts;

  private final Deque<TestIdentifier> running = new ArrayDeque<>(); // the innermost first
  private final Set<Method> ran = new HashSet<>();
  private List<Object> sample = List.of();
  private List<Skipped> skipped = List.of();

  // A test may call its subject from other threads.
  private final AtomicLong calls = new AtomicLong();
  private volatile Optional<Failed> failure = Optional.empty();
  private volatile boolean hasShownFlaw;
  private volatile boolean endsCalls;

  /** Prepares a run of the tests that count. */
  TestsRun(Class<?> type, long seed, Role role, Predicate<UniqueId> counts) {
    this.type = type;
    this.seed = seed;
    this.role = role;
    this.counts = counts;
  }

  /** Runs them on this thread. */
  void play() {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (OwnClasses fresh = OwnClasses.in(
        Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
      Thread.currentThread().setContextClassLoader(fresh);
      Class<?> tests = fresh.loadClass(type.getName());
      for (String engine : List.of("junit-jupiter", "jqwik")) {
        JudgedProperties.during(
            this, () -> SuiteRun.launcher().execute(request(tests, engine), this));
        if (isDecided()) {
          return;
        }
      }
      skipped = SkippedTests.in(tests, ran);
    } catch (IOException | URISyntaxException | ClassNotFoundException broken) {
      throw new ExerciseException("cannot load " + type.getName() + " again", broken);
    } finally {
      endsCalls = true;
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  Optional<Failed> failure() {
    return failure;
  }

  synchronized int ran() {
    return ran.size();
  }

  List<Skipped> skipped() {
    return skipped;
  }

  /** The innermost test or class that counts, and has begun but not ended. */
  synchronized Optional<TestIdentifier> unfinished() {
    return running.stream()
        .filter(test -> counts.test(test.getUniqueIdObject()))
        .findFirst();
  }

  long calls() {
    return calls.get();
  }

  boolean hasShownFlaw() {
    return hasShownFlaw;
  }

  /** No filter reaches one case of a parameterized or dynamic test, so its first call ends it. */
  void onCall() {
    if (endsCalls || Aside.isAbandoned()) {
      throw new AssertionError("the judge has ended this test");
    }
    calls.incrementAndGet();
  }

  boolean showsFlaw() {
    if (role != Role.CONTROL) {
      hasShownFlaw = true;
    }
    return role != Role.CONTROL;
  }

  /** For one engine, or the class path would decide which test fails first. */
  private LauncherDiscoveryRequest request(Class<?> tests, String engine) {
    PostDiscoveryFilter filter = test -> FilterResult.includedIf(counts.test(test.getUniqueId()));
    List<ClassSelector> classes = Stream.of(tests.getNestMembers())
        .sorted(Comparator.comparing(Class::getName))
        .map(DiscoverySelectors::selectClass)
        .toList();
    return request(classes, engine).filters(filter).build();
  }

  /** A request with which jqwik prints nothing and writes no file. */
  static LauncherDiscoveryRequestBuilder request(List<ClassSelector> classes, String engine) {
    JQWIK.setLevel(Level.WARNING); // it remarks on the missing database, and on edge cases
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(classes)
        .filters(EngineFilter.includeEngines(engine))
        .enableImplicitConfigurationParameters(false) // the same under Maven as under the judge
        .configurationParameter("jqwik.database", "")
        .configurationParameter("jqwik.reporting.usejunitplatform", "true"); // and not System.out
  }

  @Override
  public long seed() {
    return seed;
  }

  @Override
  public boolean shrinks() {
    return role == Role.SEARCH;
  }

  @Override
  public boolean isDecided() {
    return failure.isPresent() || Aside.isAbandoned();
  }

  @Override
  public void onTry() {
    if (!Aside.isAbandoned()) {
      search.progress.incrementAndGet(); // or the watchdog would take many tries for one call
    }
  }

  @Override
  public void onFalsified(List<Object> shrunk) {
    sample = shrunk;
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    if (!isDecided()) {
      running.push(test);
      sample = List.of();
      endsCalls = !counts.test(test.getUniqueIdObject());
    }
    onTry();
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (isDecided()) {
      return;
    }
    endsCalls = false; // a sample is described by its toString
    if (result.getStatus() == TestExecutionResult.Status.FAILED
        && counts.test(test.getUniqueIdObject())) {
      Throwable thrown = result.getThrowable().orElseThrow();
      String mixUps = method(test).stream()
          .flatMap(method -> MixUps.in(method, thrown).stream())
          .map(line -> "\n" + line)
          .collect(Collectors.joining());
      failure = Optional.of(new Failed(test, describe(test, thrown), mixUps));
      endsCalls = true;
    }
    synchronized (this) {
      running.remove(test);
      if (test.isTest() && result.getStatus() != TestExecutionResult.Status.ABORTED) {
        method(test).ifPresent(ran::add);
      }
    }
  }

  static Optional<Method> method(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof MethodSource source
        ? Optional.of(source.getJavaMethod())
        : Optional.empty();
  }

  /** True for one case of a parameterized or dynamic test. */
  static boolean isCase(UniqueId test) {
    return test.getLastSegment().getValue().startsWith("#");
  }

  /** JUnit shows a case only as "[1] bear", so its method is put before that. */
  static String name(TestIdentifier test) {
    return method(test)
            .filter(any -> isCase(test.getUniqueIdObject()))
            .map(one -> one.getName() + " ")
            .orElse("")
        + test.getDisplayName();
  }

  private String describe(TestIdentifier test, Throwable thrown) {
    String place = Failures.place(thrown, type.getName());
    boolean isInWords = thrown instanceof AssertionError && thrown.getMessage() != null;
    String inBrackets = Arrays.deepToString(sample.toArray());
    String parameters = inBrackets.substring(1, inBrackets.length() - 1);
    String message = isInWords ? thrown.getMessage().strip() : thrown.toString();
    // Then jqwik has thrown, and not the property. Its message only repeats the sample.
    boolean isFalse = isInWords && place.isEmpty() && !sample.isEmpty();
    return name(test) + (place.isEmpty() ? "" : " at " + place) + "\n"
        + (isFalse ? "returned false" : Bounded.text(message, MAX_LINE))
        + (sample.isEmpty() ? "" : "\nshrunk sample: " + Bounded.text(parameters, MAX_LINE));
  }
}
