package dev.understudy.lab.runs;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.Finding;
import dev.understudy.chaos.hunt.Hunt;
import dev.understudy.chaos.hunt.Quarry;
import dev.understudy.lab.cli.AtomicFile;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Folders;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Judgement;
import dev.understudy.lab.cli.NearMisses;
import dev.understudy.lab.cli.Stoppable;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.zoo.Canary;
import dev.understudy.zoo.Lessons;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Hunts for all broken twins. If our checks do not find them, the checks prove nothing. */
@Command(
    name = "zoo",
    description = {
      "Hunts for broken twins, which are our own classes with one rule removed. "
          + "Prints after how many seeds each was found, and the size of the reduced run.",
      "",
      "An interrupted hunt keeps what it has printed. To trace or draw a run that was found,"
          + " save it with --out, and give its file to ./lab replay with --trace, --svg or --html."
    },
    footer = {
      "",
      "Exit code: 0 all were caught, 1 a correct class broke a promise, 2 wrong usage, 3 unknown (a"
          + " twin was not caught within --seeds), 130 interrupted."
    })
public final class ZooCommand implements Callable<Integer> {
  private static final int MOST_SEEDS = 1_000_000; // the next search begins with a later seed
  private static final long LOOK_UP_EVERY_MILLIS = 100;

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "which twins: their numbers (Z14, storage-2) or classes; all unless given."
          + " Another word, such as raft, lists those that match it")
  private List<String> names = List.of();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "the most seeds to try in each of the nine searches; 500 unless given")
  private Integer seeds;

  @Option(names = "--list", description = "only list the twins")
  private boolean list;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description = "save the smallest run of each as a schedule for ./lab replay")
  private Path out;

  @Option(names = "--json", description = "print one JSON object a line")
  private boolean json;

  private final Console console;
  private final Interruption interruption;
  private final List<Exhibit> zoo;

  public ZooCommand(Console console, Interruption interruption, List<Exhibit> zoo) {
    this.console = console;
    this.interruption = interruption;
    this.zoo = zoo;
  }

  @Override
  public Integer call() throws InterruptedException {
    List<Exhibit> wanted = wanted();
    ZooAnswer answer = new ZooAnswer(wanted, json);
    Hunt hunt = hunt();
    if (list && out != null) {
      throw new WrongInput("--list hunts for none: leave out --out");
    }
    boolean isSearch = !list && names.stream().anyMatch(this::isKeyword);
    if (isSearch) {
      checkOnlySearch();
    }
    if (list || isSearch) {
      wanted.forEach(exhibit -> console.answer(answer.named(exhibit)));
      if (isSearch) {
        console.tell(
            "zoo: nothing was hunted; to hunt one: ./lab zoo " + wanted.get(0).number());
      }
      return Exit.HOLDS;
    }
    if (out != null) {
      Folders.forOutput(out); // refuses a wrong folder before the hunt
    }
    List<Long> reported = Canary.reported();
    if (!reported.equals(Canary.planted())) {
      throw new IllegalStateException(
          "the canary was to be reported with the seeds " + Canary.planted() + ", but it was with "
              + reported + ": no other report can be trusted");
    }
    console.tell("zoo: the canary was reported with each of its planted seeds");
    ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
    try (Stoppable stoppable = new Stoppable(interruption)) {
      List<Future<Quarry>> hunts =
          wanted.stream().map(exhibit -> pool.submit(() -> hunt.of(exhibit))).toList();
      return report(wanted, hunts, answer, stoppable);
    } finally {
      pool.shutdownNow();
    }
  }

  /** Prints the results in order, each as soon as the previous ones are there. */
  private int report(
      List<Exhibit> wanted, List<Future<Quarry>> hunts, ZooAnswer answer, Stoppable stoppable)
      throws InterruptedException {
    int caught = 0;
    boolean isSoundBroken = false;
    for (int i = 0; i < wanted.size(); i++) {
      console.tell(
          "zoo: hunting " + wanted.get(i).number() + ", " + (i + 1) + " of " + wanted.size());
      Optional<Quarry> quarry = await(hunts.get(i), stoppable);
      if (quarry.isEmpty()) {
        console.tell("lab: interrupted; " + i + " of " + wanted.size() + " were hunted");
        return Exit.INTERRUPTED;
      }
      console.answer(answer.hunted(quarry.get()));
      quarry.get().finding().ifPresent(this::keep);
      caught += quarry.get().isCaught() ? 1 : 0;
      isSoundBroken |= !quarry.get().soundBroke().isEmpty();
    }
    console.answer(answer.end(caught));
    return Judgement.of(isSoundBroken, caught == wanted.size()).exit();
  }

  private static Optional<Quarry> await(Future<Quarry> hunt, Stoppable stoppable)
      throws InterruptedException {
    while (!stoppable.isStopped()) {
      try {
        return Optional.of(hunt.get(LOOK_UP_EVERY_MILLIS, TimeUnit.MILLISECONDS));
      } catch (TimeoutException goesOn) {
        continue;
      } catch (ExecutionException failure) {
        throw new IllegalStateException(failure.getCause());
      }
    }
    return Optional.empty();
  }

  private Hunt hunt() {
    if (seeds == null) {
      return Hunt.THOROUGH;
    }
    WrongInput.checkRange("--seeds", seeds, 1, MOST_SEEDS);
    return new Hunt(Hunt.THOROUGH.searches(), seeds);
  }

  private List<Exhibit> wanted() {
    if (zoo.isEmpty()) {
      throw new WrongInput("there is no twin in the zoo, so nothing would be proved");
    }
    List<String> numbers =
        names.stream().flatMap(name -> find(name).stream()).map(Exhibit::number).toList();
    return zoo.stream()
        .filter(exhibit -> names.isEmpty() || numbers.contains(exhibit.number()))
        .toList();
  }

  private boolean isKeyword(String name) {
    boolean isNumber = name.matches("(?i)(z|\\w+-)\\d+(\\.\\d+)?");
    return !isNumber && zoo.stream().noneMatch(exhibit -> isOf(name, exhibit));
  }

  /** Refuses a keyword in what asks for a hunt: exit code 0 would say that all were caught. */
  private void checkOnlySearch() {
    if (seeds != null || out != null || !names.stream().allMatch(this::isKeyword)) {
      String word = names.stream().filter(this::isKeyword).findFirst().orElseThrow();
      throw new WrongInput("there is no twin '" + word + "' to hunt; ./lab zoo --list " + word
          + " names those that match, such as " + find(word).get(0).number());
    }
  }

  private static boolean isOf(String name, Exhibit exhibit) {
    return exhibit.number().equalsIgnoreCase(name)
        || exhibit.number().toLowerCase(Locale.ROOT).startsWith(name.toLowerCase(Locale.ROOT) + ".")
        || exhibit.twin().equalsIgnoreCase(name);
  }

  /** Those with this word in their lesson, their class or their description. */
  private List<Exhibit> matching(Keyword keyword) {
    Map<String, String> lessons = new TreeMap<>(); // by number
    Lessons.all()
        .forEach(
            lesson -> lesson.twins().forEach(twin -> lessons.put(twin.number(), lesson.name())));
    return zoo.stream()
        .filter(exhibit -> keyword.isIn(String.join(
            " ",
            lessons.getOrDefault(exhibit.number(), ""),
            exhibit.number(),
            exhibit.twin().replaceAll("(?=\\p{Lu})", " "),
            exhibit.variant(),
            exhibit.invariant(),
            exhibit.fault(),
            exhibit.source())))
        .toList();
  }

  private List<Exhibit> find(String name) {
    List<Exhibit> found = isKeyword(name)
        ? matching(new Keyword(name))
        : zoo.stream().filter(exhibit -> isOf(name, exhibit)).toList();
    if (found.isEmpty()) {
      List<String> known = zoo.stream()
          .flatMap(exhibit -> Stream.of(exhibit.number(), exhibit.twin()))
          .distinct()
          .toList();
      throw NearMisses.unknown("twin", name, known, "./lab zoo --list");
    }
    return found;
  }

  private void keep(Finding finding) {
    if (out != null) {
      Path file = out.resolve(finding.failure().name() + ".jsonl");
      AtomicFile.write(file, finding.failure().file());
      console.tell("wrote " + file);
    }
  }
}
