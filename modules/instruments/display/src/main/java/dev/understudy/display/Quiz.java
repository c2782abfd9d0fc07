package dev.understudy.display;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.QuizReply;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * Checks answers to the questions of a notebook, so that a cell need not contain the right one. The
 * questions of the quiz "09" are in {@code questions/09.json} next to the notebook:
 *
 * <pre>{@code
 * {"1": {"right": 450, "within": 5, "because": "...", "hint": "..."},
 *  "2": {"right": ["too stale", "refused"], "because": "...", "hint": "..."}}
 * }</pre>
 */
public final class Quiz {
  private static final String NUMBER = "-?\\d{0,100}\\.?\\d{1,100}(e-?\\d{1,3})?";

  private Quiz() {}

  /**
   * Says whether an answer is right and why, or gives a hint. Case, blanks, commas and a final full stop do not
   * matter, "yes" is true, and "no" is false. "2,5" is 2.5, but "2,500" is 2500.
   *
   * @param answer a text, a number or a boolean; "?" for none yet
   * @throws IllegalArgumentException if there is no such question
   */
  public static String check(String quiz, int question, Object answer) {
    Path nearby = Path.of("questions");
    // Some editors start the kernel in the folder of the project.
    boolean isAbove = !Files.isDirectory(nearby) && Files.isDirectory(Path.of("notebooks"));
    Path folder = isAbove ? Path.of("notebooks", "questions") : nearby;
    return check(folder.resolve(quiz + ".json"), question, answer);
  }

  static String check(Path file, int number, Object answer) {
    String given = answer == null ? "" : plain(answer.toString());
    if (given.isEmpty()) {
      return QuizReply.unanswered();
    }
    JsonNode question = read(file).path(String.valueOf(number));
    JsonNode right = question.get("right");
    if (right == null) {
      throw new IllegalArgumentException(file + " has no right answer for question " + number
          + ": the second argument is the number of the question, and the third is your answer");
    }
    if (right.isNumber() && !given.matches(NUMBER)) {
      return "answer with a number in digits, without a unit";
    }
    Iterable<JsonNode> accepted = right.isArray() ? right : List.of(right);
    for (JsonNode one : accepted) {
      if (matches(
          given, plain(one.asString("")), question.path("within").decimalValue(BigDecimal.ZERO))) {
        return QuizReply.right(question.path("because").asString(""));
      }
    }
    return "not yet: " + question.path("hint").asString("");
  }

  private static boolean matches(String given, String right, BigDecimal tolerance) {
    if (given.matches(NUMBER) && right.matches(NUMBER)) {
      return new BigDecimal(given).subtract(new BigDecimal(right)).abs().compareTo(tolerance) <= 0;
    }
    return given.equals(right);
  }

  private static String plain(String answer) {
    String text =
        answer.toLowerCase(Locale.ROOT).replaceAll("[\\s?]", "").replaceFirst("[.!]$", "");
    boolean hasDecimalComma =
        text.matches("-?\\d+,\\d+") && !text.matches("-?[1-9]\\d{0,2},\\d{3}");
    text = text.replace(",", hasDecimalComma ? "." : "");
    return switch (text) {
      case "yes" -> "true";
      case "no" -> "false";
      default -> text;
    };
  }

  private static JsonNode read(Path file) {
    if (!Files.exists(file)) {
      throw new IllegalArgumentException(file.toAbsolutePath()
          + " is missing: the folder questions next to the notebook must contain "
          + file.getFileName());
    }
    try {
      return EditedJson.read(file, IllegalArgumentException::new).tree();
    } catch (IOException failure) {
      throw new IllegalArgumentException("the folder questions next to the notebook must contain "
          + file.getFileName() + ", but reading it failed: " + failure.getMessage());
    }
  }
}
