package dev.understudy.launch.internal;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ValueNode;

/**
 * Reads the JSON that people write or edit. It cuts off no digit, and refuses a repeated key and
 * text after the end. Each refusal has its line.
 *
 * @param refusal makes the exception for a mistake
 */
public record EditedJson(String text, Refusal refusal) {
  /** The longest document, in characters. A caller may have a lower limit. */
  public static final int MAX_LENGTH = 1 << 27;

  private static final JsonMapper JSON = PlainJson.builder(PlainJson.factory()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(StreamReadConstraints.builder()
              .maxDocumentLength(MAX_LENGTH)
              .maxStringLength(MAX_LENGTH)
              .build()))
      .nodeFactory(new ExactNumbers())
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .addModule(new SimpleModule().addDeserializer(int.class, new WholeNumbers()))
      .changeDefaultNullHandling(_ -> JsonSetter.Value.forContentNulls(Nulls.FAIL))
      .build();

  /** Turns a mistake into the caller's exception. Lines count from 1. */
  @FunctionalInterface
  public interface Refusal {
    RuntimeException of(int line, String problem);
  }

  /** The JSON of a file in UTF-8. The message of each refusal names the file and the line. */
  public static EditedJson read(Path file, Function<String, RuntimeException> refusal)
      throws IOException {
    return of(file, EditedText.read(file, refusal), refusal);
  }

  /** The same, if the caller has the text of the file. */
  public static EditedJson of(Path file, String text, Function<String, RuntimeException> refusal) {
    return new EditedJson(
        text,
        (line, problem) -> refusal.apply(EditedText.mergeConflict(file.toString(), text)
            .orElse(file + ", line " + line + ": " + problem)));
  }

  /** For a caller that reads token by token. That caller must refuse what follows the end. */
  public static JsonParser parser(Reader text) {
    return JSON.createParser(text);
  }

  /** The value at which a {@link #parser} stands; null at the end of its text. */
  public static JsonNode value(JsonParser parser) {
    try {
      return JSON.readTree(parser);
    } catch (NumberFormatException tooLarge) {
      throw new StreamReadException(parser, "the exponent of this number is too large", tooLarge);
    }
  }

  /** True if this is a number without a fraction that fits a {@code long}. */
  public static boolean isWhole(JsonNode value) {
    return value.canConvertToLong() && value.canConvertToExactIntegral();
  }

  /** The one value of the text. */
  public JsonNode tree() {
    try (JsonParser parser = parser(new StringReader(text))) {
      return onlyValue(parser);
    }
  }

  private JsonNode onlyValue(JsonParser parser) {
    try {
      JsonNode value = value(parser);
      if (value == null) {
        throw refusal.of(1, "not JSON: it is empty");
      } else if (parser.nextToken() != null) {
        throw new StreamReadException(parser, "more follows the end; check the brackets");
      }
      return value;
    } catch (JacksonException wrong) {
      TokenStreamLocation at =
          Objects.requireNonNullElse(wrong.getLocation(), parser.currentLocation());
      String problem = EditedText.jsonProblem(wrong.getOriginalMessage());
      throw refusal.of(
          at.getLineNr(), "not JSON: " + problem + " (column " + at.getColumnNr() + ")");
    }
  }

  /** The object in the text, as a record or a map. Unknown fields and null elements are refused. */
  public <T> T as(TypeReference<T> type) {
    JsonNode tree = tree();
    if (!tree.isObject()) {
      throw wrong("", "expected an object in { }");
    }
    try {
      return JSON.readerFor(type).readValue(tree);
    } catch (JacksonException misfit) {
      throw wrong(misfit, pointer(misfit) + " " + expectation(misfit));
    }
  }

  private static String expectation(JacksonException misfit) {
    if (misfit instanceof UnrecognizedPropertyException unknown) {
      return "is not a field here, only "
          + unknown.getKnownPropertyIds().stream()
              .map(String::valueOf)
              .sorted()
              .collect(Collectors.joining(", "));
    }
    if (misfit instanceof MismatchedInputException other && other.getTargetType() != null) {
      return "must be " + kind(other.getTargetType());
    }
    return "is wrong: " + EditedText.jsonProblem(misfit.getOriginalMessage());
  }

  private static String kind(Class<?> type) {
    if (type == int.class) {
      return "a whole number";
    } else if (type == boolean.class) {
      return "true or false";
    } else if (type == String.class) {
      return "a text in quotes";
    }
    return Collection.class.isAssignableFrom(type) ? "a list in [ ]" : "an object in { }";
  }

  /**
   * The refusal of a value, with its line. A missing value has the line of its object.
   *
   * @param pointer where the value is, such as {@code /groups/0/points} (RFC 6901)
   */
  public RuntimeException wrong(String pointer, String problem) {
    return refusal.of(lineOf(JsonPointer.compile(pointer)), problem);
  }

  /** The same for the value at which a mapper has failed. */
  public RuntimeException wrong(JacksonException misfit, String problem) {
    return wrong(pointer(misfit).toString(), problem);
  }

  private static JsonPointer pointer(JacksonException misfit) {
    JsonPointer pointer = JsonPointer.empty();
    for (JacksonException.Reference step : misfit.getPath()) {
      pointer = step.getPropertyName() == null
          ? pointer.appendIndex(Math.max(0, step.getIndex()))
          : pointer.appendProperty(step.getPropertyName());
    }
    return pointer;
  }

  private int lineOf(JsonPointer pointer) {
    try (JsonParser parser = parser(new StringReader(text))) {
      while (parser.nextToken() != null) {
        if (parser.streamReadContext().pathAsPointer().equals(pointer)) {
          return parser.currentTokenLocation().getLineNr();
        }
      }
      return pointer.head() == null ? 1 : lineOf(pointer.head());
    }
  }

  /** Uses a {@code double} only if no digit is lost. So 1.5 equals 1.50, and 100.0 is not 1E+2. */
  private static final class ExactNumbers extends JsonNodeFactory {
    private static final long serialVersionUID = 1;

    @Override
    public ValueNode numberNode(BigDecimal exact) {
      double near = exact.doubleValue();
      return Double.isFinite(near) && BigDecimal.valueOf(near).compareTo(exact) == 0
          ? numberNode(near)
          : super.numberNode(exact);
    }
  }

  /** Takes 10, 10.0 and "10", and refuses 7.5. A missing number is 0. */
  private static final class WholeNumbers extends ValueDeserializer<Integer> {
    @Override
    public Integer getNullValue(DeserializationContext context) {
      return 0;
    }

    @Override
    public Integer deserialize(JsonParser from, DeserializationContext context) {
      try {
        return new BigDecimal(from.getString().strip()).intValueExact();
      } catch (ArithmeticException | NumberFormatException other) {
        throw MismatchedInputException.from(from, int.class, "no whole number");
      }
    }
  }
}
