package dev.understudy.coach;

import dev.understudy.coach.SuiteVerdict.Failure;
import dev.understudy.coach.SuiteVerdict.Result;
import dev.understudy.coach.SuiteVerdict.Test;
import dev.understudy.coach.internal.FailureText;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Puts the report of a failure into its exception, because that is all that an IDE shows. */
final class JunitReport implements InvocationInterceptor {
  @Override
  public void interceptTestMethod(
      Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
      throws Throwable {
    if (Search.isOpen()) { // whoever has opened it reports
      test.proceed();
      return;
    }
    ExtensionContext.Store suite = context.getParent().orElseThrow().getStore(Namespace.GLOBAL);
    Assumptions.assumeFalse(
        Boolean.getBoolean("understudy.stops.at.first") && suite.get(TrialFailure.class) != null,
        "an earlier test has failed");
    Origin origin = Workspace.of(context.getRequiredTestClass()).origin();
    try (Search search = Search.open(Optional.empty(), origin)) {
      search.beginTest(context.getDisplayName());
      try {
        test.proceed();
      } catch (TrialFailure failure) {
        suite.put(TrialFailure.class, failure);
        throw of(failure, context.getRequiredTestClass(), context.getDisplayName(), search);
      }
    }
  }

  /** Plays one run of a suite, and fails if {@link Judge#replay} would. */
  static void replay(Class<?> suite, RunName name) {
    Workspace workspace = Workspace.of(suite);
    Origin origin = workspace.origin();
    try (Search search = Search.open(Optional.of(name), origin)) {
      SuiteRun run = SuiteRun.of(SuiteRun.launcher(), suite, Set.of());
      if (run.size() == 0) {
        throw new ExerciseException(SuiteRun.NO_SUCH_RUN);
      }
      Optional<Throwable> thrown = run.execute(0);
      Result result = thrown.isPresent() ? Result.FAILED : Result.PASSED;
      Test test = new Test(run.moral(0), run.group(0), result, Optional.empty());
      List<String> warnings = thrown.isPresent() ? List.of() : workspace.warnings();
      SuiteVerdict verdict = origin.explain(
          new SuiteVerdict(List.of(test), List.of(), "", warnings, List.of()), name.origin());
      if (!verdict.problems().isEmpty()) {
        throw new AssertionError(
            VerdictReport.warnings(warnings) + verdict.problems().get(0));
      }
      System.out.print(VerdictReport.warnings(verdict.warnings()));
      if (thrown.isPresent()) {
        throw of(thrown.get(), suite, run.moral(0), search);
      }
    }
  }

  private static AssertionError of(Throwable thrown, Class<?> suite, String moral, Search search) {
    String className = suite.getName().replaceFirst("Trial$", "");
    Failure failure = Failures.of(thrown, className, moral, search.running());
    StringBuilder text = new StringBuilder(FailureText.plain(failure.text()));
    text.append(failure.place().isEmpty() ? "" : "\nat " + failure.place()).append("\n\n");
    text.append(VerdictReport.events(failure))
        .append(VerdictReport.warnings(Workspace.of(suite).warnings()));
    if (!failure.picture().isEmpty()) {
      text.append("picture  ").append(save(failure, className + "-" + RunName.digest(moral)));
    }
    TrialOf exercise = suite.getAnnotation(TrialOf.class);
    if (exercise != null && !failure.run().isEmpty()) {
      text.append("\nreplay   ").append(VerdictReport.replay(exercise.value(), failure));
      text.append("\ndebug    paste that line into ").append(className).append("Replay.java");
    }
    return new AssertionError(text.toString(), thrown.getCause());
  }

  private static String save(Failure failure, String name) {
    Path file = Path.of("target", name + ".svg").toAbsolutePath();
    try {
      Files.createDirectories(file.getParent());
      return Files.writeString(file, failure.picture()).toString();
    } catch (IOException unwritable) {
      return "none, because it cannot be written: " + unwritable;
    }
  }
}
