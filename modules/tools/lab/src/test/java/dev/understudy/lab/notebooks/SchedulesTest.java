package dev.understudy.lab.notebooks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The schedules for instructors are made of the minutes that notebooks and exercises state. */
@Tag("thorough")
class SchedulesTest {
  private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
  private static final Pattern TIME = Pattern.compile("\\*\\*Time\\*\\*\\D{0,20}(\\d+) min");
  private static final Pattern ROW = Pattern.compile(
      "(?m)^\\| [^|]+ \\| ((?:N\\d\\d[a-z]?(?:, )?)+|–) \\| ((?:E\\d\\d(?:, )?)+|–) \\| (\\d+) \\|");
  private static final Pattern MILESTONE = Pattern.compile("(P\\d) levels? (\\d)(?: to (\\d))?");
  private static final Pattern UNIT = Pattern.compile("[NE]\\d\\d[a-z]?");

  /** By name, such as N04 and E05. */
  private static Map<String, Integer> minutes() throws IOException {
    Map<String, Integer> minutes = new TreeMap<>();
    for (Path notebook : NotebooksTest.notebooks()) {
      String first =
          new ObjectMapper().readTree(notebook.toFile()).at("/cells/0/source").toString();
      Matcher time = TIME.matcher(first);
      assertThat(time.find()).as(notebook + " states its time").isTrue();
      String name = "N" + notebook.getFileName().toString().split("-", 2)[0];
      if (UNIT.matcher(name).matches()) { // the quick start is in no schedule
        minutes.put(name, Integer.parseInt(time.group(1)));
      }
    }
    new Catalogue(ROOT.resolve("exercises"))
        .all().stream()
            .filter(exercise -> !exercise.isProject())
            .forEach(exercise -> minutes.put(exercise.label(), exercise.minutes()));
    return minutes;
  }

  private static List<String> units(String row) {
    return UNIT.matcher(row).results().map(MatchResult::group).toList();
  }

  @Test
  @DisplayName("Each row states the sum of its minutes, and the semester has everything once")
  void sums() throws IOException {
    Map<String, Integer> minutes = minutes();
    String text = Files.readString(ROOT.resolve("docs/INSTRUCTOR.md"));
    String schedules = text.substring(text.indexOf("## Schedules"));
    List<MatchResult> rows = ROW.matcher(schedules).results().toList();
    assertThat(rows).isNotEmpty();
    for (MatchResult row : rows) {
      assertThat(units(row.group()).stream().mapToInt(minutes::get).sum())
          .as(row.group())
          .isEqualTo(Integer.parseInt(row.group(3)));
    }
    assertThat(units(semester())).containsExactlyInAnyOrderElementsOf(minutes.keySet());
  }

  @Test
  @DisplayName("The milestones of the semester have each level of each project once, in order")
  void milestones() throws IOException {
    Map<String, List<Integer>> levels = new TreeMap<>();
    for (MatchResult milestone : MILESTONE.matcher(semester()).results().toList()) {
      int first = Integer.parseInt(milestone.group(2));
      int last = milestone.group(3) == null ? first : Integer.parseInt(milestone.group(3));
      IntStream.rangeClosed(first, last)
          .forEach(levels.computeIfAbsent(milestone.group(1), project -> new ArrayList<>())::add);
    }
    assertThat(new Catalogue(ROOT.resolve("exercises")).all())
        .filteredOn(Exercise::isProject)
        .hasSize(levels.size())
        .allSatisfy(project -> assertThat(levels.get(project.label()))
            .isEqualTo(IntStream.rangeClosed(1, project.groups().size()).boxed().toList()));
  }

  private static String semester() throws IOException {
    String text = Files.readString(ROOT.resolve("docs/INSTRUCTOR.md"));
    int start = text.indexOf("### A semester");
    return text.substring(start, text.indexOf("\n## ", start));
  }
}
