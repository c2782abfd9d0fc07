package dev.understudy.coach;

import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict.Test;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Checks the suites: a stub must earn no points, a solution must pass, and every mutant must fail
 * with a message that explains its mistake. Thread-safe. All sources are our own, so the judges
 * reuse their JVMs. There is at most one for each core, since each has to warm up; further callers
 * wait.
 */
public final class TwoWayCheck implements AutoCloseable {
  /** The kinds of sources. */
  public enum Kind {
    STUB,
    SOLUTION,
    MUTANT
  }

  /**
   * A source and its exercise. The kind determines the expected verdict.
   *
   * @param mutant the mutant; null for the other kinds
   */
  public record Case(Exercise exercise, Kind kind, String text, Mutant mutant) {
    /** {@code 05-log-shipping, mutant: It puts entries behind a gap}. */
    public String name() {
      String what =
          kind == Kind.MUTANT ? "mutant: " + mutant.title() : kind.name().toLowerCase(Locale.ROOT);
      boolean isOther =
          exercise.otherSolution().filter(it -> it.text().equals(text)).isPresent();
      return exercise.id() + ", " + (isOther ? "other " : "") + what;
    }

    /** True if it must pass. */
    public boolean isRight() {
      return kind == Kind.SOLUTION || (kind == Kind.MUTANT && mutant.isRightToo());
    }
  }

  private final Duration limit;
  private final Deque<Judge> free = new ArrayDeque<>();
  private final Semaphore cores = new Semaphore(Runtime.getRuntime().availableProcessors());
  private boolean isClosed;

  /** Creates a check with this time limit for each source, in real time. */
  public TwoWayCheck(Duration limit) {
    this.limit = limit;
  }

  /** The stub, the solution and the mutants of an exercise, which needs at least one mutant. */
  public static List<Case> casesOf(Exercise exercise) {
    Solution solution = exercise.solution();
    List<Mutant> mutants = exercise.mutants();
    if (mutants.isEmpty()) {
      throw new ExerciseException(exercise.folder().resolve("mutants") + " has no .txt file: write"
          + " a wrong solution there that the tests must refuse, as docs/AUTHORING.md shows");
    }
    List<Case> cases = new ArrayList<>();
    cases.add(new Case(exercise, Kind.STUB, solution.stub(), null));
    cases.add(new Case(exercise, Kind.SOLUTION, solution.text(), null));
    Optional<Solution> other = exercise.otherSolution();
    other.ifPresent(it -> cases.add(new Case(exercise, Kind.SOLUTION, it.text(), null)));
    for (Mutant mutant : mutants) {
      Solution changed = mutant.fits(solution) ? solution : other.orElse(solution);
      cases.add(new Case(exercise, Kind.MUTANT, mutant.of(changed), mutant));
    }
    return cases;
  }

  /**
   * Judges a case, and replays its failure. Returns empty if both verdicts are the expected ones, else
   * what is wrong.
   */
  public Optional<String> problem(Case one) throws InterruptedException {
    SuiteVerdict verdict = verdict(one);
    Optional<String> problem = problem(one, verdict);
    if (problem.isPresent() || one.kind() != Kind.MUTANT || one.isRight()) {
      return problem;
    }
    Test failed = verdict.firstFailure().orElseThrow();
    Judge judge = take();
    try {
      String run = failed.failure().orElseThrow().run();
      SuiteVerdict again =
          judge.replay(one.exercise().onOurSolution(), one.text(), one.name(), run);
      return Optional.of(
              "its replay is another run:\n" + VerdictReport.ofReplay(one.exercise(), again))
          .filter(other -> !again.tests().equals(List.of(failed)));
    } finally {
      giveBack(judge);
    }
  }

  /**
   * Judges a case. Only a solution runs all tests. A mutant stops at the first failure, and a stub
   * at the first of each group. Both get all seeds only if the first seed does not show the
   * expected verdict.
   */
  public SuiteVerdict verdict(Case one) throws InterruptedException {
    if (one.isRight()) {
      return verdict(one, new Question(List.of(), false));
    }
    SuiteVerdict quick = refusal(one, List.of(1L));
    boolean isFinal = one.exercise().isProject() || problem(one, quick).isEmpty();
    return isFinal ? quick : refusal(one, List.of());
  }

  private SuiteVerdict refusal(Case one, List<Long> seeds) throws InterruptedException {
    if (one.kind() == Kind.MUTANT) {
      return verdict(one, new Question(seeds, true));
    }
    Judge judge = take();
    try {
      return judge.judgeGroups(one.exercise().onOurSolution(), one.text(), one.name(), seeds);
    } finally {
      giveBack(judge);
    }
  }

  /** Judges a case with these options. */
  public SuiteVerdict verdict(Case one, Question question) throws InterruptedException {
    Judge judge = take();
    try {
      return judge.judge(one.exercise().onOurSolution(), one.text(), one.name(), question);
    } finally {
      giveBack(judge);
    }
  }

  /** Judges a solution or a mutant of a project with many seeds, without shrinking what fails. */
  public SeedSweep sweep(Case one) throws InterruptedException {
    Judge judge = take();
    try {
      return SeedSweep.of(one, judge);
    } finally {
      giveBack(judge);
    }
  }

  private Judge take() throws InterruptedException {
    cores.acquire();
    synchronized (this) {
      return free.isEmpty() ? Judge.keepingItsJvm(limit) : free.pop();
    }
  }

  private synchronized void giveBack(Judge judge) {
    cores.release();
    if (isClosed) {
      judge.close();
    } else {
      free.push(judge);
    }
  }

  /** Ends the JVMs. */
  @Override
  public synchronized void close() {
    isClosed = true;
    free.forEach(Judge::close);
    free.clear();
  }

  /** What is wrong with this verdict for the case; empty if it is the expected one. */
  public static Optional<String> problem(Case one, SuiteVerdict verdict) {
    if (one.isRight()) {
      return verdict.passed()
          ? verdict.misfitTo(one.exercise())
          : Optional.of("the solution does not pass\n" + VerdictReport.of(one.exercise(), verdict));
    }
    if (verdict.passed()) {
      return Optional.of("it passes the suite, which must refuse it");
    }
    return verdict
        .firstFailure()
        .map(test -> textProblem(one, test).or(() -> pointsProblem(one, verdict)))
        .orElseGet(() -> Optional.of(
            "no test of the suite has judged it: " + String.join("\n", verdict.problems())));
  }

  private static Optional<String> pointsProblem(Case one, SuiteVerdict verdict) {
    return one.exercise().groups().stream()
        .filter(group -> one.kind() == Kind.STUB && group.points() > 0 && verdict.hasEarned(group))
        .map(group -> "it earns the " + group.points() + " points of the group " + group.name()
            + ", but a stub must earn none: add a test that doing nothing does not pass")
        .findFirst();
  }

  /**
   * Checks that the failure names the broken promise, the seed, and the command that reproduces it.
   */
  private static Optional<String> textProblem(Case one, Test test) {
    String text =
        VerdictReport.failure(one.exercise(), test, test.failure().orElseThrow().text());
    Optional<Long> seed = test.failure().orElseThrow().seed();
    if (seed.isEmpty()) {
      return Optional.of("its failure names no seed, so it cannot be replayed: run the test through"
          + " Trial.withSeeds, or end a search of Chaos with assertKept()\n" + text);
    }
    List<String> expected =
        new ArrayList<>(List.of(test.moral(), "seed " + seed.get(), "--replay"));
    if (one.mutant() != null) {
      expected.add(one.mutant().expected());
    }
    return expected.stream()
        .filter(
            part -> !text.contains(part) && !text.replaceAll("seed +", "seed ").contains(part))
        .map(part -> "the text of its failure does not say '" + part + "':\n" + text)
        .findFirst();
  }
}
