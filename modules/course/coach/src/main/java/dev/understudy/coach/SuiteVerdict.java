package dev.understudy.coach;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a suite for a class. A test has passed only if its success was reported.
 *
 * @param tests all tests of the suite, in order; empty if none could run
 * @param problems why the suite could not judge the class: compiler errors, or the end of the JVM
 * @param printed the beginning of the output of the class
 * @param warnings why a run may not repeat; they cost no points
 * @param pictures what the tests have published under the key {@code picture}, in SVG
 */
public record SuiteVerdict(
    List<Test> tests,
    List<String> problems,
    String printed,
    List<String> warnings,
    List<String> pictures) {
  private static final int MAX_TEXT = 8_000;
  private static final int MAX_PROBLEM = 2_000;
  private static final int MAX_PICTURE = 1_000_000;

  /** The possible results of a test. */
  public enum Result {
    PASSED,
    FAILED,
    /** An earlier test failed, or the JVM ended before this one. */
    NOT_RUN
  }

  /**
   * One test.
   *
   * @param moral what it proves about the class
   * @param group the name of its group
   * @param failure the reason, if it failed
   */
  public record Test(String moral, String group, Result result, Optional<Failure> failure) {}

  /**
   * Why a test failed.
   *
   * @param text the broken promise, in words, and what was found instead
   * @param seed the seed that reproduces it, if it depends on one
   * @param place file and line of the class under test, if it failed there; else ""
   * @param lastEvents the last events of the trace, one per line; "" if there is no trace
   * @param picture these events as a space-time diagram in SVG; "" if there is no trace
   * @param run the word by which {@link Judge#replay} plays this run again; "" if there is none
   */
  public record Failure(
      String text,
      Optional<Long> seed,
      String place,
      String lastEvents,
      String picture,
      String run) {
    /** Shortens what is too long for a report, since the class under test can make it so. */
    public Failure {
      text = Bounded.text(text, MAX_TEXT);
      place = Bounded.text(place, MAX_PROBLEM);
      lastEvents = Bounded.text(lastEvents, 3 * MAX_TEXT);
      picture = picture.length() > MAX_PICTURE ? "" : picture;
      run = Bounded.text(run, MAX_PROBLEM);
    }

    /** A failure without a trace. */
    static Failure plain(String text, String place, Optional<RunName> run) {
      return new Failure(
          text,
          run.map(RunName::seed),
          place,
          "",
          "",
          run.map(RunName::toString).orElse(""));
    }

    /** Removes a secret seed: a learner who knows it could write a class that only passes with it. */
    Failure hiding(List<Long> secretSeeds) {
      if (seed.filter(secretSeeds::contains).isEmpty()) {
        return this;
      }
      UnaryOperator<String> hide =
          told -> told.replaceAll("(?i)seed\\s+" + seed.orElseThrow() + "\\b", "a secret seed");
      return new Failure(
          hide.apply(text),
          Optional.empty(),
          place,
          hide.apply(lastEvents),
          hide.apply(picture),
          "");
    }
  }

  /** Copies the lists, and shortens what is too long for a report. */
  public SuiteVerdict {
    tests = List.copyOf(tests);
    problems =
        problems.stream().map(problem -> Bounded.text(problem, MAX_PROBLEM)).toList();
    printed = Bounded.text(printed, 2 * MAX_TEXT);
    warnings =
        warnings.stream().map(warning -> Bounded.text(warning, MAX_PROBLEM)).toList();
    pictures =
        pictures.stream().filter(picture -> picture.length() <= MAX_PICTURE).toList();
  }

  /** Creates a verdict without warnings and pictures. */
  public SuiteVerdict(List<Test> tests, List<String> problems, String printed) {
    this(tests, problems, printed, List.of(), List.of());
  }

  SuiteVerdict withWarning(String warning) {
    List<String> all = Stream.concat(warnings.stream(), Stream.of(warning)).toList();
    return new SuiteVerdict(tests, problems, printed, all, pictures);
  }

  SuiteVerdict withProblem(String problem) {
    List<String> all = Stream.concat(problems.stream(), Stream.of(problem)).toList();
    return new SuiteVerdict(tests, all, printed, warnings, pictures);
  }

  /** The verdict for a class that the suite could not judge. */
  static SuiteVerdict problem(List<String> problems, String printed) {
    return new SuiteVerdict(List.of(), problems, printed);
  }

  /** The groups that have failed, or whose tests have all run. */
  Set<String> decidedGroups() {
    Set<String> decided = groupsWith(Result.PASSED);
    decided.removeAll(groupsWith(Result.NOT_RUN));
    decided.addAll(groupsWith(Result.FAILED));
    return decided;
  }

  /** True if the JVM ended in a test, before it came to another group that was to run. */
  boolean hasUndecidedGroups(Set<String> skipped) {
    Set<String> open = groupsWith(Result.NOT_RUN);
    open.removeAll(skipped);
    return problems.isEmpty() && !decidedGroups().containsAll(open);
  }

  Set<String> groupsWith(Result result) {
    return tests.stream()
        .filter(test -> test.result() == result)
        .map(Test::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Adds the results of another run of the same suite. */
  SuiteVerdict continuedBy(SuiteVerdict next) {
    List<Test> all = new ArrayList<>(tests);
    for (int i = 0; i < next.tests.size(); i++) {
      if (next.tests.get(i).result() != Result.NOT_RUN) {
        all.set(i, next.tests.get(i));
      }
    }
    return new SuiteVerdict(all, next.problems, printed, warnings, pictures);
  }

  /**
   * Takes the results of a run with our functions for these groups. A failure that only that run shows
   * says so, and has no replay.
   */
  SuiteVerdict regradedBy(SuiteVerdict next, List<String> groups) {
    if (!next.problems.isEmpty()) {
      return this;
    }
    String remark = "\n(graded without your code for: " + String.join(", ", groups) + ")";
    List<Test> all = new ArrayList<>(tests);
    for (int i = 0; i < all.size(); i++) {
      Test again = next.tests.get(i);
      boolean isSame = again.result() == all.get(i).result()
          && again.failure().map(Failure::text).equals(all.get(i).failure().map(Failure::text));
      if (again.result() != Result.NOT_RUN && !isSame) {
        Optional<Failure> failure = again
            .failure()
            .map(it -> new Failure(
                it.text() + remark, it.seed(), it.place(), it.lastEvents(), it.picture(), ""));
        all.set(i, new Test(again.moral(), again.group(), again.result(), failure));
      }
    }
    return new SuiteVerdict(all, problems, printed, warnings, pictures);
  }

  /** Names a test without a group, whose failure would cost nothing, or a group without a test. */
  Optional<String> misfitTo(Exercise exercise) {
    List<String> groups = exercise.groups().stream().map(Exercise.Group::name).toList();
    for (Test test : tests) {
      if (!groups.contains(test.group())) {
        return Optional.of("the test '" + test.moral() + "' is tagged '" + test.group()
            + "'; give it one of the groups of exercise.json: " + groups);
      }
    }
    return groups.stream()
        .filter(
            group -> problems.isEmpty() && tests.stream().map(Test::group).noneMatch(group::equals))
        .map(group -> "the group " + group + " of exercise.json has no test in the suite")
        .findFirst();
  }

  /** True if all tests of the suite ran and passed. */
  public boolean passed() {
    return problems.isEmpty()
        && !tests.isEmpty()
        && tests.stream().allMatch(test -> test.result() == Result.PASSED);
  }

  /** The first test that failed. */
  public Optional<Test> firstFailure() {
    return tests.stream().filter(test -> test.result() == Result.FAILED).findFirst();
  }

  /** True if this group has tests and all of them passed. */
  public boolean hasEarned(Exercise.Group group) {
    List<Test> its =
        tests.stream().filter(test -> test.group().equals(group.name())).toList();
    return problems.isEmpty()
        && !its.isEmpty()
        && its.stream().allMatch(test -> test.result() == Result.PASSED);
  }
}
