package dev.understudy.lab.runs;

import dev.understudy.lab.cli.Choices;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Jobs;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.SeedConverter;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.zoo.guard.Guard;
import dev.understudy.zoo.guard.Jdk;
import dev.understudy.zoo.guard.Leak;
import dev.understudy.zoo.guard.Story;
import dev.understudy.zoo.guard.Teller;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Checks that the same seed gives the same run in this process, in others, and on every JDK. */
@Command(
    name = "guard",
    description = "Repeats every scenario, drill and chaos run with the same seeds, in this "
        + "process and in others, one on each JDK that is found, and compares the traces."
        + " For a run that does not repeat, it shows the first event that differs.",
    footer = {"", "Exit code: 0 all repeat, 1 something does not, 2 wrong usage, 130 interrupted."})
public final class GuardCommand implements Callable<Integer> {
  private static final String SCHEMA = "understudy-guard-1";

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "which stories; all of them unless given")
  private List<String> names = List.of();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      defaultValue = "3",
      description = "how many seeds for each; ${DEFAULT-VALUE} unless given")
  private int seeds;

  @Option(
      names = "--seed",
      paramLabel = "S",
      defaultValue = "1",
      converter = SeedConverter.class,
      description = "the first seed; ${DEFAULT-VALUE} unless given")
  private long seed;

  @Option(
      names = "--java",
      paramLabel = "HOME",
      description = "the folder of another JDK; those that are found unless given")
  private List<Path> homes;

  @Option(names = "--list", description = "list the stories, one a line")
  private boolean list;

  @Mixin
  private final Output output;

  private final Console console;
  private final Interruption interruption;
  private final List<Story> stories;
  private final Map<String, String> environment;

  public GuardCommand(
      Console console,
      Interruption interruption,
      List<Story> stories,
      Map<String, String> environment) {
    this.console = console;
    this.output = new Output(console);
    this.interruption = interruption;
    this.stories = stories;
    this.environment = environment;
  }

  @Override
  public Integer call() throws InterruptedException {
    WrongInput.checkRange("--seeds", seeds, 1, 1000);
    List<Story> chosen =
        new Choices<>("story", "./lab guard --list", stories, Story::name).select(names);
    List<Jdk> jdks = jdks();
    if (list) {
      output.answer(() -> listJson(chosen), () -> listText(chosen));
      return Exit.HOLDS;
    }
    Guard guard = new Guard(chosen, Teller.class, console::tell);
    List<Leak> leaks = new Jobs(interruption).run(() -> {
      try {
        return guard.leaks(seed, seeds, jdks);
      } catch (IOException failure) {
        throw new WrongInput(failure.getMessage());
      }
    });
    output.answer(() -> json(chosen, jdks, leaks), () -> text(chosen, jdks, leaks));
    return Exit.of(leaks.isEmpty());
  }

  /**
   * The JDKs to compare, beginning with our own, because even the same JDK may differ in another
   * process.
   */
  private List<Jdk> jdks() {
    List<Jdk> jdks = new ArrayList<>(List.of(Jdk.ofThisJvm()));
    if (homes == null) {
      jdks.addAll(Jdk.others(environment));
    } else {
      homes.forEach(home -> jdks.add(Jdk.in(home)
          .orElseThrow(
              () -> new WrongInput("--java " + home + ": give the folder of a JDK from 25 on"))));
    }
    return jdks.stream().distinct().toList();
  }

  private static String listText(List<Story> chosen) {
    return chosen.stream().map(Story::name).collect(Collectors.joining("\n"));
  }

  private static ObjectNode listJson(List<Story> chosen) {
    ObjectNode object = Output.object(SCHEMA);
    ArrayNode told = object.putArray("stories");
    chosen.forEach(story -> told.add(story.name()));
    return object;
  }

  private String text(List<Story> chosen, List<Jdk> jdks, List<Leak> leaks) {
    StringBuilder text = new StringBuilder();
    leaks.forEach(leak -> text.append(leak.text()).append('\n'));
    long leaking = leaks.stream().map(Leak::story).distinct().count();
    return text.append(chosen.size() - leaking)
        .append(" of ")
        .append(chosen.size())
        .append(" stories repeat: ")
        .append(seeds == 1 ? "1 seed" : seeds + " seeds")
        .append(", twice here and in other processes on ")
        .append(jdks.stream().map(Jdk::label).collect(Collectors.joining(", ")))
        .toString();
  }

  private ObjectNode json(List<Story> chosen, List<Jdk> jdks, List<Leak> leaks) {
    ObjectNode object = Output.object(SCHEMA).put("seed", seed).put("seeds", seeds);
    ArrayNode versions = object.putArray("jdks");
    jdks.forEach(jdk -> versions.add(jdk.version().toString()));
    ArrayNode told = object.putArray("stories");
    chosen.forEach(story -> told.add(story.name()));
    ArrayNode array = object.putArray("leaks");
    for (Leak leak : leaks) {
      ObjectNode entry = array
          .addObject()
          .put("story", leak.story())
          .put("seed", leak.seed())
          .put("one", leak.one())
          .put("other", leak.other());
      leak.difference()
          .ifPresent(first -> entry
              .put("event", first.event())
              .put("oneEvent", first.one())
              .put("otherEvent", first.other()));
    }
    return object;
  }
}
