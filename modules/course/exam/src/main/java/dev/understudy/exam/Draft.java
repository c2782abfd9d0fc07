package dev.understudy.exam;

import dev.understudy.display.Display;
import dev.understudy.display.GridPicture;
import dev.understudy.exam.ExamQuestion.Part;
import java.util.Collection;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * What a kind of question draws, and the helpers that all kinds use.
 *
 * @param description the picture in words, for screen readers
 */
record Draft(String text, String svg, String description, List<Part> parts) {
  static final List<String> NODES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus", "faiyum", "gortyn");

  /** The situation was too easy, or had too few different answers. */
  static final Draft REJECTED = new Draft("", "", "", List.of());

  Draft(String text, GridPicture picture, List<Part> parts) {
    this(text, picture.svg(), picture.text(), parts);
  }

  /** A picture whose cells come from the numbers of their row and column. */
  static GridPicture grid(
      String heading, List<?> columns, List<String> rows, BiFunction<Integer, Integer, ?> cell) {
    return new GridPicture(Display.table(
        row(heading, columns.stream()),
        Dice.range(0, rows.size() - 1).stream()
            .map(row -> row(
                rows.get(row),
                Dice.range(0, columns.size() - 1).stream().map(column -> cell.apply(row, column))))
            .toList()));
  }

  private static List<String> row(String first, Stream<?> others) {
    return Stream.concat(Stream.of(first), others.map(Object::toString)).toList();
  }

  /** "a", "a and b", "a, b and c", or "none". */
  static String words(Collection<?> items) {
    String list = String.join(", ", items.stream().map(Object::toString).toList());
    return items.isEmpty() ? "none" : list.replaceFirst("(.*), ", "$1 and ");
  }

  /** All eight selections from three things, in words. */
  static List<String> selections(List<String> three) {
    return Stream.of("", "0", "1", "2", "01", "02", "12", "012")
        .map(
            some -> words(some.chars().mapToObj(digit -> three.get(digit - '0')).toList()))
        .toList();
  }
}
