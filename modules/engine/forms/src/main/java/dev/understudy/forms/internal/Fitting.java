package dev.understudy.forms.internal;

import dev.understudy.forms.internal.TypeForm.Kind;
import dev.understudy.forms.internal.TypeForm.Part;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Gives the form of this release to JSON that does not say which form wrote it, by grading how well
 * each value fits. Where the form is known, a {@link Conversion} does this without a guess.
 */
final class Fitting {
  /** From best to worst. */
  enum Grade {
    EXACT,
    UPGRADED,
    ADAPTED,
    IGNORES_DEFAULT,
    LOSSY,
    UNREADABLE
  }

  /** The JSON in the reader's form, and the worst thing that happened to it. */
  record Fit(Object json, Grade grade, String reason) {}

  private static final int QUOTED = 40; // characters of a value in a reason

  /** An upgrade from these takes anything, so it does not show what its author can convert. */
  static final List<String> SHAPELESS = List.of("JsonObject", "JsonArray", "String");

  static final String AMBIGUOUS = "the text does not say which release wrote it, and it has other"
      + " values as an old type than as today's. Name the type that wrote it with TypeRules.assuming";

  private final TypeForm form;
  private final boolean isStrict;
  private Grade grade = Grade.EXACT;
  private String reason = "";

  Fitting(TypeForm form) {
    this(form, false);
  }

  /** A strict fitting refuses an unknown field, whatever its value, unless a rule drops it. */
  Fitting(TypeForm form, boolean isStrict) {
    this.form = form;
    this.isStrict = isStrict;
  }

  private Fitting another() {
    return new Fitting(form, isStrict);
  }

  Fit fit(int part, Object json) {
    return result(value(part, json, "the value"));
  }

  /** The same without the upgrades of this part. */
  Fit fitAs(Part part, Object json, String place) {
    return result(asPart(part, json, place));
  }

  private Fit result(Object json) {
    return new Fit(json, grade, reason);
  }

  /** Reads JSON as today's type or as an old one, whichever fits better. */
  private Object value(int index, Object json, String place) {
    Part part = form.parts.get(index);
    if (part.old().isEmpty() || json == null) {
      return asPart(part, json, place);
    }
    Fit today = another().fitAs(part, json, place);
    Map<Integer, Fit> fits = new LinkedHashMap<>(Collections.singletonMap(index, today));
    for (int old : part.old()) {
      boolean isAlike =
          form.parts.get(old).members().keySet().equals(part.members().keySet());
      if (isShapeless(old)
          ? form.rules != null && today.grade() != Grade.EXACT
          : isAlike || today.grade() != Grade.EXACT) {
        fits.put(old, another().fit(old, json));
      }
    }
    int best =
        Collections.min(fits.keySet(), Comparator.comparing(at -> fits.get(at).grade()));
    Grade found = fits.get(best).grade();
    if (form.rules != null && found != Grade.UNREADABLE && !isShapeless(best)) {
      Grade worst = found.compareTo(Grade.ADAPTED) < 0 ? found : Grade.LOSSY;
      fits.keySet().removeIf(at -> isShapeless(at) || fits.get(at).grade().compareTo(worst) > 0);
      if (!Collections.disjoint(fits.keySet(), form.assumed())) {
        fits.keySet().retainAll(form.assumed());
      }
    } else {
      fits.keySet().retainAll(List.of(best));
    }
    List<Object> readings = new ArrayList<>();
    fits.forEach((source, fit) -> readings.add(asToday(source, index, fit, place)));
    boolean differ = readings.size() > 1
        && readings.stream().map(it -> form.canonical(index, it)).distinct().count() > 1;
    return differ ? refuse("as to " + part.name() + ", " + AMBIGUOUS) : readings.get(0);
  }

  private boolean isShapeless(int part) {
    return new FormPart(form, part).isShapeless();
  }

  private Object asToday(int source, int index, Fit fit, String place) {
    note(fit.grade(), fit.reason());
    note(source == index ? Grade.EXACT : Grade.UPGRADED, "");
    try {
      return source == index || form.rules == null || grade == Grade.UNREADABLE
          ? fit.json()
          : form.upgrade(
              source, index, fit.json(), raw -> asPart(form.parts.get(index), raw, place));
    } catch (IllegalArgumentException failed) {
      return refuse(failed.getMessage());
    }
  }

  private Object asPart(Part part, Object json, String place) {
    if (grade == Grade.UNREADABLE || (json == null && part.kind() != Kind.SCALAR)) {
      return null;
    }
    return switch (part.kind()) {
      case ANNOTATED -> json;
      case STORED_AS -> value(part.members().get(""), json, place);
      case SCALAR ->
        Scalars.holds(part.name(), json, true) ? json : wrong(json, place, part.name());
      case ENUM ->
        part.members().containsKey(json.toString())
            ? json
            : refuse("unknown constant " + quote(json) + " of " + part.name() + in(place));
      case LIST, MAP -> elements(part, json, place);
      case RECORD ->
        json instanceof Map<?, ?> fields ? fields(part, fields) : wrong(json, place, part.name());
      case SEALED ->
        json instanceof Map<?, ?> fields
            ? oneCase(part, fields, place)
            : wrong(json, place, part.name());
    };
  }

  private Object elements(Part part, Object json, String place) {
    int element = part.members().get("");
    List<Object> fitted = new ArrayList<>();
    if (json instanceof List<?> list) {
      list.forEach(each -> fitted.add(value(element, each, place)));
    } else if (json instanceof Map<?, ?> map && part.kind() == Kind.MAP) {
      Map<String, Integer> entry = form.parts.get(element).members();
      map.forEach((name, content) -> {
        Map<String, Object> pair = new LinkedHashMap<>();
        pair.put("key", value(entry.get("key"), keyOf(entry.get("key"), (String) name), place));
        pair.put("value", value(entry.get("value"), content, place));
        fitted.add(pair);
      });
    } else {
      return wrong(json, place, part.kind() == Kind.MAP ? "a map" : "a list");
    }
    return fitted;
  }

  /** A name in JSON is a text, even if the key was a number. */
  private Object keyOf(int part, String name) {
    return another().fit(part, name).grade() == Grade.UNREADABLE && name.matches("0|-?[1-9]\\d*")
        ? new BigInteger(name)
        : name;
  }

  private Object fields(Part part, Map<?, ?> json) {
    String tag = tagOf(json);
    if (tag != null && !part.members().containsKey(tag)) {
      note(Grade.ADAPTED, "");
      return tag.equals(part.name())
          ? asPart(part, json.get(tag), tag)
          : refuse("unknown case " + tag);
    }
    List<?> unknown =
        json.keySet().stream().filter(name -> !part.members().containsKey(name)).toList();
    List<String> missing =
        part.members().keySet().stream().filter(name -> !json.containsKey(name)).toList();
    if (!unknown.isEmpty() && !missing.isEmpty()) {
      return refuse(part.name() + " has no field " + unknown + " and the text lacks " + missing
          + ", so a field may have been renamed");
    }
    for (Object name : unknown) {
      if (isStrict && !part.dropped().contains(name)) {
        return refuse("unknown field " + part.name() + "." + name);
      }
      note(
          isDefault(json.get(name)) || part.dropped().contains(name)
              ? Grade.IGNORES_DEFAULT
              : Grade.LOSSY,
          "unknown field " + part.name() + "." + name + " with a value");
    }
    note(missing.isEmpty() ? Grade.EXACT : Grade.ADAPTED, "");
    Map<String, Object> fitted = new LinkedHashMap<>();
    part.members()
        .forEach((name, field) -> fitted.put(
            name,
            json.containsKey(name)
                ? value(field, json.get(name), part.name() + "." + name)
                : defaultOf(form.parts.get(field))));
    return fitted;
  }

  /**
   * JSON without a case's name is from a release that had a bare record here. That record may have
   * gained fields since, so an exact match is no better than any other case that has all of them.
   */
  private Object oneCase(Part part, Map<?, ?> json, String place) {
    Object first = json.size() == 1 ? json.keySet().iterator().next() : "";
    if (part.members().containsKey(first)) {
      return Collections.singletonMap(
          first, value(part.members().get(first), json.get(first), place));
    }
    List<String> fitting = new ArrayList<>();
    part.members().forEach((name, index) -> {
      Part each = form.parts.get(index);
      if ((each.members().keySet().containsAll(json.keySet()) || !each.old().isEmpty())
          && another().fit(index, json).grade() != Grade.UNREADABLE) {
        fitting.add(name);
      }
    });
    if (tagOf(json) != null) {
      return refuse("unknown case " + first + " of " + part.name() + in(place));
    } else if (form.isNumbered()) {
      return refuse(
          "the text names no case of " + part.name() + ", and a numbered release does not guess");
    } else if (fitting.size() != 1) {
      return refuse("the text names no case of " + part.name() + ", and its fields " + json.keySet()
          + " fit " + (fitting.isEmpty() ? "none" : "each of " + fitting));
    }
    note(Grade.ADAPTED, "");
    return oneCase(part, Collections.singletonMap(fitting.get(0), json), place);
  }

  /** The name of the case if the JSON looks like one, or null. Names of fields begin in lower case. */
  private static String tagOf(Map<?, ?> json) {
    return json.size() == 1
            && json.keySet().iterator().next() instanceof String name
            && !name.isEmpty()
            && Character.isUpperCase(name.charAt(0))
        ? name
        : null;
  }

  static Object defaultOf(Part part) {
    if (part.kind() != Kind.SCALAR) {
      return part.kind() == Kind.LIST || part.kind() == Kind.MAP ? List.of() : null;
    }
    return switch (part.name()) {
      case "byte", "short", "int", "long", "float", "double" -> 0;
      case "boolean" -> false;
      case "char" -> "\0";
      case "byte[]", "char[]" -> "";
      case "JsonObject" -> Collections.emptyMap();
      case "JsonArray" -> List.of();
      default -> null;
    };
  }

  /** True if a field of this type has the same value when it is left out. */
  static boolean isDefault(Object json, Part type) {
    return isDefault(json) && (json == null) == (defaultOf(type) == null);
  }

  private static boolean isDefault(Object json) {
    return json == null
        || List.of(false, 0, 0.0, "\0", "", List.of(), Collections.emptyMap()).contains(json);
  }

  /**
   * The first field that was zero, false or empty, and is null once a reader has ignored it. Both
   * texts are in the form of a release that knows the field.
   */
  static Optional<?> lostField(Object sent, Object read, Object field) {
    if (sent instanceof Map<?, ?> one && read instanceof Map<?, ?> other) {
      return one.keySet().stream() // an upgrade may have left the record of a case bare
          .flatMap(name ->
              lostField(one.get(name), other.containsKey(name) ? other.get(name) : other, name)
                  .stream())
          .findFirst();
    } else if (sent instanceof List<?> one && read instanceof List<?> other) {
      return IntStream.range(0, Math.min(one.size(), other.size()))
          .boxed()
          .flatMap(i -> lostField(one.get(i), other.get(i), field).stream())
          .findFirst();
    }
    return sent != null && read == null ? Optional.of(field) : Optional.empty();
  }

  private String in(String place) {
    return isStrict ? " in " + place : "";
  }

  private Object wrong(Object json, String place, String expected) {
    return refuse("expected " + expected + " for " + place + " but found " + quote(json));
  }

  private static String quote(Object json) {
    String text =
        json instanceof Map ? "an object" : json instanceof List ? "a list" : String.valueOf(json);
    return text.length() <= QUOTED ? text : text.substring(0, QUOTED) + "…";
  }

  private Object refuse(String why) {
    note(Grade.UNREADABLE, why);
    return null;
  }

  private void note(Grade found, String why) {
    if (found.compareTo(grade) > 0) {
      grade = found;
      reason = why;
    }
  }
}
