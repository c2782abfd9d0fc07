package dev.understudy.coach;

import dev.understudy.coach.LearnersTests.Outcome;
import dev.understudy.coach.SkippedTests.Skipped;
import dev.understudy.coach.TestsRun.Failed;
import dev.understudy.coach.TestsRun.Role;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Looks for a test that catches a broken subject. A test can also fail because it has counted the
 * runs, or has looked at its stack or into the subject. So a failure counts only if it repeats
 * after a wrong answer, and is gone in a control: a run with the same subject, called in the same
 * way, that gives the right answers. A test that depends on the answers alone always meets this.
 */
final class CatchSearch {
  /** A test that fails by chance may pass one control, so cheap controls are repeated. */
  private static final int MAX_CONTROLS = 8;

  private static final long MAX_CALLS_IN_CONTROLS = 10_000;
  private static final int RUNS_WITH_OTHERS = 3;
  private static final int MAX_STUCK_CASES = 3;

  private enum Doubt {
    DOES_NOT_REPEAT("it does not repeat. Use a constant or a parameter with @ForAll"),
    SAW_NOTHING("it has seen no wrong answer. Assert what the methods return"),
    FAILS_CONTROL("it also fails if all answers are right. Assert only what the methods return");

    final String words;

    Doubt(String words) {
      this.words = "its failure does not count, because " + words;
    }
  }

  /** What earlier subjects have shown. It changes no mark of tests whose runs repeat. */
  private record Known(Map<UniqueId, Skipped> unsound, Set<UniqueId> stuck) {}

  private static final ClassValue<Known> KNOWN = new ClassValue<>() {
    @Override
    protected Known computeValue(Class<?> tests) {
      return new Known(new LinkedHashMap<>(), new LinkedHashSet<>());
    }
  };

  private final Class<?> type;
  private final long seed;
  private volatile TestsRun current;
  private Optional<String> whyStopped = Optional.empty(); // of the current run

  CatchSearch(Class<?> type, long seed) {
    this.type = type;
    this.seed = seed;
  }

  TestsRun current() {
    if (current == null) {
      throw new IllegalStateException("the broken subject is used before runOnBroken()");
    }
    return current;
  }

  Outcome run() {
    Known known = KNOWN.get(type);
    Map<UniqueId, Skipped> ignored = new LinkedHashMap<>(known.unsound());
    List<UniqueId> postponed = new ArrayList<>(known.stuck()); // waiting for them takes long
    while (true) {
      List<UniqueId> leftOut =
          Stream.concat(ignored.keySet().stream(), postponed.stream()).toList();
      Predicate<UniqueId> counts = test -> leftOut.stream().noneMatch(test::hasPrefix);
      TestsRun run = play(Role.SEARCH, counts);
      if (run.failure().isPresent()) {
        Failed failed = run.failure().orElseThrow();
        UniqueId test = withAllCases(failed.test().getUniqueIdObject());
        Optional<Doubt> doubt = doubt(test, counts);
        if (doubt.isEmpty()) {
          return new Outcome(Optional.of(failed.text()), run.ran(), List.of());
        }
        ignored.put(test, new Skipped(name(failed.test()), doubt.orElseThrow().words));
        if (doubt.orElseThrow() == Doubt.FAILS_CONTROL) {
          known.unsound().put(test, ignored.get(test));
        }
      } else if (whyStopped.isPresent() && run.unfinished().isPresent()) {
        TestIdentifier stuck = run.unfinished().orElseThrow();
        UniqueId test = withAllCases(stuck.getUniqueIdObject());
        long cases =
            ignored.keySet().stream().filter(one -> one.hasPrefix(test)).count();
        ignored.put(
            cases + 1 < MAX_STUCK_CASES ? stuck.getUniqueIdObject() : test,
            new Skipped(name(stuck), whyStopped.orElseThrow()));
        known.stuck().add(test);
      } else if (!postponed.isEmpty()) {
        postponed.clear();
      } else {
        return missed(run, List.copyOf(ignored.values()));
      }
    }
  }

  /** Tries the test alone, which is quick, and then with the others, which may prepare it. */
  private Optional<Doubt> doubt(UniqueId suspect, Predicate<UniqueId> counts) {
    Predicate<UniqueId> alone = test -> test.hasPrefix(suspect) || suspect.hasPrefix(test);
    return doubt(suspect, counts.and(alone), 1)
        .flatMap(any -> doubt(suspect, counts, RUNS_WITH_OTHERS));
  }

  private Optional<Doubt> doubt(UniqueId suspect, Predicate<UniqueId> counts, int runs) {
    for (int i = 0; i < runs; i++) {
      TestsRun again = play(Role.REPEAT, counts);
      if (again
          .failure()
          .filter(it -> it.test().getUniqueIdObject().hasPrefix(suspect))
          .isEmpty()) {
        return Optional.of(Doubt.DOES_NOT_REPEAT);
      }
      if (!again.hasShownFlaw()) {
        return Optional.of(Doubt.SAW_NOTHING);
      }
    }
    long calls = 0;
    for (int i = 0; i < runs || (i < MAX_CONTROLS && calls < MAX_CALLS_IN_CONTROLS); i++) {
      TestsRun control = play(Role.CONTROL, counts);
      if (control.failure().isPresent() || whyStopped.isPresent()) {
        return Optional.of(Doubt.FAILS_CONTROL);
      }
      calls += control.calls();
    }
    return Optional.empty();
  }

  private TestsRun play(Role role, Predicate<UniqueId> counts) {
    TestsRun run = new TestsRun(type, seed, role, counts);
    current = run;
    whyStopped = new Aside(run::play, type.getName(), role == Role.SEARCH).await();
    return run;
  }

  private static Outcome missed(TestsRun last, List<Skipped> ignored) {
    List<String> names = ignored.stream().map(Skipped::name).distinct().toList();
    List<String> skipped = Stream.concat(
            ignored.stream().distinct(),
            last.skipped().stream().filter(test -> !names.contains(test.name())))
        .map(Skipped::text)
        .toList();
    return new Outcome(Optional.empty(), last.ran(), skipped);
  }

  private static UniqueId withAllCases(UniqueId test) {
    return TestsRun.isCase(test) ? withAllCases(test.removeLastSegment()) : test;
  }

  private static String name(TestIdentifier test) {
    return TestsRun.method(test).map(Method::getName).orElse(test.getDisplayName());
  }
}
