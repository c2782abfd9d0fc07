package dev.understudy.coach;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.coach.internal.JudgedProperties;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** The JUnit tests and jqwik properties of a learner, for a suite that judges tests. */
public final class LearnersTests {
  private static final int MAX_LINE = 400;

  /** Held, because a logger that is collected forgets its level. */
  private static final Logger JQWIK = Logger.getLogger("net.jqwik.engine");

  /**
   * What the tests did in one run.
   *
   * @param firstFailure the name, message and shrunk sample of the first test that failed
   * @param ran how many test methods ran to a verdict
   * @param skipped the name of each other one, with the remedy; empty after a failure
   */
  public record Outcome(Optional<String> firstFailure, int ran, List<String> skipped) {}

  private final Class<?> type;
  private final long seed;

  private LearnersTests(Class<?> type, long seed) {
    this.type = type;
    this.seed = seed;
  }

  /**
   * Like {@link Trial#withSeeds}, for a story that runs the tests of this class and its nested
   * classes. Their class files must be in a folder.
   *
   * @throws TrialFailure for the first seed with which the story throws {@link InvariantBroken}
   */
  public static void withSeeds(int many, Class<?> type, Consumer<LearnersTests> story) {
    Search.current().play(many, (seed, number) -> {
      try {
        story.accept(new LearnersTests(type, seed));
        return false;
      } catch (InvariantBroken broken) {
        throw TrialFailure.showing(
            broken.getMessage() + "\n[seed " + seed + "]", new Trace(seed, List.of(), 0));
      }
    });
  }

  /** The seed of every property. */
  public long seed() {
    return seed;
  }

  /**
   * Loads the tests again, so that no static field remembers an earlier call, and runs them with
   * {@code assert} enabled.
   */
  public Outcome run() {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (OwnClasses fresh = OwnClasses.in(
        Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
      Thread.currentThread().setContextClassLoader(fresh);
      Class<?> tests = fresh.loadClass(type.getName());
      Listener heard = new Listener();
      for (String engine : List.of("junit-jupiter", "jqwik")) {
        JudgedProperties.during(
            heard, () -> SuiteRun.launcher().execute(request(tests, engine), heard));
        if (heard.isDecided()) {
          return new Outcome(heard.failure, heard.ran.size(), List.of());
        }
      }
      return new Outcome(Optional.empty(), heard.ran.size(), SkippedTests.in(tests, heard.ran));
    } catch (IOException | URISyntaxException | ClassNotFoundException failure) {
      throw new ExerciseException("cannot load " + type.getName() + " again", failure);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private static Optional<Method> method(TestIdentifier test) {
    return test.getSource().orElse(null) instanceof MethodSource source
        ? Optional.of(source.getJavaMethod())
        : Optional.empty();
  }

  /** For one engine, or the class path would decide which test fails first. */
  private static LauncherDiscoveryRequest request(Class<?> tests, String engine) {
    return request(
        Stream.of(tests.getNestMembers())
            .sorted(Comparator.comparing(Class::getName))
            .map(DiscoverySelectors::selectClass)
            .toList(),
        engine);
  }

  /** A request with which jqwik prints nothing and writes no file. */
  static LauncherDiscoveryRequest request(List<ClassSelector> classes, String engine) {
    JQWIK.setLevel(Level.WARNING); // it remarks on the missing database, and on edge cases
    return LauncherDiscoveryRequestBuilder.request()
        .selectors(classes)
        .filters(EngineFilter.includeEngines(engine))
        .enableImplicitConfigurationParameters(false) // the same under Maven as under the judge
        .configurationParameter("jqwik.database", "")
        .configurationParameter("jqwik.reporting.usejunitplatform", "true") // and not System.out
        .build();
  }

  private final class Listener implements TestExecutionListener, JudgedProperties.Observer {
    private final Search search = Search.current();
    private final Set<Method> ran = new HashSet<>();
    private List<Object> sample = List.of();
    private Optional<String> failure = Optional.empty();

    @Override
    public long seed() {
      return seed;
    }

    @Override
    public boolean isDecided() {
      return failure.isPresent();
    }

    @Override
    public void onTry() {
      search.progress.incrementAndGet(); // or the watchdog would take many tries for one call
    }

    @Override
    public void onFalsified(List<Object> shrunk) {
      sample = shrunk;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
      sample = List.of();
      onTry();
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      if (test.isTest() && result.getStatus() != TestExecutionResult.Status.ABORTED) {
        method(test).ifPresent(ran::add);
      }
      if (result.getStatus() == TestExecutionResult.Status.FAILED && failure.isEmpty()) {
        failure = Optional.of(describe(test, result.getThrowable().orElseThrow()));
      }
    }

    private String describe(TestIdentifier test, Throwable thrown) {
      String place = Failures.place(thrown, type.getName());
      boolean isInWords = thrown instanceof AssertionError && thrown.getMessage() != null;
      String inBrackets = Arrays.deepToString(sample.toArray());
      String parameters = inBrackets.substring(1, inBrackets.length() - 1);
      String message = isInWords ? thrown.getMessage().strip() : thrown.toString();
      // Then jqwik has thrown, and not the property. Its message only repeats the sample.
      boolean isFalse = isInWords && place.isEmpty() && !sample.isEmpty();
      // One case of a parameterized or dynamic test is shown as "[1] bear".
      boolean isCase = test.getUniqueIdObject().getLastSegment().getValue().startsWith("#");
      String name =
          method(test).filter(any -> isCase).map(one -> one.getName() + " ").orElse("");
      return name + test.getDisplayName() + (place.isEmpty() ? "" : " at " + place) + "\n"
          + (isFalse ? "returned false" : Bounded.text(message, MAX_LINE))
          + (sample.isEmpty() ? "" : "\nshrunk sample: " + Bounded.text(parameters, MAX_LINE));
    }
  }
}
