package dev.understudy.coach.instructor;

import dev.understudy.coach.Bounded;
import dev.understudy.coach.instructor.Grades.Grade;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The grades of all submissions, for people, programs and spreadsheets.
 *
 * @param names the names of the persons
 * @param grades their grades in the same order, all for the same exercises
 * @param leftOut what was not graded, and why
 * @param answers the written answers of the persons, in the same order
 */
public record SubmissionGrades(
    List<String> names,
    List<Grades> grades,
    List<String> leftOut,
    List<List<WrittenAnswer>> answers,
    List<IdenticalFiles> identical) {
  /** A spreadsheet takes 32,767 characters, and each quotation mark is written twice. */
  private static final int MAX_CELL = 12_000;

  /** The grades of an export's people, in their order. */
  public SubmissionGrades(Submissions export, List<Grades> grades) {
    this(
        export.people().stream().map(Submission::name).toList(),
        grades,
        export.leftOut(),
        export.people().stream().map(Submission::writtenAnswers).toList(),
        export.identical());
  }

  public String text() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < names.size(); i++) {
      text.append(line(grades.get(i).mark(), grades.get(i).mostPoints(), names.get(i)));
      for (Grade grade : grades.get(i).grades()) {
        String file = grade.file().isEmpty() ? "" : ": " + grade.file();
        text.append(line(
            grade.mark(), grade.exercise().points(), "  " + grade.exercise().id() + file));
        grade.notes().forEach(note -> text.append(" ".repeat(18)).append(note).append('\n'));
      }
    }
    return text.toString().stripTrailing();
  }

  /** The persons who lack the mark for an exercise. */
  public List<String> withoutMark() {
    return IntStream.range(0, names.size())
        .filter(i -> !grades.get(i).hasMark())
        .mapToObj(names::get)
        .toList();
  }

  /** How many were graded, a line for everything that was left out, and what a teacher should read. */
  public String summary() {
    StringBuilder text = new StringBuilder(
            (names.size() - withoutMark().size()) + " graded; left out:")
        .append(leftOut.isEmpty() ? " nothing" : "\n  " + String.join("\n  ", leftOut));
    long authors = answers.stream().filter(own -> !own.isEmpty()).count();
    if (authors > 0) {
      text.append("\nwritten answers, for you to read on the pages of --feedback: from " + authors
          + " of " + names.size());
    }
    if (!identical.isEmpty()) {
      text.append("\nidentical but for white space and comments:");
      identical.forEach(
          same -> text.append("\n  " + same.exercise() + ": " + String.join(" = ", same.names())));
    }
    return text.toString();
  }

  private static String line(String mark, int most, String what) {
    return String.format(Locale.ROOT, "%4s of %4d  %s\n", mark.isEmpty() ? "?" : mark, most, what);
  }

  /** Adds the grades of each person to an object. */
  public ObjectNode writeTo(ObjectNode object) {
    ArrayNode list = object.putArray("submissions");
    for (int i = 0; i < names.size(); i++) {
      grades.get(i).writeTo(list.addObject().put("name", names.get(i)));
    }
    leftOut.forEach(object.putArray("leftOut")::add);
    ArrayNode groups = object.putArray("identical");
    for (IdenticalFiles same : identical) {
      same.names()
          .forEach(groups.addObject().put("exercise", same.exercise()).putArray("names")::add);
    }
    return object;
  }

  /** A line for each person, as CSV for spreadsheets and learning platforms. */
  public String csv() {
    List<String> lines = new ArrayList<>();
    lines.add("name,"
        + grades.get(0).grades().stream()
            .map(grade -> grade.exercise().id() + ",")
            .collect(Collectors.joining())
        + "points,mostPoints,files,notes");
    for (int i = 0; i < names.size(); i++) {
      lines.add(cell(names.get(i)) + ","
          + grades.get(i).grades().stream()
              .map(grade -> grade.mark() + ",")
              .collect(Collectors.joining())
          + grades.get(i).mark() + "," + grades.get(i).mostPoints() + ","
          + cell(files(grades.get(i))) + "," + cell(notes(grades.get(i))));
    }
    return String.join("\n", lines);
  }

  private static String files(Grades person) {
    return person.grades().stream()
        .map(Grade::file)
        .filter(file -> !file.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private static String notes(Grades person) {
    return person.grades().stream()
        .flatMap(grade -> grade.notes().stream().map(note -> grade.exercise().label() + " " + note))
        .collect(Collectors.joining("; "));
  }

  /** A cell in quotes. An apostrophe keeps a spreadsheet from treating a name as a formula. */
  private static String cell(String text) {
    String safe = text.matches("(?s)[=+@\\-\t\r].*") ? "'" + text : text;
    return '"' + Bounded.text(safe, MAX_CELL).replace("\"", "\"\"") + '"';
  }
}
