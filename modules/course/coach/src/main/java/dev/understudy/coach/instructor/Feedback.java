package dev.understudy.coach.instructor;

import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.VerdictReport;
import dev.understudy.coach.instructor.Grades.Grade;
import dev.understudy.coach.internal.FailureText;
import dev.understudy.launch.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** What each student gets back: a page with the failing runs and their prose, and Gradescope's results. */
public final class Feedback {
  private static final int LONGEST_NAME = 80;
  private static final Pattern WORDS = Pattern.compile("<desc>([^<]*)</desc>");
  private static final String HEAD = """
      <!DOCTYPE html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <style>
      body { font: 16px/1.5 system-ui, sans-serif; max-width: 62rem; margin: auto; padding: 1rem;
             color: #1f2328; background: white; overflow-wrap: anywhere }
      h1 { font-size: 1.5rem } h2 { font-size: 1.25rem }
      h3 { font-size: 1rem; padding: .4rem .7rem; border-left: 4px solid #b42318; background: #fef3f2 }
      .earned h3 { border-color: #067647; background: #ecfdf3 }
      pre { font-size: .85rem; white-space: pre-wrap; padding: .7rem; background: #f6f8fa }
      figure { margin: 1rem 0; overflow-x: auto }
      </style>
      """;

  private final Path folder;

  private Feedback(Path folder) {
    this.folder = folder;
  }

  /** Creates the folder. Call it before grading, so that a wrong path costs no time. */
  public static Feedback in(Path folder) {
    try (Stream<Path> inside = Files.list(PrivateFiles.createFolders(folder))) {
      if (inside.findAny().isPresent()) {
        throw new ExerciseException(folder + " is not empty: give a new folder for the feedback");
      }
      return new Feedback(folder);
    } catch (IOException failure) {
      throw new ExerciseException(
          "cannot create " + folder + ": give a new folder for the feedback", failure);
    }
  }

  /** Writes a folder for each person, with {@code feedback.html} and {@code results.json}. */
  public void write(SubmissionGrades all) {
    try {
      for (int i = 0; i < all.names().size(); i++) {
        String name = all.names().get(i);
        Grades grades = all.grades().get(i);
        Path own = createFolder(name);
        PrivateFiles.write(
            own.resolve("feedback.html"),
            page(name, grades, all.answers().get(i)).getBytes(StandardCharsets.UTF_8));
        PrivateFiles.write(
            own.resolve("results.json"), gradescope(grades).getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException failure) {
      throw new ExerciseException(
          "cannot write to " + folder + ": check its space and permissions", failure);
    }
  }

  private Path createFolder(String person) throws IOException {
    String name = person
        .substring(0, Math.min(person.length(), LONGEST_NAME))
        .replaceAll("[^\\p{L}\\p{M}\\w ',-]", "_");
    try {
      Path own = folder.resolve(name);
      for (int number = 2; Files.exists(own); number++) {
        own = folder.resolve(name + "-" + number);
      }
      return PrivateFiles.createFolder(own);
    } catch (InvalidPathException notInThisLocale) {
      return createFolder(name.replaceAll("\\W", "_"));
    }
  }

  private static String gradescope(Grades grades) {
    ObjectNode results = JsonNodeFactory.instance
        .objectNode()
        .put(
            "output",
            grades.grades().stream().map(Feedback::summary).collect(Collectors.joining("\n")))
        .put("output_format", "text");
    if (!grades.hasMark()) {
      return results.toPrettyString() + "\n";
    }
    ArrayNode tests = results.put("score", grades.points()).putArray("tests");
    for (Grade grade : grades.grades()) {
      for (Exercise.Group group : grade.exercise().groups()) {
        tests
            .addObject()
            .put("name", grade.exercise().name() + ": " + group.title())
            .put("score", grade.earned(group))
            .put("max_score", group.points())
            .put(
                "output",
                grade
                    .firstFailure(group)
                    .map(test -> test.moral() + "\n\n" + explain(grade, test))
                    .orElse(String.join("\n", grade.verdict().problems())));
      }
    }
    return results.toPrettyString() + "\n";
  }

  private static String page(String name, Grades grades, List<WrittenAnswer> answers) {
    StringBuilder page = new StringBuilder(HEAD)
        .append(element("title", "Feedback for " + name))
        .append(element("h1", name + ": " + grades.score()));
    for (Grade grade : grades.grades()) {
      page.append(element("h2", grade.exercise().name()));
      summary(grade).lines().forEach(line -> page.append(element("p", line)));
      grade.verdict().problems().forEach(problem -> page.append(element("pre", problem)));
      for (Exercise.Group group : grade.markedGroups()) {
        page.append(grade.earned(group) > 0 ? "<section class=\"earned\">" : "<section>")
            .append(
                element("h3", grade.earned(group) + " of " + group.points() + ": " + group.title()))
            .append(
                grade.firstFailure(group).map(test -> failingRun(grade, test)).orElse(""))
            .append("</section>\n");
      }
    }
    return page.append(written(answers)).append("</html>\n").toString();
  }

  private static String written(List<WrittenAnswer> answers) {
    StringBuilder html = new StringBuilder(element("h2", "Written answers"))
        .append(element(
            "p",
            answers.isEmpty()
                ? "None was found among the files."
                : "The points above do not include these."));
    for (WrittenAnswer answer : answers) {
      html.append(element("p", answer.file() + ":"))
          .append(answer
              .text()
              .map(text -> element("pre", text))
              .orElse(element("p", "This page cannot show it. Open it in the submission.")));
    }
    return html.toString();
  }

  private static String failingRun(Grade grade, SuiteVerdict.Test test) {
    SuiteVerdict.Failure failure = test.failure().orElseThrow();
    String html = element("p", "Failed: " + test.moral()) + element("pre", explain(grade, test));
    if (!failure.lastEvents().isEmpty()) {
      html += "<details><summary>What led to it</summary>" + element("pre", failure.lastEvents())
          + "</details>";
    }
    if (!failure.picture().isEmpty()) { // the student's JVM drew it, and an image runs no script
      html +=
          "<figure tabindex=\"0\"><img alt=\"Space-time diagram of the failing run\" src=\"data:image/svg+xml;base64,"
              + Base64.getEncoder()
                  .encodeToString(failure.picture().getBytes(StandardCharsets.UTF_8))
              + "\">" + inWords(failure.picture()) + "</figure>";
    }
    return html;
  }

  /** The words of an SVG are escaped already, and the pattern lets no element through. */
  private static String inWords(String svg) {
    Matcher words = WORDS.matcher(svg);
    return words.find()
        ? "<details class=\"in-words\"><summary>In words</summary><pre>" + words.group(1)
            + "</pre></details>"
        : "";
  }

  private static String summary(Grade grade) {
    if (!grade.hasMark()) {
      return "No mark for " + grade.exercise().name() + ": " + String.join("\n", grade.notes());
    }
    String file = grade.file().isEmpty()
        ? "No file for " + grade.exercise().name()
        : "Graded: " + grade.file();
    return (file + "\n" + String.join("\n", grade.remarks())).strip();
  }

  private static String explain(Grade grade, SuiteVerdict.Test test) {
    SuiteVerdict.Failure failure = test.failure().orElseThrow();
    return FailureText.plain(failure.text())
        + (failure.place().isEmpty() ? "" : "\nat " + failure.place())
        + VerdictReport.replay(grade.exercise(), test)
            .map(command -> "\n\nreplay: " + command)
            .orElse("");
  }

  private static String element(String tag, String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    return "<" + tag + ">" + escaped + "</" + tag + ">\n";
  }
}
