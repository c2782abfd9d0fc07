package dev.understudy.choosing;

import dev.understudy.checker.Durations;
import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.EditedText;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The fields of a JSON object with their lines, so that an error message can name the line. A value
 * may be spelled in any way that has only one meaning.
 */
final class Fields {
  /** Also in quotes. The time to convert a number grows with the square of its length. */
  private static final int MAX_NUMBER_LENGTH = 1000;

  /** In many countries, 50.000 is fifty thousand. */
  private static final Pattern AMBIGUOUS = Pattern.compile("\\+?[1-9]\\d{0,2}\\.000");

  /**
   * A text, a number, a boolean, a {@code List<Value>}, {@link Fields}, or another value, which is never
   * expected.
   */
  private record Value(Object content, int line) {}

  private final String name;
  private final int line;
  private final Map<String, Value> values = new LinkedHashMap<>();

  private Fields(String name, int line) {
    this.name = name;
    this.line = line;
  }

  /** Reads an object from a file in UTF-8. */
  static Fields read(byte[] json) {
    try (JsonParser parser = EditedJson.parser(new StringReader(EditedText.decode(json)))) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new WrongDesignException(1, "a design is a JSON object and begins with {");
      }
      Fields all = fields(parser, "the design");
      if (parser.nextToken() != null) {
        throw new WrongDesignException(lineOf(parser), "the design has ended, but more follows");
      }
      return all;
    } catch (JacksonException problem) {
      int at = problem.getLocation() == null ? 1 : problem.getLocation().getLineNr();
      String reason = EditedText.jsonProblem(problem.getOriginalMessage());
      throw new WrongDesignException(Math.max(1, at), "this is no JSON: " + reason);
    } catch (CharacterCodingException other) {
      throw new WrongDesignException(1, "this " + EditedText.NOT_UTF_8);
    }
  }

  private static int lineOf(JsonParser parser) {
    return parser.currentTokenLocation().getLineNr();
  }

  private static Fields fields(JsonParser parser, String name) {
    Fields fields = new Fields(name, lineOf(parser));
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String field = parser.currentName();
      parser.nextToken();
      fields.values.put(field, value(parser, field));
    }
    return fields;
  }

  private static Value value(JsonParser parser, String field) {
    int at = lineOf(parser);
    Object content = switch (parser.currentToken()) {
      case START_OBJECT -> fields(parser, field);
      case START_ARRAY -> {
        List<Value> list = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          list.add(value(parser, field));
        }
        yield list;
      }
      case VALUE_STRING -> parser.getString();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> whole(parser.getString());
      default -> JsonToken.NOT_AVAILABLE;
    };
    return new Value(content, at);
  }

  /** The number as an {@code Integer} if it is one, as 50.0 is. */
  private static Object whole(String number) {
    if (number.length() > MAX_NUMBER_LENGTH || AMBIGUOUS.matcher(number).matches()) {
      return JsonToken.NOT_AVAILABLE;
    }
    try {
      return new BigDecimal(number).intValueExact();
    } catch (ArithmeticException | NumberFormatException other) {
      return JsonToken.NOT_AVAILABLE;
    }
  }

  /** A word without what people spell differently: case, spaces, hyphens and underscores. */
  private static String plain(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[\\h_-]", "");
  }

  /** Gives the known fields these spellings, and refuses every other field. */
  Fields only(String... known) {
    Map<String, Value> written = new LinkedHashMap<>(values);
    values.clear();
    written.forEach((field, value) -> {
      Optional<String> meant =
          Stream.of(known).filter(one -> plain(one).equals(plain(field))).findFirst();
      if (meant.isEmpty()) {
        throw new WrongDesignException(
            value.line(),
            "%s has no field '%s', only %s".formatted(name, field, String.join(", ", known)),
            field,
            List.of(known));
      }
      if (values.put(meant.get(), value) != null) {
        throw new WrongDesignException(
            value.line(), "%s has '%s' twice: remove one".formatted(name, meant.get()));
      }
    });
    return this;
  }

  boolean has(String field) {
    return values.containsKey(field);
  }

  List<String> names() {
    return List.copyOf(values.keySet());
  }

  /** The line of a field, or of the object if it is missing. */
  int line(String field) {
    return has(field) ? values.get(field).line() : line;
  }

  private WrongDesignException wrong(String field, String expected) {
    return new WrongDesignException(
        line(field),
        has(field)
            ? "'%s' has to be %s".formatted(field, expected)
            : "%s lacks '%s', which is %s".formatted(name, field, expected));
  }

  private <T> T get(String field, Class<T> type, String expected) {
    Value value = values.get(field);
    if (value == null || !type.isInstance(value.content())) {
      throw wrong(field, expected);
    }
    return type.cast(value.content());
  }

  String text(String field, String expected) {
    String text = get(field, String.class, expected);
    if (text.isBlank()) {
      throw wrong(field, expected);
    }
    return text;
  }

  /** One of these words, which are those of an enum in lower case. */
  <E extends Enum<E>> E word(String field, List<E> allowed) {
    return allowed.get(choice(field, allowed.stream().map(Fields::word).toList()));
  }

  /** The index of one of these words. */
  int choice(String field, List<String> words) {
    String expected = "one of " + String.join(", ", words);
    String text = text(field, expected);
    int index = words.stream().map(Fields::plain).toList().indexOf(plain(text));
    if (index < 0) {
      throw new WrongDesignException(
          line(field),
          "'%s' is '%s' and has to be %s".formatted(field, text, expected),
          text,
          words);
    }
    return index;
  }

  boolean flag(String field) {
    return switch (has(field) ? plain(values.get(field).content().toString()) : "") {
      case "true" -> true;
      case "false" -> false;
      default -> throw wrong(field, "true or false");
    };
  }

  static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** A whole number with its unit, or 0. */
  Duration time(String field) {
    if (has(field) && values.get(field).content().equals(0)) {
      return Duration.ZERO;
    }
    String expected = "a time such as \"30s\", with ms, s, m, h or d, or \"0\"";
    String text = text(field, expected).strip();
    if (text.matches("\\d+ ?M")) {
      throw wrong(field, "a time with m for minutes or d for days: M could mean months");
    }
    String plain = text.toLowerCase(Locale.ROOT).replaceFirst("^(\\d+)(\\.00?)? ?(?=\\D*$)", "$1");
    return Durations.parse(plain).orElseThrow(() -> wrong(field, expected));
  }

  /** A time from {@code least} to {@code most}. */
  Duration time(String field, Duration least, Duration most) {
    Duration time = time(field);
    if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
      throw wrong(field, "a time from " + Review.text(least) + " to " + Review.text(most));
    }
    return time;
  }

  /** A day, or {@link Design#NEVER}. */
  LocalDate day(String field) {
    String expected = "a day such as \"2026-03-31\", or \"never\"";
    String text = text(field, expected).strip();
    try {
      return text.equalsIgnoreCase("never") ? Design.NEVER : LocalDate.parse(text);
    } catch (DateTimeParseException problem) {
      throw wrong(field, expected);
    }
  }

  int number(String field, int least, int most) {
    String expected = "a whole number from " + least + " to " + most;
    Object content = get(field, Object.class, expected);
    if (content instanceof String text) {
      content = whole(text.strip());
    }
    if (!(content instanceof Integer number) || number < least || number > most) {
      throw wrong(field, expected);
    }
    return number;
  }

  Fields object(String field) {
    return get(field, Fields.class, "an object: { … }");
  }

  List<Fields> objects(String field) {
    String expected = "a list of objects: [{ … }]";
    List<Fields> objects = new ArrayList<>();
    for (Object element : get(field, List.class, expected)) {
      if (!(element instanceof Value value && value.content() instanceof Fields fields)) {
        throw wrong(field, expected);
      }
      objects.add(fields);
    }
    return objects;
  }
}
