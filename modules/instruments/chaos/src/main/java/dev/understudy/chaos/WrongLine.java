package dev.understudy.chaos;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.launch.internal.EditedText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JacksonException.Reference;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * Describes errors in a line of a schedule in terms of the file: its fields and their valid values.
 */
final class WrongLine {
  private static final Pattern MISSING = Pattern.compile("Missing creator property '([^']*)'.*");

  private WrongLine() {}

  /** The description in one line, without class names and hints for programmers. */
  static String words(IllegalArgumentException wrong) {
    Throwable cause = wrong.getCause();
    return cause instanceof JacksonException unread
        ? place(unread) + value(unread)
        : firstLine(wrong.getMessage());
  }

  private static String place(JacksonException wrong) {
    StringBuilder place = new StringBuilder();
    for (Reference step : wrong.getPath()) {
      if (step.getPropertyName() == null) {
        place.append('[').append(step.getIndex()).append(']');
      } else {
        place.append(place.isEmpty() ? "" : ".").append(step.getPropertyName());
      }
    }
    return place.isEmpty() ? "the act " : "'" + place + "' "; // an act is parsed separately
  }

  private static String value(JacksonException wrong) {
    if (wrong instanceof InvalidTypeIdException unknown && unknown.getTypeId() != null) {
      return "cannot be '" + unknown.getTypeId() + "', only "
          + String.join(", ", names(unknown.getBaseType().getRawClass()));
    }
    if (wrong instanceof UnrecognizedPropertyException more) {
      return "is not a field here, only " + String.join(", ", known(more.getKnownPropertyIds()));
    }
    if (wrong instanceof ValueInstantiationException refused && refused.getCause() != null) {
      return "is refused: " + firstLine(refused.getCause().getMessage());
    }
    if (wrong instanceof InputCoercionException) {
      return "is too large";
    }
    Matcher missing = MISSING.matcher(firstLine(wrong.getOriginalMessage()));
    if (missing.matches()) {
      return "is missing";
    }
    return wrong instanceof MismatchedInputException other && other.getTargetType() != null
        ? "must be " + kind(other.getTargetType())
        : "is wrong: " + EditedText.jsonProblem(wrong.getOriginalMessage());
  }

  private static String kind(Class<?> type) {
    if (type == long.class || type == int.class) {
      return "a whole number";
    } else if (type == double.class) {
      return "a number";
    } else if (type == boolean.class) {
      return "true or false";
    } else if (type == String.class) {
      return "a text";
    } else if (Collection.class.isAssignableFrom(type)) {
      return "a list";
    } else if (type.isEnum()) {
      return "one of " + List.of(type.getEnumConstants());
    }
    return "an object, such as "
        + (type == Fault.class
            ? "{\"Isolate\":{\"node\":\"athens\"}}"
            : "{\"" + (type.isSealed() ? names(type).get(0) : "field") + "\":...}");
  }

  private static List<String> known(Collection<Object> ids) {
    return ids.stream().map(String::valueOf).sorted().toList();
  }

  private static List<String> names(Class<?> sealed) {
    List<String> names = new ArrayList<>();
    for (Class<?> type : sealed.getPermittedSubclasses()) {
      if (type.isSealed()) {
        names.addAll(names(type));
      } else {
        names.add(type.getSimpleName());
      }
    }
    return names.stream().sorted().toList();
  }

  private static String firstLine(String text) {
    return String.valueOf(text).lines().findFirst().orElse("");
  }
}
