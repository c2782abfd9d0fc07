package dev.understudy.launch.internal;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads the JSON that people write or edit. It cuts off no digit, and refuses a repeated key and
 * text after the end. Each refusal has its line.
 *
 * @param refusal makes the exception for a mistake
 */
public record EditedJson(String text, Refusal refusal) {
  /** The longest document, in characters. A caller may have a lower limit. */
  public static final int MAX_LENGTH = 1 << 27;

  private static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .streamReadConstraints(StreamReadConstraints.builder()
              .maxDocumentLength(MAX_LENGTH)
              .maxStringLength(MAX_LENGTH)
              .build())
          .build())
      .nodeFactory(new ExactNumbers())
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .addModule(new SimpleModule().addDeserializer(int.class, new WholeNumbers()))
      .defaultSetterInfo(JsonSetter.Value.forContentNulls(Nulls.FAIL))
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
  public static JsonParser parser(Reader text) throws IOException {
    return JSON.createParser(text);
  }

  /** The value at which a {@link #parser} stands; null at the end of its text. */
  public static JsonNode value(JsonParser parser) throws IOException {
    try {
      return JSON.readTree(parser);
    } catch (NumberFormatException tooLarge) {
      throw new JsonParseException(parser, "the exponent of this number is too large", tooLarge);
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
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private JsonNode onlyValue(JsonParser parser) throws IOException {
    try {
      JsonNode value = value(parser);
      if (value == null) {
        throw refusal.of(1, "not JSON: it is empty");
      } else if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "more follows the end; check the brackets");
      }
      return value;
    } catch (JsonProcessingException wrong) {
      JsonLocation at = Objects.requireNonNullElse(wrong.getLocation(), parser.currentLocation());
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
    } catch (JsonMappingException misfit) {
      throw wrong(misfit, pointer(misfit) + " " + expectation(misfit));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static String expectation(JsonMappingException misfit) {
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
  public RuntimeException wrong(JsonMappingException misfit, String problem) {
    return wrong(pointer(misfit).toString(), problem);
  }

  private static JsonPointer pointer(JsonMappingException misfit) {
    JsonPointer pointer = JsonPointer.empty();
    for (JsonMappingException.Reference step : misfit.getPath()) {
      pointer = step.getFieldName() == null
          ? pointer.appendIndex(Math.max(0, step.getIndex()))
          : pointer.appendProperty(step.getFieldName());
    }
    return pointer;
  }

  private int lineOf(JsonPointer pointer) {
    try (JsonParser parser = parser(new StringReader(text))) {
      while (parser.nextToken() != null) {
        if (parser.getParsingContext().pathAsPointer().equals(pointer)) {
          return parser.currentTokenLocation().getLineNr();
        }
      }
      return pointer.head() == null ? 1 : lineOf(pointer.head());
    } catch (IOException impossible) { // the text has been parsed before
      throw new UncheckedIOException(impossible);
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
  private static final class WholeNumbers extends JsonDeserializer<Integer> {
    @Override
    public Integer getNullValue(DeserializationContext context) {
      return 0;
    }

    @Override
    public Integer deserialize(JsonParser from, DeserializationContext context) throws IOException {
      try {
        return new BigDecimal(from.getText().strip()).intValueExact();
      } catch (ArithmeticException | NumberFormatException other) {
        throw MismatchedInputException.from(from, int.class, "no whole number");
      }
    }
  }
}
