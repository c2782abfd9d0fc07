package dev.understudy.coach;

import dev.understudy.coach.internal.Substitutes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Compiles a class and runs the suite of its exercise on it, in another JVM. Allows one call at a
 * time. If a call is interrupted, that JVM is killed.
 */
public final class Judge implements AutoCloseable {
  /**
   * The default time limit for all tests of a suite together. Each run of a project gets ten times the
   * limit, so that counts decide its marks and not the speed of a machine.
   */
  public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(60);

  private static final int LIMITS_PER_RUN = 10;

  /** Spends the second core and some memory: compiles earlier, and collects garbage less often. */
  private static final List<String> IN_A_HURRY = List.of(
      "-D" + Lookahead.PROPERTY + "=true",
      "-XX:CompileThresholdScaling=0.2",
      "-Xmn128m",
      "-XX:MetaspaceSize=128m");

  /** With the optimizing compiler's own limits on inlining, half of a project's time is compiling. */
  private static final List<String> OPTIMIZING = List.of(
      "-XX:TieredStopAtLevel=4",
      "-XX:MaxInlineLevel=4",
      "-XX:FreqInlineSize=80",
      "-XX:InlineSmallCode=600",
      "-XX:Tier3DelayOn=1",
      "-XX:Tier3DelayOff=0",
      "-XX:-OmitStackTraceInFastThrow", // or a frequent exception loses its message and its place
      "-Xmn128m");

  private final Duration limit;
  private final boolean keepsJvm;
  private final List<String> jvmFlags;
  private Witness next;
  private boolean judgesProject;
  private Optional<Consumer<String>> audience = Optional.empty();

  private Judge(Duration limit, boolean keepsJvm, List<String> jvmFlags) {
    this.limit = limit;
    this.keepsJvm = keepsJvm;
    this.jvmFlags = jvmFlags;
  }

  /** Creates a judge that runs each class in its own JVM, with this limit for computing or blocking. */
  public Judge(Duration limit) {
    this(limit, false, List.of());
  }

  /**
   * Creates a judge that reuses one JVM, which saves its start-up time. Use it only for trusted
   * classes, such as our own. Each class is loaded separately. If a class ends or blocks the JVM, or
   * leaves a thread running, the next class gets a new one.
   */
  public static Judge keepingItsJvm(Duration limit) {
    return new Judge(limit, true, List.of());
  }

  /**
   * Creates a judge for a learner who waits for each verdict. It keeps its JVM warm from save to
   * save, and uses a second core ({@link Lookahead}). It is not meant for marks.
   */
  public static Judge forWatching(Duration limit) {
    return new Judge(limit, true, IN_A_HURRY);
  }

  /**
   * Creates a judge that passes on each text at the moment that a test publishes it, and "" for each
   * picture. Each class runs in its own JVM.
   */
  public static Judge telling(Duration limit, Consumer<String> audience) {
    Judge judge = new Judge(limit);
    judge.audience = Optional.of(audience);
    return judge;
  }

  /**
   * Options for a run of the suite.
   *
   * @param seeds the seeds to use; empty for the suite's own
   * @param stopsAtFirst whether to stop after the first failed test
   */
  public record Question(List<Long> seeds, boolean stopsAtFirst) {
    /** Finds the first failure, which is what a learner wants to know. */
    public static final Question FIRST_FAILURE = new Question(List.of(), true);

    /** Copies the list. */
    public Question {
      seeds = List.copyOf(seeds);
    }
  }

  /** The class under test and the test that passes it to the suite. */
  @FunctionalInterface
  interface ClassFiles {
    /** Writes them into this folder, unless there are problems. */
    Compilation write(Javac javac, Path folder) throws IOException;

    default Origin origin() {
      return Origin.WITHOUT_SOURCE;
    }
  }

  private record Source(Exercise exercise, String text, String shownAs, Origin origin)
      implements ClassFiles {
    @Override
    public Compilation write(Javac javac, Path folder) {
      return Compilation.of(exercise, text, shownAs, folder, javac);
    }
  }

  private enum Purpose {
    REPORT,
    /** A failure is neither shrunk nor drawn. */
    GLANCE,
    /** Each group ends with its first failure, and only the very first is shrunk and drawn. */
    GROUPS,
    /** A learner's own {@code assert} costs no points, so it does not run. */
    MARK
  }

  /** Starts a JVM for the next call in advance, so that it is ready by then. */
  public synchronized void prepare() {
    if (next == null) {
      List<String> flags = new ArrayList<>(jvmFlags);
      if (judgesProject || (keepsJvm && jvmFlags.isEmpty())) {
        flags.addAll(OPTIMIZING); // it runs long enough for the optimizing compiler
      }
      next = Witness.start(flags);
      audience.ifPresent(next::tellTo);
    }
  }

  /**
   * Judges a class.
   *
   * @param text the source of the class under test
   * @param shownAs the name of its file in compiler errors
   * @throws ExerciseException if anything other than the class is wrong
   */
  public SuiteVerdict judge(Exercise exercise, String text, String shownAs, Question question)
      throws InterruptedException {
    return judge(exercise, compiled(exercise, text, shownAs), question);
  }

  /**
   * Judges a class with these parts from the learner's earlier exercises in place of ours. Groups that the
   * exercise has lost by {@link Exercise#only} do not run.
   */
  public SuiteVerdict judgeWith(
      List<Foundation> parts, Exercise exercise, String text, String shownAs, Question question)
      throws InterruptedException {
    ClassFiles files = (javac, folder) -> {
      List<String> problems = PartsCompilation.compile(exercise, parts, javac, folder);
      return problems.isEmpty()
          ? Compilation.of(exercise, text, shownAs, folder, javac)
          : new Compilation(problems, List.of());
    };
    Set<String> skipped = Catalogue.read(exercise.folder()).groups().stream()
        .filter(group -> !exercise.groups().contains(group))
        .map(Exercise.Group::name)
        .collect(Collectors.toSet());
    return run(exercise, files, question, List.of(), skipped, Purpose.REPORT, "");
  }

  /** Judges class files, which need not come from a source. */
  SuiteVerdict judge(Exercise exercise, ClassFiles files, Question question)
      throws InterruptedException {
    return run(exercise, files, question, List.of(), Set.of(), Purpose.REPORT, "");
  }

  /**
   * Plays one run once, with no search and no shrinking before it. The verdict has only its test.
   * It has a problem if the run holds although nothing was edited since its report.
   *
   * @param run the {@link SuiteVerdict.Failure#run} of an earlier verdict
   * @throws ExerciseException if this exercise has no such run
   */
  public SuiteVerdict replay(Exercise exercise, String text, String shownAs, String run)
      throws InterruptedException {
    RunName name = RunName.parse(run);
    ClassFiles files = compiled(exercise, text, shownAs);
    SuiteVerdict verdict = run(
        exercise,
        files,
        Question.FIRST_FAILURE,
        List.of(),
        Set.of(),
        Purpose.REPORT,
        name.toString());
    if (verdict.tests().isEmpty() && verdict.problems().isEmpty()) {
      throw new ExerciseException(SuiteRun.NO_SUCH_RUN);
    }
    return files.origin().explain(verdict, name.origin());
  }

  /** Finds the first test that fails with this seed, and spends no time on explaining it. */
  SuiteVerdict glance(Exercise exercise, String text, long seed) throws InterruptedException {
    ClassFiles files = compiled(exercise, text, exercise.className() + ".java");
    return run(
        exercise,
        files,
        new Question(List.of(seed), true),
        List.of(),
        Set.of(),
        Purpose.GLANCE,
        "");
  }

  /** Runs only the tests that it takes to tell which groups a class earns. */
  SuiteVerdict judgeGroups(Exercise exercise, String text, String shownAs, List<Long> seeds)
      throws InterruptedException {
    ClassFiles files = compiled(exercise, text, shownAs);
    Question all = new Question(seeds, false);
    return run(exercise, files, all, List.of(), Set.of(), Purpose.GROUPS, "");
  }

  /**
   * Judges a class for points. Every test runs with its usual seeds and then with the secret ones,
   * which no failure names. If the class ends or blocks its JVM, the remaining groups get a new one.
   * A group that fails only through a function with a group of its own is earned.
   *
   * @throws ExerciseException if the tags of the tests do not fit the groups
   * @throws NotJudgedException if the JVM fails while no test runs
   */
  public SuiteVerdict grade(Exercise exercise, String text, String shownAs, List<Long> secretSeeds)
      throws InterruptedException {
    ClassFiles files = compiled(exercise, text, shownAs);
    SuiteVerdict verdict = gradeAllBut(Set.of(), exercise, files, secretSeeds);
    verdict.misfitTo(exercise).ifPresent(misfit -> {
      throw new ExerciseException(exercise.id() + " cannot be graded: " + misfit);
    });
    Set<String> failed = verdict.groupsWith(SuiteVerdict.Result.FAILED);
    List<String> slips =
        Substitutes.groupsOf(exercise).stream().filter(failed::contains).toList();
    failed.removeAll(slips);
    if (slips.isEmpty() || failed.isEmpty()) {
      return verdict;
    }
    Set<String> settled = verdict.decidedGroups();
    settled.removeAll(failed);
    ClassFiles withOurs = (javac, folder) -> {
      Substitutes.request(slips, folder);
      return files.write(javac, folder);
    };
    return verdict.regradedBy(gradeAllBut(settled, exercise, withOurs, secretSeeds), slips);
  }

  private SuiteVerdict gradeAllBut(
      Set<String> groups, Exercise exercise, ClassFiles files, List<Long> secretSeeds)
      throws InterruptedException {
    Question all = new Question(List.of(), false);
    Set<String> skipped = new TreeSet<>(groups);
    SuiteVerdict verdict = run(exercise, files, all, secretSeeds, skipped, Purpose.MARK, "");
    for (int runs = 1;
        runs < exercise.groups().size() && verdict.hasUndecidedGroups(groups);
        runs++) {
      skipped.addAll(verdict.decidedGroups());
      verdict =
          verdict.continuedBy(run(exercise, files, all, secretSeeds, skipped, Purpose.MARK, ""));
    }
    return verdict;
  }

  private static ClassFiles compiled(Exercise exercise, String text, String shownAs) {
    return new Source(exercise, text, shownAs, Origin.of(exercise, text));
  }

  private SuiteVerdict run(
      Exercise exercise,
      ClassFiles files,
      Question question,
      List<Long> secretSeeds,
      Set<String> skippedGroups,
      Purpose purpose,
      String replay)
      throws InterruptedException {
    Witness witness = take(exercise);
    boolean stays = false;
    try {
      Path classes = Files.createTempDirectory(witness.folder(), "classes");
      Compilation compilation = write(files, witness.javac(), classes);
      if (!compilation.problems().isEmpty()) {
        stays = keepsJvm;
        return SuiteVerdict.problem(compilation.problems(), "");
      }
      Duration allowed = exercise.isProject() ? limit.multipliedBy(LIMITS_PER_RUN) : limit;
      Order order = new Order(
          classes.toString(),
          UUID.randomUUID().toString(),
          exercise.fullTrialName(),
          exercise.fullClassName(),
          exercise.name(),
          question.seeds(),
          secretSeeds,
          exercise.tags(),
          skippedGroups,
          question.stopsAtFirst(),
          purpose == Purpose.GROUPS,
          purpose != Purpose.GLANCE,
          purpose != Purpose.MARK,
          replay,
          files.origin(),
          allowed.toMillis(),
          exercise.isProject(),
          !keepsJvm);
      SuiteVerdict verdict = witness.hear(order, allowed);
      if (purpose == Purpose.MARK && !verdict.problems().isEmpty()) {
        throw new NotJudgedException(
            exercise.className() + ".java", verdict.problems().getFirst());
      }
      stays = witness.isFree() && verdict.problems().isEmpty();
      return new SuiteVerdict(
          verdict.tests(),
          verdict.problems(),
          verdict.printed(),
          compilation.warnings(),
          verdict.pictures());
    } catch (IOException failure) {
      throw new ExerciseException("cannot write to " + witness.folder(), failure);
    } finally {
      leave(witness, stays);
    }
  }

  /** An interrupted compiler cannot read its libraries, and reports errors or throws. */
  private static Compilation write(ClassFiles files, Javac javac, Path classes)
      throws IOException, InterruptedException {
    try {
      Compilation compilation = files.write(javac, classes);
      if (!Thread.interrupted()) {
        return compilation;
      }
    } catch (RuntimeException failure) {
      if (!Thread.interrupted()) {
        throw failure;
      }
    }
    throw new InterruptedException();
  }

  private synchronized Witness take(Exercise exercise) {
    judgesProject = exercise.isProject();
    prepare();
    Witness taken = next;
    next = null;
    return taken;
  }

  private synchronized void leave(Witness witness, boolean stays) {
    if (stays && next == null) {
      next = witness;
    } else {
      witness.close();
    }
  }

  /** Ends the JVM that was started in advance. */
  @Override
  public synchronized void close() {
    if (next != null) {
      next.close();
      next = null;
    }
  }
}
