package dev.understudy.forms.internal;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The sentences in which refusals and doubts name a change, and the rule to write for it. */
public final class Advice {
  private static final String WRITE = ". Write ";
  private static final String IF_THE = ". If the ";
  private static final String IS_TO_GO = " is meant to go, write ";
  private static final Pattern RULE = Pattern.compile("(" + Pattern.quote(WRITE) + "|"
      + Pattern.quote(IF_THE) + "\\w+" + Pattern.quote(IS_TO_GO) + ").*");
  private static final String OR_CODEC = ", or add a codec with TypeRules.codec";

  private Advice() {}

  static String unlisted(String place, Class<?> type) {
    return place + " is " + type.getName()
        + ", which cannot be stored and read back: use a record, a sealed interface of records, an"
        + " enum, a string, a boolean, a number such as long or BigDecimal, UUID, Currency, a type of"
        + " java.time, JsonObject, or an Optional, list, set, map or array of these" + OR_CODEC;
  }

  /** A refusal for a node, which has no rules. */
  static String withoutCodec(String refusal) {
    return refusal.replace(OR_CODEC, "");
  }

  /** A refusal without the rule to write, which helps only the author of the release that reads. */
  public static String withoutRule(String refusal) {
    return RULE.matcher(refusal).replaceFirst("");
  }

  /** What {@link #withoutRule} leaves out. */
  public static String ruleIn(String refusal) {
    return RULE.matcher(refusal).results().map(MatchResult::group).findFirst().orElse("");
  }

  /** The text of a loss with a rule, which it lacks if the data names no form. */
  public static String withRule(String loss) {
    return ruleIn(loss).isEmpty()
        ? loss + IF_THE + "field" + IS_TO_GO + "TypeRules.dropping with its record and its name"
        : loss;
  }

  static String describe(FormPart part) {
    return part.isRecord() ? part.name() + part.names() : part.words();
  }

  static String signature(FormPart record) {
    return record.fields().stream()
        .map(field -> record.member(field).words() + " " + field)
        .collect(Collectors.joining(", ", record.name() + "(", ")"));
  }

  static String retyped(FormPart from, FormPart to, String place) {
    return place + " was " + from.words() + " and is " + to.words() + ", which could alter a value"
        + (from.isOwn() && to.isOwn() ? rule(from, to) : ruleAt(place, from, to));
  }

  /** For a field, the rule is one for its record. */
  static String ruleAt(String place, FormPart from, FormPart to) {
    String owner = place.replaceFirst("\\..*", "");
    return place.contains(".") ? rule(owner, owner) : rule(from, to);
  }

  /** A container has no copy, so its upgrade takes its JSON. */
  static String rule(FormPart from, FormPart to) {
    FormPart key = from.kind() == TypeForm.Kind.MAP ? from.member("").member("key") : null;
    boolean isObject = key != null
        && (key.kind() == TypeForm.Kind.ENUM || key.name().matches("String|Integer|Long|UUID"));
    String old = isObject ? "JsonObject" : from.isContainer() ? "JsonArray" : from.words();
    return rule(old, to.words())
        + (from.isOwn() && !old.equals(to.words())
            ? ", where " + old + " is the earlier type or a copy"
            : "");
  }

  private static String rule(String from, String to) {
    String old = from.equals(to) ? "Old" + from : from;
    return WRITE + "TypeRules.upgrade(" + old + ".class, " + to + ".class, old -> …)"
        + (from.equals(to) ? ", where " + old + " is a copy of the earlier type" : "");
  }

  /** An upgrade gets only its own record, so it cannot carry a value to another. */
  static String moved(FormPart from) {
    return from.isRecord()
        ? ". If the field has moved to another record, upgrade the record that encloses both places"
            + " instead, from a copy that contains Old" + from.name()
        : "";
  }

  static String dropping(FormPart to, String name) {
    return IF_THE
        + (to.isRecord() ? "field" : to.kind() == TypeForm.Kind.ENUM ? "constant" : "case")
        + IS_TO_GO + "TypeRules.dropping(" + to.name() + ".class, \"" + name + "\")";
  }
}
