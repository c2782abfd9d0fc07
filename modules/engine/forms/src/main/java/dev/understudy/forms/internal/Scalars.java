package dev.understudy.forms.internal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/** Which scalar type can hold the values of which other. */
final class Scalars {
  /** Each holds all values of those before it. */
  private static final List<List<String>> WIDENINGS = List.of(
      List.of("byte", "short", "int", "long", "biginteger", "bigdecimal"),
      List.of("byte", "short", "float", "double"),
      List.of("int", "double"));

  private static final List<String> TEXTS =
      List.of("string", "enum", "char", "char[]", "uuid", "duration", "instant", "localdate");
  private static final Pattern BY_CODEC = Pattern.compile(
      "(Local|Offset|Zoned)(Date)?Time|Zone(Id|Offset)|Period|MonthDay|YearMonth|Currency");
  private static final int DOUBLE_DIGITS = 18;

  private Scalars() {}

  static String unboxed(String type) {
    return type.toLowerCase(Locale.ROOT).replaceAll("^(int)eger$|^(char)acter$", "$1$2");
  }

  /** True for the types that the default rules store as a text. */
  static boolean isText(String type) {
    return BY_CODEC.matcher(type).matches();
  }

  /** True if every value of the first type, null too, is the same value of the second. */
  static boolean widens(String from, String to) {
    String narrow = unboxed(from);
    String wide = unboxed(to);
    return (Character.isLowerCase(from.charAt(0)) || Character.isUpperCase(to.charAt(0)))
        && (narrow.equals(wide)
            || (wide.equals("string") && (TEXTS.contains(narrow) || isText(from)))
            || WIDENINGS.stream()
                .anyMatch(row -> row.contains(narrow) && row.indexOf(narrow) < row.indexOf(wide)));
  }

  /** True if some values keep their meaning: both are numbers, or both are texts. */
  static boolean overlaps(String from, String to) {
    List<String> both = List.of(unboxed(from), unboxed(to));
    return both.get(0).equals(both.get(1))
        || TEXTS.containsAll(both)
        || (both.contains("string") && (isText(from) || isText(to)))
        || WIDENINGS.stream().flatMap(List::stream).toList().containsAll(both);
  }

  /**
   * True if this type reads the JSON, and a number stays the same.
   *
   * @param mayBeOwn whether the type itself may have written it, with the digits of another JDK
   */
  static boolean holds(String type, Object json, boolean mayBeOwn) {
    if (json instanceof String && type.equals("String")) {
      return true;
    }
    try {
      Class<?> target = TypeForm.SCALARS.stream()
          .filter(scalar -> scalar.getSimpleName().equals(type))
          .findFirst()
          .orElse(Object.class);
      Object read = ValueJson.PLAIN.convertValue(json, target);
      if (!(json instanceof Number && read instanceof Number)) {
        return true;
      }
      BigDecimal sent = new BigDecimal(json.toString());
      return sent.compareTo(new BigDecimal(read.toString())) == 0
          || (mayBeOwn && json.toString().contains(".") && sent.precision() <= DOUBLE_DIGITS);
    } catch (JacksonException | IllegalArgumentException ofAnotherType) {
      return false;
    }
  }
}
