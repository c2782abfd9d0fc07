package dev.understudy.lab.notebooks;

import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/** A class list or gradebook of Moodle or Canvas, of which only names and ids are read. */
record PlatformExport(Path file, Layout layout, char separator) {
  /** The titles of the columns that make up a name, and of those with an id, the best first. */
  private record Layout(String names, String ids) {
    /** A quick test that every header passes. */
    boolean isNamedIn(String line) {
      return Stream.of(names.split(" ", -1)).anyMatch(line::contains)
          && Stream.of(ids.split(" ", -1)).anyMatch(line::contains);
    }
  }

  private static final List<Layout> LAYOUTS = List.of(
      new Layout("student", "id"), // Canvas: gradebook
      new Layout("studentname", "studentid"), // Canvas: class roster
      new Layout("name", "canvasuserid"), // Canvas: groups
      new Layout("firstname lastname surname", "idnumber id emailaddress username"), // both
      new Layout("fullname", "idnumber emailaddress")); // Moodle: grading worksheet

  private static final Pattern NOT_OF_TITLE = Pattern.compile("[\"_\\h-]");
  private static final Pattern NO_STUDENT =
      Pattern.compile("(?i)|Points Possible|(Student, Test|Test Student)\\d*");

  /** Nothing, an error, or a number with decimals or with groups of digits. */
  private static final Pattern NO_ID =
      Pattern.compile("|#.*|-?[\\d.][\\d.,'\u2019 ]*(?<=[.,'\u2019 ])\\d++(E\\+?\\d+)?");

  /** The ids by the names to print; empty if no line is such a header. */
  static Optional<Map<String, String>> students(Path file, List<String> lines) {
    for (int top = 0; top < lines.size(); top++) {
      String line = NOT_OF_TITLE.matcher(lines.get(top)).replaceAll("").toLowerCase(Locale.ROOT);
      if (LAYOUTS.stream().noneMatch(layout -> layout.isNamedIn(line))) {
        continue;
      }
      for (char separator : ",;\t:|".toCharArray()) {
        String[] header = titles(lines.get(top).split("\\" + separator, -1));
        for (Layout layout : LAYOUTS) {
          if (cells(layout.names(), header, header).size() > (layout.names().contains(" ") ? 1 : 0)
              && !cells(layout.ids(), header, header).isEmpty()) {
            return Optional.of(new PlatformExport(file, layout, separator).read(lines, top));
          }
        }
      }
    }
    return Optional.empty();
  }

  private Map<String, String> read(List<String> lines, int top) {
    String[][] rows = parse(String.join("\n", lines.subList(top, lines.size())));
    String[] header = titles(rows[0]);
    Map<String, String> names = new LinkedHashMap<>(); // by id
    for (int at = 1; at < rows.length; at++) {
      String name = String.join(" ", cells(layout.names(), header, rows[at]));
      String id = cells(layout.ids(), header, rows[at]).stream().findFirst().orElse("");
      String row = file + ", row " + (top + at + 1);
      if (NO_STUDENT.matcher(name + id).matches() || Arrays.equals(rows[at], rows[0])) {
        continue; // Canvas adds these rows, and two joined exports have two headers
      }
      if (rows[at].length != rows[0].length) {
        throw new WrongInput(row + " has " + rows[at].length + " cells, and the header "
            + rows[0].length + ": correct the row, or export the list again");
      } else if (name.matches("|Total|Average") || NO_ID.matcher(id).matches()) {
        throw new WrongInput(row + " lacks a student's name or id, or a spreadsheet has changed"
            + " the id, as to 1.2E+11 or 1 101: correct or remove the row");
      } else if (!names.computeIfAbsent(id, any -> name).equals(name)) {
        throw new WrongInput(row + " has the id of " + names.get(id) + ": give each their own");
      } else if (names.size() > ClassList.MAX_STUDENTS) {
        throw ClassList.tooLong(file, ClassList.MAX_STUDENTS + " names");
      }
    }
    Map<String, String> students = new LinkedHashMap<>();
    names.forEach((id, name) -> {
      boolean hidesId = id.contains("@") && Collections.frequency(names.values(), name) == 1;
      String key = id.toLowerCase(Locale.ROOT).replaceFirst("^0+", ""); // spreadsheets drop zeros
      students.put(hidesId ? name : name + " (" + id + ")", "id " + key);
    });
    return students;
  }

  private String[][] parse(String text) {
    try {
      return new CsvMapper()
          .readerFor(String[][].class)
          .withFeatures(CsvReadFeature.WRAP_AS_ARRAY, CsvReadFeature.TRIM_SPACES)
          .with(CsvSchema.emptySchema().withColumnSeparator(separator))
          .readValue(text);
    } catch (JacksonException broken) {
      throw new WrongInput(file + " has a quotation mark without its partner: export it again");
    }
  }

  private static String[] titles(String[] header) {
    return Stream.of(header)
        .map(title -> NOT_OF_TITLE.matcher(title).replaceAll(""))
        .toArray(String[]::new);
  }

  /** The cells below these titles that are not empty, in the order of the titles. */
  private static List<String> cells(String titles, String[] header, String[] row) {
    return Stream.of(titles.split(" ", -1))
        .flatMap(title -> IntStream.range(0, Math.min(header.length, row.length))
            .filter(at -> header[at].equalsIgnoreCase(title))
            .mapToObj(at -> ClassList.plain(row[at])))
        .filter(cell -> !cell.isEmpty())
        .toList();
  }
}
