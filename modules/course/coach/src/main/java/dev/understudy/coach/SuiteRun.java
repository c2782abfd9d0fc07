package dev.understudy.coach;

import dev.understudy.coach.SuiteVerdict.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs the tests of a suite one by one, in order, and can stop after any of them. No test is
 * skipped silently.
 */
final class SuiteRun {
  static final String NO_SUCH_RUN = "this exercise has no such run: expected the line \"replay\" of"
      + " one of its own reports, from this version of the course";

  /** Without it jqwik would start for each test, and leave its database in the current folder. */
  private static final EngineFilter JUPITER = EngineFilter.includeEngines("junit-jupiter");

  private final Search search = Search.current();
  private final Launcher launcher;
  private final List<TestIdentifier> tests = new ArrayList<>();

  private final List<String> published = new ArrayList<>();
  private final List<String> pictures = new ArrayList<>();
  private Consumer<String> audience = text -> {};

  private SuiteRun(Launcher launcher) {
    this.launcher = launcher;
  }

  /** Prepares everything that does not depend on the suite, which takes the longest. */
  static Launcher launcher() {
    return LauncherFactory.create();
  }

  /** Finds the tests of this class that have one of these tags; all of them if there is no tag. */
  static SuiteRun of(Launcher launcher, Class<?> suite, Set<String> tags) {
    SuiteRun run = new SuiteRun(launcher);
    TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
        .selectors(DiscoverySelectors.selectClass(suite))
        .filters(JUPITER)
        .build());
    plan.getRoots().forEach(root -> run.collect(plan, root));
    run.tests.removeIf(test ->
        !tags.isEmpty() && test.getTags().stream().noneMatch(tag -> tags.contains(tag.getName())));
    run.tests.removeIf(test -> !run.search.wants(test.getDisplayName()));
    return run;
  }

  /** Passes on each text at the moment that a test publishes it, and "" for each picture. */
  void tellTo(Consumer<String> audience) {
    this.audience = audience;
  }

  int size() {
    return tests.size();
  }

  /** The pictures that the tests have given to their {@code TestReporter} so far. */
  List<String> pictures() {
    return List.copyOf(pictures);
  }

  /** The texts that the tests have given to their {@code TestReporter} so far. */
  String published() {
    return String.join("\n\n", published);
  }

  String moral(int test) {
    return tests.get(test).getDisplayName();
  }

  /** The tag of this test, which is the name of its group. */
  String group(int test) {
    return tests.get(test).getTags().stream()
        .map(tag -> tag.getName())
        .sorted()
        .reduce("", (all, tag) -> all.isEmpty() ? tag : all + " " + tag);
  }

  /** Runs one test; empty if it passed. */
  Optional<Failure> run(int test, String className, String title) {
    return execute(test).map(thrown -> Failures.of(thrown, className, title, search.running()));
  }

  /** The same with what the test threw. A test without a result counts as failed. */
  Optional<Throwable> execute(int test) {
    search.beginTest(moral(test));
    List<TestExecutionResult> heard = new ArrayList<>();
    TestIdentifier chosen = tests.get(test);
    launcher.execute(
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectUniqueId(chosen.getUniqueIdObject()))
            .filters(JUPITER)
            .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
            .build(),
        new TestExecutionListener() {
          @Override
          public void reportingEntryPublished(TestIdentifier one, ReportEntry entry) {
            entry.getKeyValuePairs().forEach(SuiteRun.this::onPublished);
          }

          @Override
          public void executionFinished(TestIdentifier one, TestExecutionResult result) {
            boolean isBroken = result.getStatus() != TestExecutionResult.Status.SUCCESSFUL;
            if (isBroken || one.getUniqueId().equals(chosen.getUniqueId())) {
              heard.add(result);
            }
          }
        });
    if (heard.isEmpty()) {
      return Optional.of(new AssertionError("the suite could not run this test"));
    }
    return heard.stream()
        .filter(result -> result.getStatus() != TestExecutionResult.Status.SUCCESSFUL)
        .findFirst()
        .map(result -> result.getThrowable().orElseGet(() -> new AssertionError("no message")))
        .or(() -> Optional.of(new AssertionError(NO_SUCH_RUN)).filter(any -> search.isReplay()))
        .filter(thrown -> !(thrown instanceof Search.Held));
  }

  private void onPublished(String key, String value) {
    boolean isPicture = key.equals("picture");
    (isPicture ? pictures : published).add(value);
    audience.accept(isPicture ? "" : value);
  }

  private void collect(TestPlan plan, TestIdentifier node) {
    if (node.isTest()) {
      tests.add(node);
    }
    plan.getChildren(node).forEach(child -> collect(plan, child));
  }
}
