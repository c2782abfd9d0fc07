package dev.understudy.lab.exercises;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Foundation;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Judge.Question;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.internal.EarlierParts;
import dev.understudy.coach.internal.FailureText;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Judges an exercise that takes parts from earlier ones. The verdict comes from our parts, as the mark
 * does. The learner's replace them after a pass and in the finale, if they pass their own tests: most
 * faults of a part do not show in a few runs of a cluster.
 */
final class PartsDesk {
  private final ExerciseDesk desk;
  private final Exercise exercise;
  private final EarlierParts parts;
  private final Map<String, Foundation> chosen = new LinkedHashMap<>(); // by the name of the part
  private final List<String> faults = new ArrayList<>();

  PartsDesk(ExerciseDesk desk, Exercise exercise) {
    this.desk = desk;
    this.exercise = exercise;
    parts = EarlierParts.of(exercise);
  }

  boolean hasParts() {
    return !parts.sources().isEmpty();
  }

  /** Leaves what it has found out about the parts for {@link #report}. */
  SuiteVerdict judge(Judge judge, String text, Question question) throws InterruptedException {
    String file = desk.shown(exercise.learnersFile());
    if (isFinale()) {
      return finale(judge, text, file, question);
    }
    SuiteVerdict verdict = judge.judge(exercise, text, file, question);
    if (verdict.passed()) {
      choose(judge);
      tryTogether(judge, text, file, question);
      desk.memory(exercise).rememberParts(String.join("\n", lines()));
    }
    return verdict;
  }

  /** The lines that follow a verdict of {@link #judge}. */
  String report(SuiteVerdict verdict) {
    if (!hasParts()) {
      return "";
    }
    return verdict.passed()
        ? "\n" + desk.memory(exercise).parts() + "\n./lab play --exercise " + exercise.argument()
            + " lets you break what you have built."
        : "\n  parts    our " + String.join(" and ", parts.sources().keySet())
            + "; yours replace them after a pass";
  }

  private boolean isFinale() {
    return exercise.groups().stream().anyMatch(group -> group.name().equals(Exercise.FINALE));
  }

  private SuiteVerdict finale(Judge judge, String text, String file, Question question)
      throws InterruptedException {
    choose(judge);
    faults.forEach(fault -> desk.console().answer(fault + "\n"));
    SuiteVerdict verdict =
        judge.judgeWith(List.copyOf(chosen.values()), exercise, text, file, question);
    if (!verdict.passed()) {
      boolean areSuspect = !chosen.isEmpty() && holdsWithOurs(text, file, question);
      String tests = chosen.values().stream()
          .filter(part -> areSuspect)
          .map(part -> "\n  With our parts the story holds. " + command(part.exercise())
              + " tests your " + part.exercise().name())
          .collect(Collectors.joining());
      desk.console().answer(owners() + tests + "\n");
    }
    return verdict;
  }

  /** Has a judge of its own, so that the story is not told twice. */
  private boolean holdsWithOurs(String text, String file, Question question)
      throws InterruptedException {
    try (Judge silent = new Judge(LiveCommand.LIMIT)) {
      return silent.judgeWith(List.of(), exercise, text, file, question).passed();
    }
  }

  /** The learner's parts that pass their own tests. */
  EarlierParts.Usable usable() throws InterruptedException {
    try (Judge judge = new Judge(Judge.DEFAULT_LIMIT)) {
      choose(judge);
    }
    return new EarlierParts.Usable(List.copyOf(chosen.values()), faults);
  }

  private void choose(Judge judge) throws InterruptedException {
    for (Map.Entry<String, List<Exercise>> part : parts.sources().entrySet()) {
      for (Exercise earlier : part.getValue()) {
        Optional<Foundation> file =
            chosen.containsKey(part.getKey()) ? Optional.empty() : begun(earlier);
        if (file.isPresent()) {
          String fault = faultAlone(judge, file.get());
          if (fault.isEmpty()) {
            chosen.put(part.getKey(), file.get());
          } else {
            blame(earlier, "fails its own tests", fault);
          }
        }
      }
    }
  }

  /** Empty if there is no file, or only the stub. */
  private Optional<Foundation> begun(Exercise earlier) {
    if (!Files.exists(earlier.learnersFile())) {
      return Optional.empty();
    }
    String text;
    try {
      text = earlier.learnersText();
    } catch (ExerciseException unreadable) {
      text = "";
    }
    return text.replace("\r\n", "\n").equals(earlier.stub())
        ? Optional.empty()
        : Optional.of(
            new Foundation(earlier, desk.shown(earlier.learnersFile()), Optional.of(text)));
  }

  /** Why a part fails its own tests; "" if it passes. Each version of a file is judged once. */
  private String faultAlone(Judge judge, Foundation part) throws InterruptedException {
    String text = part.given().orElseThrow();
    ExerciseMemory memory = desk.memory(part.exercise());
    if (text.isBlank()) {
      return part.shownAs() + " is empty, or no text in UTF-8";
    }
    if (memory.passed().equals(Optional.of(text))) {
      return "";
    }
    Optional<String> known = memory.faultAsPart(text);
    if (known.isPresent()) {
      return known.get();
    }
    if (isFinale()) {
      desk.console().tell("testing your " + part.exercise().name() + ", which the story may use");
    }
    String fault =
        fault(judge.judge(part.exercise(), text, part.shownAs(), Question.FIRST_FAILURE));
    memory.rememberFaultAsPart(text, fault);
    return fault;
  }

  /** Names the parts that fail in the cluster: each that does so among ours, or else all of them. */
  private void tryTogether(Judge judge, String text, String file, Question question)
      throws InterruptedException {
    Exercise group = exercise.only(parts.group());
    List<Foundation> all = List.copyOf(chosen.values());
    String together = all.isEmpty() ? "" : fault(judge.judgeWith(all, group, text, file, question));
    if (together.isEmpty()) {
      return;
    }
    Map<Foundation, String> guilty = new LinkedHashMap<>();
    for (Foundation part : all.size() > 1 ? all : List.<Foundation>of()) {
      guilty.put(part, fault(judge.judgeWith(List.of(part), group, text, file, question)));
    }
    guilty.values().removeIf(String::isEmpty);
    if (guilty.isEmpty()) {
      all.forEach(part -> guilty.put(part, together));
    }
    chosen.values().removeAll(guilty.keySet());
    guilty.forEach((part, fault) ->
        blame(part.exercise(), "passes its own tests, but fails in your " + parts.group(), fault));
  }

  private void blame(Exercise earlier, String what, String fault) {
    faults.add("Your " + earlier.name() + " " + what + ":\n  " + fault
        + "\n  That costs nothing here. This tests it: " + command(earlier));
  }

  private static String command(Exercise earlier) {
    return "./lab exercises run " + earlier.argument();
  }

  /** The whole first failure, in one line; "" if nothing has failed. */
  private static String fault(SuiteVerdict verdict) {
    String text = verdict
        .firstFailure()
        .flatMap(SuiteVerdict.Test::failure)
        .map(failure -> (failure.place().isEmpty() ? "" : failure.place() + ": ")
            + FailureText.promise(FailureText.plain(failure.text())))
        .or(() -> verdict.problems().stream().findFirst())
        .orElse("");
    return text.strip().replaceAll("\\s*\\R\\s*(\\^\\s*)?", " ");
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(faults);
    lines.add(owners());
    return lines;
  }

  /** Such as "Parts: your election (E11), our fences." */
  private String owners() {
    return parts.sources().keySet().stream()
        .map(part -> chosen.containsKey(part)
            ? "your " + part + " (" + chosen.get(part).exercise().label() + ")"
            : "our " + part)
        .collect(Collectors.joining(", ", "Parts: ", "."));
  }
}
