package dev.understudy.playground;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.suite.OwnCluster;
import dev.understudy.chaos.ChaosRun;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterProbe;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Foundation;
import dev.understudy.coach.Stories;
import dev.understudy.coach.internal.EarlierParts;
import dev.understudy.notebook.TimeLimit;
import dev.understudy.service.OwnNode;
import dev.understudy.zoo.games.BlueprintGame;
import dev.understudy.zoo.games.Game;
import dev.understudy.zoo.games.NodeGame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What a person brings to the playground: a node, a design, an exercise or a schedule. */
public final class Guest {
  /**
   * What can be played of it.
   *
   * @param node the class for a live cluster, if there is one
   * @param opening the name of the game or replay with which the page opens
   * @param problem what the page must say about it; "" if all is well
   * @param release frees its files
   */
  record Loaded(
      Optional<Class<?>> node,
      List<Design> designs,
      List<Replay> replays,
      String opening,
      String problem,
      Runnable release) {
    static final Loaded NOTHING =
        new Loaded(Optional.empty(), List.of(), List.of(), "", "", () -> {});

    Optional<Game> game() {
      return node.map(
          type -> NodeGame.of(type.getSimpleName(), () -> OwnNode.create(type, NodeGame.TIMEOUT)));
    }

    Loaded withProblem(String other) {
      String shown = opening.isEmpty() ? "" : "\nBelow is the last version that compiled.";
      return new Loaded(node, designs, replays, opening, other + shown, release);
    }
  }

  private final Supplier<List<Path>> files;
  private final Function<Sandbox, Loaded> loader;

  private Guest(Supplier<List<Path>> files, Function<Sandbox, Loaded> loader) {
    this.files = files;
    this.loader = loader;
  }

  /** Nothing: the playground has only its own games. */
  public static Guest none() {
    return new Guest(List::of, sandbox -> Loaded.NOTHING);
  }

  /** The node in a source file. */
  public static Guest node(Path source) {
    return new Guest(() -> OwnNode.sources(source), sandbox -> compile(source));
  }

  /**
   * A design for free play.
   *
   * @param words its name on the page, from which that in a link is made
   * @param source Java statements that declare it as {@code design}, for the button "As Java"
   */
  public static Guest design(String words, Blueprint blueprint, String source) {
    String name = "design-" + words.replaceAll("\\W+", "-");
    Game.Label label = new Game.Label(
        "Your design",
        words,
        "Crash nodes, pause them and cut links: can you make this design lose a write, or do other harm?");
    Design design =
        new Design(BlueprintGame.of(name, label, blueprint), Goal.of(blueprint), source, List.of());
    return new Guest(
        List::of,
        sandbox -> new Loaded(Optional.empty(), List.of(design), List.of(), name, "", () -> {}));
  }

  /**
   * The learner's class of an exercise, and the tests of its suite up to the first that fails.
   *
   * @param parts the learner's earlier parts, for free play; they are asked for at each save
   */
  public static Guest exercise(Exercise exercise, Supplier<EarlierParts.Usable> parts) {
    List<Path> files = new ArrayList<>(List.of(exercise.learnersFile()));
    exercise.foundation().ifPresent(earlier -> files.add(earlier.exercise().learnersFile()));
    EarlierParts.of(exercise).exercises().forEach(earlier -> files.add(earlier.learnersFile()));
    return new Guest(() -> files, sandbox -> {
      Stories stories = storiesOf(exercise, List.of());
      return OwnCluster.class.isAssignableFrom(stories.learnersClass())
          ? judgeDesigns(exercise, stories, parts.get(), sandbox)
          : judge(exercise, stories, List.of(), sandbox);
    });
  }

  /** A schedule of faults. */
  public static Guest schedule(Subject subject, Schedule schedule) {
    Game.Label label = new Game.Label(
        "Schedule", subject.name(), "The faults of the file, with seed " + schedule.seed() + ".");
    Replay replay = new Replay(
        "schedule", label, schedule.seed(), cluster -> ChaosRun.tell(cluster, subject, schedule));
    return new Guest(
        List::of,
        sandbox ->
            new Loaded(Optional.empty(), List.of(), List.of(replay), replay.name(), "", () -> {}));
  }

  /** Changes when a file is saved; "" if there are no files. */
  String edition() {
    return files.get().stream()
        .map(Path::toFile)
        .map(file -> file.lastModified() + "/" + file.length())
        .collect(Collectors.joining(" "));
  }

  /** Throws an {@link IllegalArgumentException} with the compiler's errors, if there are any. */
  Loaded load(Sandbox sandbox) {
    return loader.apply(sandbox);
  }

  private static Loaded compile(Path source) {
    List<String> errors = new ArrayList<>();
    try {
      Class<?> type = OwnNode.compile(source, errors::add).rewritten(TimeLimit::stoppable);
      return new Loaded(Optional.of(type), List.of(), List.of(), NodeGame.YOURS, "", () -> {});
    } catch (IllegalArgumentException wrong) {
      errors.add(wrong.getMessage());
      throw new IllegalArgumentException(String.join("\n", errors), wrong);
    }
  }

  /** The tests keep our parts, as in their reports. So the designs have classes of their own. */
  private static Loaded judgeDesigns(
      Exercise exercise, Stories stories, EarlierParts.Usable parts, Sandbox sandbox) {
    List<String> problems = new ArrayList<>(parts.faults());
    List<Foundation> files = parts.files();
    Stories withParts = stories;
    try {
      withParts = files.isEmpty() ? stories : storiesOf(exercise, files);
    } catch (IllegalArgumentException unfit) {
      problems.add("Our parts replace yours, because of one of them: " + unfit.getMessage());
      files = List.of();
    }
    List<Design> designs = new OwnDesigns(withParts.learnersClass(), files, sandbox).both();
    Loaded tests = judge(exercise, stories, designs, sandbox);
    problems.add(tests.problem());
    List<Stories> both = List.of(stories, withParts);
    return new Loaded(
        tests.node(),
        designs,
        tests.replays(),
        tests.opening(),
        String.join("\n", problems).strip(),
        () -> both.forEach(Stories::close));
  }

  private static Loaded judge(
      Exercise exercise, Stories stories, List<Design> designs, Sandbox sandbox) {
    Optional<Class<?>> node =
        Optional.<Class<?>>of(stories.learnersClass()).filter(type -> isMember(type, sandbox));
    List<Replay> replays = new ArrayList<>();
    String problem = "";
    boolean hasFailed = false;
    try {
      for (int test = 0; test < stories.size() && !hasFailed; test++) {
        int number = test + 1;
        Stories.Result result = sandbox.call(() -> stories.run(number - 1));
        hasFailed = result.failure().isPresent();
        Game.Label label = new Game.Label(
            exercise.className(),
            "test " + number + (hasFailed ? " fails" : " passes"),
            result.moral());
        result
            .last()
            .ifPresent(told ->
                replays.add(new Replay("test-" + number, label, told.seed(), told.story()::tell)));
        if (hasFailed && result.last().isEmpty()) {
          problem = "Test " + number + " fails, and has no cluster to show: " + result.moral()
              + "\n" + result.failure().get();
        }
      }
    } catch (IllegalArgumentException stopped) {
      problem = stopped.getMessage();
    }
    String opening = node.isPresent()
        ? NodeGame.YOURS
        : designs.stream().map(design -> design.game().name()).findFirst().orElse("");
    if (!replays.isEmpty() && (hasFailed || opening.isEmpty())) {
      opening = replays.get(replays.size() - 1).name();
    } else if (opening.isEmpty() && problem.isEmpty()) {
      problem = exercise.name() + " passes, and has no cluster to show.";
    }
    return new Loaded(node, designs, replays, opening, problem, stories::close);
  }

  private static Stories storiesOf(Exercise exercise, List<Foundation> parts) {
    try {
      return new Stories(exercise, parts, TimeLimit::stoppable);
    } catch (ExerciseException | IOException wrong) {
      throw new IllegalArgumentException(wrong.getMessage(), wrong);
    }
  }

  /** True if nodes of this class make a cluster on their own: they can be created, and they talk. */
  private static boolean isMember(Class<?> type, Sandbox sandbox) {
    try {
      return sandbox.call(() -> {
        Cluster cluster = Cluster.simulated(1)
            .start(() -> OwnNode.create(type, NodeGame.TIMEOUT), "athens", "byzantium");
        return new ClusterProbe(cluster).nextEvent().isPresent();
      });
    } catch (IllegalArgumentException unfit) {
      return false; // the tests show what is wrong with it, if anything is
    }
  }
}
