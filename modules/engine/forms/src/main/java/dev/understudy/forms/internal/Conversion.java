package dev.understudy.forms.internal;

import static dev.understudy.forms.internal.Advice.describe;
import static dev.understudy.forms.internal.Advice.dropping;
import static dev.understudy.forms.internal.Advice.retyped;
import static dev.understudy.forms.internal.Advice.rule;
import static dev.understudy.forms.internal.Advice.ruleAt;

import dev.understudy.forms.internal.Fitting.Fit;
import dev.understudy.forms.internal.Fitting.Grade;
import dev.understudy.forms.internal.TypeForm.Kind;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Turns the JSON of one form into that of another. It compares the two forms once, and that decides
 * what happens at each place, and which upgrade runs there. A reader of another process has no rules,
 * so its conversion only tells whether that reader could convert a text.
 */
final class Conversion {
  /** How the writer's release stands to the reader's. */
  enum Order {
    EARLIER,
    UNKNOWN,
    LATER
  }

  /** What a step does to the JSON, from least to most. */
  private enum Effect {
    NONE,
    SHAPE,
    VALUE
  }

  /** What happens at one place. It throws an IllegalArgumentException for a value that would change. */
  private static final class Step {
    UnaryOperator<Object> run = json -> json;
    String missingRule; // null if every value stays the same
    boolean isLeftToJson; // an upgrade from JSON may mend what the steps inside cannot
    final List<Step> inside = new ArrayList<>();
    final List<String> added = new ArrayList<>(); // fields that only the reader has

    Effect effect = Effect.NONE;
    private Effect worst; // found on first use, because a type may contain itself

    /** The effect of this step and of those inside. */
    Effect worst() {
      if (worst == null) {
        worst = Collections.max(all(new LinkedHashSet<>(), true).stream()
            .map(step -> step.missingRule == null ? step.effect : Effect.VALUE)
            .toList());
      }
      return worst;
    }

    void refuse(String why) {
      missingRule = why;
      run = json -> fail(why);
    }

    /** Collects this step and those inside. */
    Set<Step> all(Set<Step> found, boolean withJson) {
      if ((withJson || !isLeftToJson) && found.add(this)) {
        inside.forEach(step -> step.all(found, withJson));
      }
      return found;
    }

    Optional<String> missingRule() {
      return all(new LinkedHashSet<>(), false).stream()
          .flatMap(step -> Optional.ofNullable(step.missingRule).stream())
          .findFirst();
    }
  }

  private final Order order;
  private final boolean isState;
  private final boolean isStrict; // otherwise it tolerates what 1.1.0 of this library did
  private final TypeForm ruleless; // the reader's form
  private final Map<List<Object>, Step> steps = new LinkedHashMap<>();
  private final Step root;

  Conversion(Trail from, TypeForm reader, Order order, boolean isState, boolean isStrict) {
    this.isStrict = isStrict;
    this.order = order;
    this.isState = isState;
    ruleless = TypeForm.parse(reader.toString());
    root = plan(from, new FormPart(reader, 0), "the value");
  }

  Object convert(Object json) {
    return root.run.apply(json);
  }

  Optional<String> missingRule() {
    return root.missingRule();
  }

  SortedSet<String> added() {
    return root.all(new LinkedHashSet<>(), true).stream()
        .flatMap(step -> step.added.stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A step is registered before it is planned, because a type may contain itself. */
  private Step plan(Trail from, FormPart to, String place) {
    Step step = new Step();
    Step known = steps.putIfAbsent(List.of(from, to), step);
    if (known != null) {
      return known;
    }
    Step direct = direct(from, to, place);
    Step chosen = upgradeAmong(from, to, direct, place).orElse(direct);
    step.inside.add(chosen);
    step.isLeftToJson = chosen == direct
        && to.olds().stream().anyMatch(FormPart::isShapeless)
        && (to.form().rules != null || order != Order.LATER);
    UnaryOperator<Object> run = step.isLeftToJson ? fromJson(from.at(), to, direct) : chosen.run;
    step.run = json -> json == null && to.kind() != Kind.SCALAR ? null : run.apply(json);
    return step;
  }

  // Upgrades

  /** An upgrade gets the type that it was written for, and earlier ones. It never gets a later one. */
  private Optional<Step> upgradeAmong(Trail from, FormPart to, Step direct, String place) {
    FormPart writer = from.at();
    boolean isCircle = to.olds().stream().flatMap(FormPart::withOlds).anyMatch(to::equals);
    if (writer.matches(to)
        && (order != Order.EARLIER
            || (isCircle && from.after().stream().allMatch(release -> release.matches(to))))) {
      return Optional.empty();
    }
    List<FormPart> typed = to.olds().stream()
        .filter(old -> !old.isShapeless() && !writer.leavesToSibling(old))
        .filter(old -> !from.leavesToLaterSibling(old, writer.name()))
        .toList();
    List<FormPart> olds = writer.withoutUpgrade(typed);
    Optional<FormPart> written =
        from.firstOf(olds.stream().filter(from::wasUpgraded).toList()).or(() -> from.firstOf(olds));
    if (written
        .filter(old -> old.matches(to) && !from.wasUpgraded(old))
        .filter(old ->
            to.isCurrent() || !old.isNamedAfter(writer.name()) || to.isNamedAfter(writer.name()))
        .isPresent()) {
      direct.refuse(
          written.get().name() + " has the same fields as " + to.name() + ", so its upgrade"
              + " would never run. Rename the field whose meaning changes, or delete that TypeRules.upgrade");
      return Optional.empty();
    } else if (written.isPresent()) {
      FormPart old = written.get();
      Step step = upgrade(from, old, to, place);
      if (from.keptBeside(old, to)) {
        step.refuse(place + " stayed " + old.words() + " when the upgrade to " + to.words()
            + " was written, so that may not be meant for it" + ruleAt(place, old, to));
      } else if (writer.sharesWithGoneCase(old, to)) {
        step.refuse(
            old.name() + " has the fields of " + writer.name() + " and of a case that is gone."
                + " Name it like the case that it copies, with Old in front");
      } else if (to.form().rules != null && from.passedWithout(old)) {
        List<FormPart> others =
            olds.stream().filter(other -> !other.equals(old)).toList();
        demandSame(
            step,
            from.firstOf(others).map(next -> upgrade(from, next, to, place)).orElse(direct),
            old,
            to);
      }
      return Optional.of(step);
    }
    if (!writer.matches(to) && typed.stream().anyMatch(writer::matches)) {
      direct.refuse(
          describe(writer) + " has the fields of an older type, so the upgrade may be meant"
              + " for either: keep the older upgrade, and add another after it" + rule(writer, to));
    }
    return ofSkippedRelease(olds, from, to, direct, place);
  }

  /** The cluster may have skipped the release that an upgrade was written for. */
  private Optional<Step> ofSkippedRelease(
      List<FormPart> olds, Trail from, FormPart to, Step direct, String place) {
    FormPart writer = from.at();
    for (FormPart old : olds) {
      boolean mayPrecede = !writer.matches(to)
          && from.before().stream().noneMatch(release -> release.matches(old))
          && old.withOlds()
              .anyMatch(it -> it.kind() == writer.kind() && it.names().containsAll(writer.names()))
          && plan(from, old, place).missingRule().isEmpty();
      boolean losesCase = writer.kind() != Kind.RECORD && !to.names().containsAll(writer.names());
      if (mayPrecede && (losesCase || direct.missingRule().isPresent())) {
        return Optional.of(upgrade(from, old, to, place));
      } else if (mayPrecede && writer.isDeclared()) {
        direct.refuse(describe(writer) + " may be earlier or later than " + describe(old)
            + ", from which there is an upgrade" + rule(writer, to));
      }
    }
    return Optional.empty();
  }

  /** Members that have read a value without an upgrade must not differ from those that read it now. */
  private static void demandSame(Step late, Step before, FormPart old, FormPart to) {
    UnaryOperator<Object> run = late.run;
    late.run = json -> {
      Object now = run.apply(json);
      return before.missingRule().isPresent()
              || to.form()
                  .canonical(to.index(), now)
                  .equals(to.form().canonical(to.index(), before.run.apply(json)))
          ? now
          : fail(
              "a release has already read this without the upgrade from " + old.name()
                  + ", and got another value. Delete that upgrade, and correct the values with a command");
    };
  }

  private Step upgrade(Trail from, FormPart old, FormPart to, String place) {
    Step step = new Step();
    Step asOld = plan(from.until(old), old, place);
    step.inside.add(asOld);
    step.effect = Effect.VALUE;
    step.run =
        json -> json == null ? null : run(old, to, asOld.run.apply(json), raw -> fit(to, raw));
    if (order == Order.LATER) {
      step.refuse("a later release wrote " + describe(from.at()) + ", and the upgrade from "
          + old.name() + " is only for earlier ones");
    } else if (to.form().isNumbered()
        && from.at().isCaseFor(to)
        && old.withOlds().noneMatch(copy -> copy.isNamedAfter(from.at().name()))) {
      step.refuse(old.name() + " has the fields of the stored case " + from.at().name()
          + ". If it is its copy, name it like the case, with Old in front. If not, first take a"
          + " snapshot on each member with the last release");
    }
    return step;
  }

  /** An upgrade from JSON gets each value that is not exactly of today's type. */
  private UnaryOperator<Object> fromJson(FormPart writer, FormPart to, Step direct) {
    boolean isRetyped = direct.missingRule().isPresent()
        || (to.form().isNumbered() && order == Order.EARLIER && !writer.isOwn() && to.isOwn());
    return json -> {
      if (json != null && (isRetyped || !isExact(to, json))) {
        for (FormPart old : to.olds()) {
          if (old.isShapeless() && isExact(old, json)) {
            return run(
                old, to, json, raw -> raw.equals(json) ? direct.run.apply(json) : fit(to, raw));
          }
        }
      }
      return direct.run.apply(json);
    };
  }

  private boolean isExact(FormPart part, Object json) {
    return new Fitting(ruleless).fit(part.index(), json).grade() == Grade.EXACT;
  }

  private static Object run(FormPart old, FormPart to, Object json, UnaryOperator<Object> ifJson) {
    return to.form().rules == null
        ? json
        : to.form().upgrade(old.index(), to.index(), json, ifJson);
  }

  /** What an upgrade returns as JSON names no form. */
  private Object fit(FormPart to, Object json) {
    Fit fit = new Fitting(to.form()).fitAs(to.form().parts.get(to.index()), json, to.name());
    Grade worst = order == Order.EARLIER ? Grade.LOSSY : Grade.IGNORES_DEFAULT;
    return fit.grade().compareTo(worst) <= 0 ? fit.json() : fail(fit.reason());
  }

  /** Why the reader cannot do without an upgrade that only another release has; empty if it can. */
  private Optional<String> foreignUpgrade(Trail from, FormPart to) {
    if (order != Order.EARLIER && from.at().upgradesFor(to).findAny().isPresent()) {
      return Optional.of("the later release has an upgrade from " + describe(to)
          + ", and nothing converts its " + describe(from.at()) + " back"
          + from.at().names().stream()
              .filter(name -> to.kind() == Kind.RECORD && to.overlooks(name))
              .filter(name -> from.at().names().containsAll(to.names()))
              .map(name -> dropping(to, name))
              .findFirst()
              .orElse(""));
    }
    List<FormPart> releases = from.onward();
    for (int i = 1; i < releases.size(); i++) {
      if (releases.get(i).upgradesFor(releases.get(i - 1)).anyMatch(old -> !to.upgrades(old))) {
        return Optional.of("data of " + describe(from.at()) + " is still stored, and this release"
            + " has dropped the upgrade for it" + rule(from.at(), to));
      }
    }
    return Optional.empty();
  }

  // Changes without a rule

  private Step direct(Trail from, FormPart to, String place) {
    Step step = new Step();
    FormPart writer = from.at();
    Set<Kind> kinds = EnumSet.of(writer.kind(), to.kind());
    if (kinds.contains(Kind.STORED_AS)) {
      UnaryOperator<FormPart> stored = it -> it.kind() == Kind.STORED_AS ? it.member("") : it;
      Step inner = inside(step, from.to(stored), stored.apply(to), place);
      step.run = json -> inner.run.apply(json);
    } else if (kinds.contains(Kind.ANNOTATED) && !kinds.contains(Kind.SEALED)) {
      if (writer.isRecord() && to.isRecord()) { // otherwise only Jackson knows whether it fits
        annotated(step, from, to, place);
      }
    } else if (EnumSet.of(Kind.SCALAR, Kind.ENUM).containsAll(kinds)) {
      scalar(step, writer, to, place);
    } else if (kinds.equals(EnumSet.of(Kind.LIST)) || kinds.equals(EnumSet.of(Kind.MAP))) {
      elements(step, from, to, place);
    } else if (kinds.equals(EnumSet.of(Kind.RECORD))) {
      fields(step, from, to, place);
    } else if (EnumSet.of(Kind.RECORD, Kind.ANNOTATED, Kind.SEALED).containsAll(kinds)) {
      cases(step, from, to, place);
      return step;
    } else {
      step.refuse(retyped(writer, to, place));
    }
    foreignUpgrade(from, to).ifPresent(step::refuse);
    return step;
  }

  private Step inside(Step outer, Trail from, FormPart to, String place) {
    Step step = plan(from, to, place);
    outer.inside.add(step);
    return step;
  }

  private static void scalar(Step step, FormPart from, FormPart to, String place) {
    String was = from.kind() == Kind.ENUM ? "Enum" : from.name();
    String is = to.kind() == Kind.ENUM ? "Enum" : to.name();
    String why = retyped(from, to, place);
    step.missingRule = Scalars.widens(was, is) ? null : why;
    if (!Scalars.overlaps(was, is)) {
      step.run = json -> json == null && Scalars.holds(is, null, false) ? null : fail(why);
    } else if (to.kind() == Kind.ENUM) {
      step.effect = to.names().containsAll(from.names()) ? Effect.NONE : Effect.SHAPE;
      step.run = json -> to.names().contains(json.toString())
          ? json
          : fail("unknown constant " + json + " of " + to.name() + rule(from, to));
    } else if (step.missingRule != null) {
      step.run = json -> Scalars.holds(is, json, false) ? json : fail(why);
    }
  }

  private void elements(Step step, Trail from, FormPart to, String place) {
    FormPart entry = from.at().member("");
    Step element = inside(step, from.field(""), to.member(""), place);
    String why = retyped(from.at(), to, place);
    if (to.widensTo(from.at())) {
      step.missingRule = why;
    }
    step.run = json -> {
      List<Object> all = new ArrayList<>();
      Set<Object> distinct = new LinkedHashSet<>();
      for (Object each : json instanceof Map<?, ?> map ? entries(map, entry) : (List<?>) json) {
        Object converted = element.run.apply(each);
        all.add(converted);
        Object identity = to.kind() == Kind.MAP ? ((Map<?, ?>) converted).get("key") : converted;
        if (to.name().matches("Set|Map|Optional")
            && !distinct.add(to.name().equals("Optional") ? "" : identity)) {
          fail("two stored elements of " + place + " would become one"
              + ruleAt(place, from.at(), to));
        }
      }
      return all;
    };
  }

  /** A name in JSON is a text, even if the key was a number. */
  private static List<Object> entries(Map<?, ?> map, FormPart entry) {
    boolean isNumber = List.of("Integer", "Long").contains(entry.member("key").name());
    List<Object> entries = new ArrayList<>();
    map.forEach((name, value) -> {
      Map<String, Object> pair = new LinkedHashMap<>();
      pair.put("key", isNumber ? new BigInteger((String) name) : name);
      pair.put("value", value);
      entries.add(pair);
    });
    return entries;
  }

  /** Annotations may give a record any JSON, but most leave it that of a plain record. */
  private void annotated(Step step, Trail from, FormPart to, String place) {
    Step plain = new Step();
    fields(plain, from, to, place);
    step.inside.addAll(plain.inside);
    step.added.addAll(plain.added);
    step.effect = plain.missingRule == null ? plain.effect : Effect.SHAPE;
    boolean mayPass = !to.form().isNumbered() && (order == Order.EARLIER || !isStrict);
    step.run = json -> {
      if (step.worst() == Effect.NONE
          || (mayPass && step.worst() == Effect.SHAPE && to.reads(json))) {
        return json;
      }
      try {
        if (from.at().names().containsAll(((Map<?, ?>) json).keySet())) {
          Object converted = plain.run.apply(json);
          if (to.reads(converted)) {
            return converted;
          }
        }
      } catch (ClassCastException ofAnotherShape) {
        // refused below
      }
      return fail("something has changed in " + to.name()
          + ", whose JSON depends on Jackson's annotations " + to.form().annotationsOf(to.index())
          + rule(from.at(), to) + ", with its annotations");
    };
  }

  private void fields(Step step, Trail from, FormPart to, String place) {
    FormPart writer = from.at();
    step.effect = writer.names().equals(to.names()) && to.names().stream().allMatch(from::keeps)
        ? Effect.NONE
        : Effect.SHAPE;
    Map<String, Step> kept = new LinkedHashMap<>();
    List<String> returned = new ArrayList<>();
    for (String name : to.names()) {
      if (from.keeps(name)) {
        kept.put(name, inside(step, from.field(name), to.member(name), to.placeOf(name, place)));
      } else {
        step.added.add(writer.name() + "." + name);
        if (isState && (writer.names().contains(name) || from.had(name))) {
          returned.add(to.name() + "." + name);
        }
      }
    }
    List<String> unknown = writer.names().stream()
        .filter(name -> order != Order.EARLIER && to.overlooks(name))
        .toList();
    step.run = json -> {
      Map<?, ?> stored = (Map<?, ?>) json;
      for (String name : unknown) {
        if ((stored.get(name) != null || (isStrict && stored.containsKey(name)))
            && !Fitting.isDefault(
                stored.get(name), writer.form().parts.get(writer.member(name).index()))) {
          fail(
              "unknown field " + writer.name() + "." + name + " with a value" + dropping(to, name));
        }
      }
      Map<String, Object> result = new LinkedHashMap<>();
      to.names()
          .forEach(name -> result.put(
              name,
              kept.containsKey(name) && stored.containsKey(name)
                  ? field(writer, kept.get(name), stored.get(name))
                  : Fitting.defaultOf(to.form().parts.get(to.member(name).index()))));
      return result;
    };
    from.renamed(to)
        .ifPresent(name -> step.refuse(describe(writer) + " has become " + describe(to) + ", so "
            + name + " may have been renamed" + rule(writer, to) + dropping(to, name)));
    if (!returned.isEmpty()) {
      step.refuse("another release has dropped the values of " + returned + ". Restore a backup to"
          + " get them back, or say what they are now" + rule(writer, to));
    }
  }

  /** An annotation may have given any JSON to a field, which matters only if that has changed. */
  private static Object field(FormPart record, Step step, Object json) {
    return record.kind() == Kind.ANNOTATED && step.worst() == Effect.NONE
        ? json
        : step.run.apply(json);
  }

  /** A case that is gone needs no rule until a value has it. */
  private void cases(Step step, Trail from, FormPart to, String place) {
    FormPart writer = from.at();
    boolean isBare = writer.isRecord();
    step.effect = writer.kind() == to.kind() && to.names().containsAll(writer.names())
        ? Effect.NONE
        : Effect.SHAPE;
    Set<String> names = isBare ? Collections.singleton(writer.name()) : writer.names();
    Map<String, UnaryOperator<Object>> runs = new LinkedHashMap<>();
    for (String name : names) {
      Trail one = from.to(release -> release.asCase(name));
      Optional<String> target = isBare ? caseFor(from, to) : namesake(name, to);
      boolean isUnchanged =
          target.isPresent() && !from.losesCase(name) && one.at().matches(to.asCase(target.get()));
      Step plain = new Step();
      if (target.isPresent()) {
        FormPart record = to.asCase(target.get());
        Step inner = inside(plain, one, record, place);
        plain.run = json -> tagged(record, to, inner.run.apply(json));
        foreignUpgrade(from, to).filter(why -> !isUnchanged).ifPresent(plain::refuse);
      } else {
        String why = "unknown case " + name + rule(one.at(), to);
        plain.run = json -> fail(why);
        plain.missingRule = isBare ? why : null;
      }
      Step chosen = from.upgradeOfCase(name, to)
          .map(rule -> {
            Trail copied = from.to(release -> release
                .copiesOf(rule.old())
                .filter(copy -> !release.equals(writer))
                .findFirst()
                .orElse(release.asCase(name)));
            Step converted = upgrade(copied, rule.old(), rule.target(), place);
            UnaryOperator<Object> run = converted.run;
            converted.run = json -> tagged(rule.target(), to, run.apply(json));
            if (to.form().rules != null
                && target.isPresent()
                && !from.losesCase(name)
                && copied.passedWithout(rule.old())) {
              demandSame(converted, plain, rule.old(), to);
            }
            return converted;
          })
          .orElse(plain);
      step.inside.add(chosen);
      runs.put(name, json -> chosen.run.apply(json));
    }
    step.run = json -> {
      Object name =
          isBare ? writer.name() : ((Map<?, ?>) json).keySet().iterator().next();
      return runs.get(name).apply(isBare ? json : ((Map<?, ?>) json).get(name));
    };
  }

  private static Optional<String> namesake(String name, FormPart to) {
    return Optional.of(name)
        .filter(
            it -> to.kind() == Kind.SEALED ? to.names().contains(it) : to.name().equals(it));
  }

  /**
   * A bare record becomes the case of its name. Without a number, else the only one with its fields,
   * unless a release in between had the case of its name.
   */
  private static Optional<String> caseFor(Trail from, FormPart sealed) {
    FormPart record = from.at();
    List<String> fitting = sealed.names().stream()
        .filter(name -> sealed.member(name).names().containsAll(record.names()))
        .toList();
    return namesake(record.name(), sealed)
        .or(() -> fitting.stream()
            .filter(name -> fitting.size() == 1 && !sealed.form().isNumbered())
            .filter(name -> !from.becameCase())
            .findFirst());
  }

  private static Object tagged(FormPart record, FormPart family, Object json) {
    return record.equals(family) ? json : Collections.singletonMap(record.name(), json);
  }

  private static Object fail(String why) {
    throw new IllegalArgumentException(why);
  }
}
