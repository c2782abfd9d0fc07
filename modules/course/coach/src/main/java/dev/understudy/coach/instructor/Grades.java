package dev.understudy.coach.instructor;

import dev.understudy.coach.Bounded;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.NotJudgedException;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.internal.EarlierParts;
import dev.understudy.coach.internal.FailureText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The exercises of one person, graded. A group of tests earns its points as a whole. */
public record Grades(List<Grade> grades) {
  private static final int MAX_NOTE = 400;

  /**
   * One exercise, graded.
   *
   * @param file the file that was graded, or ""
   * @param remarks the file that it builds on, and those that were passed over, with the reason
   * @param hasMark false if the person's work was not judged, so that its points are unknown
   */
  public record Grade(
      Exercise exercise, SuiteVerdict verdict, String file, List<String> remarks, boolean hasMark) {
    /** Grades the text of a file, with the usual seeds and these. */
    public static Grade of(Exercise exercise, String text, String file, List<Long> secretSeeds)
        throws InterruptedException {
      if (text.isBlank()) {
        return none(exercise, file + " is empty");
      }
      try (Judge judge = new Judge(Judge.DEFAULT_LIMIT)) {
        SuiteVerdict verdict = judge.grade(exercise, text, file, secretSeeds);
        String parts = String.join(" and ", EarlierParts.of(exercise).sources().keySet());
        return new Grade(
            exercise,
            verdict,
            file,
            parts.isEmpty() ? List.of() : List.of("built on our " + parts),
            true);
      } catch (NotJudgedException failure) {
        return withoutMark(exercise, failure.getMessage());
      }
    }

    /** An exercise that earns no points, because there is nothing to judge. */
    public static Grade none(Exercise exercise, String problem) {
      return new Grade(
          exercise, new SuiteVerdict(List.of(), List.of(problem), ""), "", List.of(), true);
    }

    /** An exercise whose points are unknown. */
    public static Grade withoutMark(Exercise exercise, String problem) {
      return new Grade(exercise, none(exercise, problem).verdict(), "", List.of(), false);
    }

    /** The points as a table shows them; "" if there is no mark. */
    String mark() {
      return hasMark ? String.valueOf(points()) : "";
    }

    Grade withRemarks(List<String> more) {
      return new Grade(
          exercise,
          verdict,
          file,
          Stream.concat(remarks.stream(), more.stream()).toList(),
          hasMark);
    }

    List<Exercise.Group> markedGroups() {
      return hasMark ? exercise.groups() : List.of();
    }

    Optional<SuiteVerdict.Test> firstFailure(Exercise.Group group) {
      return verdict.tests().stream()
          .filter(test -> test.group().equals(group.name()) && test.failure().isPresent())
          .findFirst();
    }

    /** Why points are missing, then the remarks; one line each. */
    List<String> notes() {
      Stream<String> reasons = verdict.problems().isEmpty()
          ? exercise.groups().stream().filter(group -> earned(group) == 0).map(this::reason)
          : verdict.problems().stream().limit(1);
      return Stream.concat(reasons, remarks.stream())
          .map(FailureText::headline)
          .map(note -> Bounded.text(note, MAX_NOTE))
          .toList();
    }

    private String reason(Exercise.Group group) {
      return group.name() + " (-" + group.points() + "): "
          + firstFailure(group)
              .flatMap(SuiteVerdict.Test::failure)
              .map(failure -> FailureText.promise(FailureText.plain(failure.text())))
              .orElse("its tests did not run");
    }

    public int points() {
      return exercise.groups().stream().mapToInt(this::earned).sum();
    }

    int earned(Exercise.Group group) {
      return verdict.hasEarned(group) ? group.points() : 0;
    }
  }

  public int points() {
    return grades.stream().mapToInt(Grade::points).sum();
  }

  /** False if an exercise has no mark. Then the sum is unknown too. */
  public boolean hasMark() {
    return grades.stream().allMatch(Grade::hasMark);
  }

  String mark() {
    return hasMark() ? String.valueOf(points()) : "";
  }

  /** "7 of 10 points", or "no mark". */
  public String score() {
    return hasMark() ? points() + " of " + mostPoints() + " points" : "no mark";
  }

  public int mostPoints() {
    return grades.stream().mapToInt(grade -> grade.exercise().points()).sum();
  }

  /** The points of each exercise and group, and their sum in the last line. */
  public String text() {
    List<String> lines = new ArrayList<>();
    for (Grade grade : grades) {
      Exercise exercise = grade.exercise();
      lines.add(exercise.id() + ": " + new Grades(List.of(grade)).score());
      grade.verdict().problems().forEach(problem -> lines.add("  " + problem));
      grade.remarks().forEach(remark -> lines.add("  " + remark));
      for (Exercise.Group group : grade.markedGroups()) {
        lines.add(String.format(
            Locale.ROOT,
            "  %3d of %3d  %s: %s",
            grade.earned(group),
            group.points(),
            group.name(),
            group.title()));
      }
    }
    lines.add(score());
    return String.join("\n", lines);
  }

  /** Adds points and exercises to an object. The points are null where there is no mark. */
  public ObjectNode writeTo(ObjectNode object) {
    object
        .put("points", hasMark() ? Integer.valueOf(points()) : null)
        .put("mostPoints", mostPoints());
    ArrayNode exercises = object.putArray("exercises");
    for (Grade grade : grades) {
      ObjectNode one = exercises
          .addObject()
          .put("id", grade.exercise().id())
          .put("title", grade.exercise().title())
          .put("points", grade.hasMark() ? Integer.valueOf(grade.points()) : null)
          .put("mostPoints", grade.exercise().points())
          .put("passed", grade.verdict().passed());
      ArrayNode problems = one.putArray("problems");
      grade.verdict().problems().forEach(problems::add);
      ArrayNode groups = one.putArray("groups");
      grade.markedGroups().forEach(group -> writeGroup(groups.addObject(), grade, group));
      one.put("file", grade.file());
      grade.notes().forEach(one.putArray("notes")::add);
    }
    return object;
  }

  private static void writeGroup(ObjectNode object, Grade grade, Exercise.Group group) {
    object
        .put("name", group.name())
        .put("title", group.title())
        .put("points", grade.earned(group))
        .put("mostPoints", group.points());
    ArrayNode tests = object.putArray("tests");
    for (SuiteVerdict.Test test : grade.verdict().tests()) {
      if (test.group().equals(group.name())) {
        ObjectNode one = tests
            .addObject()
            .put("moral", test.moral())
            .put("result", test.result().name().toLowerCase(Locale.ROOT).replace('_', ' '));
        test.failure().ifPresent(failure -> one.put("failure", failure.text()));
      }
    }
  }
}
