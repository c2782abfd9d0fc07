package dev.understudy.forms.internal;

import static dev.understudy.forms.internal.Advice.dropping;
import static dev.understudy.forms.internal.Advice.moved;
import static dev.understudy.forms.internal.Advice.retyped;
import static dev.understudy.forms.internal.Advice.rule;
import static dev.understudy.forms.internal.Advice.ruleAt;

import dev.understudy.forms.internal.TypeForm.Kind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares two releases by names alone. Each difference must be an addition, a widening, or named by a
 * rule, and each new rule must name a difference. Anything else is a doubt, which says what to write.
 * A release is the list of its forms, because a rule may be meant for only one of them.
 */
public final class Doubts {
  private record Upgrade(FormPart copy, FormPart target) {
    String words() {
      return "TypeRules.upgrade(" + copy.name() + ".class, " + target.name() + ".class, …)";
    }
  }

  private final FormCatalog catalog;
  private final List<FormPart> earlier;
  private final List<FormPart> later;
  private final Set<String> doubts = new LinkedHashSet<>();
  private final Set<List<FormPart>> compared = new LinkedHashSet<>();
  private final Map<String, Set<String>> taken = new LinkedHashMap<>(); // types, by new upgrade

  public Doubts(FormCatalog catalog, List<String> earlier, List<String> later) {
    this.catalog = catalog;
    this.earlier =
        earlier.stream().map(form -> new FormPart(catalog.parse(form), 0)).toList();
    this.later =
        later.stream().map(form -> new FormPart(catalog.parse(form), 0)).toList();
  }

  /** True if at most the rules differ. */
  public boolean hasSameTypes() {
    return IntStream.range(0, later.size())
        .allMatch(i -> isNamedAlike(earlier.get(i), later.get(i))
            && isUnchanged(earlier.get(i), later.get(i)));
  }

  public List<String> find() {
    Map<String, FormPart> copies = new LinkedHashMap<>(); // by new upgrade
    upgradesOf(later).filter(this::isNew).forEach(it -> copies.put(it.words(), it.copy()));
    copies.keySet().forEach(upgrade -> taken.put(upgrade, new LinkedHashSet<>()));
    for (int i = 0; i < later.size(); i++) {
      compare(earlier.get(i), later.get(i), "the value");
    }
    taken.forEach((upgrade, types) -> {
      doubtIf(
          types.isEmpty(),
          upgrade + " is new, and is for no type of the last release"
              + contrast(copies.get(upgrade)) + ". Give the"
              + " copy exactly the old fields and types, and the old name with Old in front. If they are"
              + " today's, rename the field whose meaning changes. If nothing has changed, delete the rule");
      doubtIf(
          types.size() > 1,
          upgrade + " would run on each of " + types
              + ". Write upgrades for the records that contain them instead");
    });
    partsOf(later).filter(FormPart::isCurrent).forEach(this::checkDropped);
    return List.copyOf(doubts);
  }

  /** Sets the fields of a copy against those of the record after which it is named. */
  private String contrast(FormPart copy) {
    return partsOf(earlier)
        .filter(was -> was.isRecord() && was.isCurrent() && copy.isNamedAfter(was.name()))
        .findFirst()
        .map(was -> ", which had " + Advice.signature(was) + " and not " + Advice.signature(copy))
        .orElse("");
  }

  private void compare(FormPart was, FormPart is, String place) {
    if ((is.isOwn() && !compared.add(List.of(was, is))) || isUpgraded(was, List.of(is))) {
      return;
    }
    boolean isAlike = isSameKind(was, is) && isNamedAlike(was, is);
    if (is.olds().stream().anyMatch(old -> old.isShapeless() && !old.name().equals("String"))
        && !isUnchanged(was, is)) {
      doubts.add(
          "something has changed in " + is.words() + ", and its upgrade from JSON does not say what"
              + ruleAt(is.isOwn() ? "" : place, was, is));
    } else if (is.kind() == Kind.SEALED && (was.isRecord() || isAlike)) {
      (isAlike ? was.fields().stream().map(was::member) : Stream.of(was))
          .forEach(one -> compareCase(one, is, isAlike));
    } else if (isAlike || was.widensTo(is)) {
      doubtIf(
          !isAlike && is.olds().stream().anyMatch(was::matches),
          place + " has become " + is.name() + ", and an upgrade from " + was.name()
              + " that is older than this change would run on it" + ruleAt(place, was, is));
      compareMembers(was, is, place);
    } else {
      doubts.add(retyped(was, is, place)
          + (was.isOwn() && isSameKind(was, is) && isGone(was, is)
              ? ". If only the name is new, write TypeRules.renamed(\"" + was.name() + "\", "
                  + is.name() + ".class)"
              : ""));
    }
  }

  private void compareMembers(FormPart was, FormPart is, String place) {
    for (String name : is.kind() == Kind.SCALAR ? List.<String>of() : was.names()) {
      doubtIf(
          is.overlooks(name),
          was.name() + " has lost " + name + rule(is, is) + moved(was) + dropping(is, name));
      if (is.fields().contains(name)) {
        compare(was.member(name), is.member(name), is.placeOf(name, place));
      }
    }
    for (String name : was.dropped()) {
      doubtIf(
          is.isRecord() && is.names().contains(name) && !was.names().contains(name),
          is.name() + "." + name + " was dropped and is back" + rule(is, is));
    }
  }

  /** A bare record counts as the case of its name. */
  private void compareCase(FormPart one, FormPart family, boolean wasCase) {
    FormPart namesake = family.member(one.name());
    Stream<FormPart> cases =
        namesake == null ? family.fields().stream().map(family::member) : Stream.empty();
    if (isUpgraded(one, Stream.concat(Stream.of(family), cases).toList())) {
      return;
    } else if (namesake != null) {
      compare(one, namesake, family.name());
    } else {
      doubtIf(
          !wasCase || family.overlooks(one.name()),
          family.name() + " has no case " + one.name() + rule(one, family)
              + (wasCase ? dropping(family, one.name()) : ""));
    }
  }

  private void checkDropped(FormPart type) {
    for (String name : type.dropped()) {
      String rule = "TypeRules.dropping(" + type.name() + ".class, \"" + name + "\")";
      boolean hasHadIt =
          catalog.parts().anyMatch(was -> was.names().contains(name) && isNamedAlike(was, type))
              || partsOf(earlier).anyMatch(was -> was.dropped().contains(name));
      doubtIf(type.names().contains(name), rule + " names what is still there. Delete the rule");
      doubtIf(
          !hasHadIt, rule + " names nothing that a release has had. Correct or delete the rule");
    }
  }

  // Upgrades

  /** True if an upgrade to one of these types takes the stored type. */
  private boolean isUpgraded(FormPart was, List<FormPart> targets) {
    for (FormPart target : targets) {
      for (FormPart copy : target.olds()) {
        Upgrade upgrade = new Upgrade(copy, target);
        if (takes(upgrade, was) && (isNew(upgrade) || isReplaced(upgrade, was))) {
          taken
              .getOrDefault(upgrade.words(), new LinkedHashSet<>())
              .add(was.isOwn() ? was.name() : copy.name());
          compareInside(was, copy);
          return true;
        }
      }
    }
    return false;
  }

  private boolean takes(Upgrade upgrade, FormPart was) {
    FormPart copy = upgrade.copy();
    FormPart target = upgrade.target();
    if (was.isContainer()) { // it has no copy but its JSON
      return copy.isShapeless() && !was.name().equals(target.name()) && !was.widensTo(target);
    }
    boolean isNewCase = was.isCaseFor(target) && !was.name().equals(target.name());
    return was.matches(copy)
        && (was.kind() == Kind.SCALAR || isCopy(was, copy, false, new LinkedHashSet<>()))
        && (!was.isCaseFor(target) || copy.isNamedAfter(was.name()))
        && (isNewCase || !copy.matches(target));
  }

  /** True if the type of an older upgrade is now replaced in one more place. */
  private static boolean isReplaced(Upgrade upgrade, FormPart was) {
    FormPart target = upgrade.target();
    return !was.isCaseFor(target)
        && !was.name().equals(target.name())
        && !was.widensTo(target)
        && !was.upgrades(upgrade.copy())
        && (!was.isOwn() || upgrade.copy().isNamedAfter(was.name()));
  }

  /** An upgrade is known by its copy, which may get another name. Some types are the copy for several. */
  private boolean isNew(Upgrade now) {
    boolean isShared = (now.copy().kind() == Kind.SCALAR || now.copy().isCurrent())
        && now.target().isCurrent();
    return upgradesOf(earlier)
        .filter(old -> hasSameCopy(old, now))
        .filter(old -> !isShared || isNamedAlike(old.target(), now.target()))
        .noneMatch(old -> old.copy().name().equals(now.copy().name())
            || (upgradesOf(later)
                    .noneMatch(
                        kept -> hasSameCopy(old, kept) && isNamedAlike(old.copy(), kept.copy()))
                && partsOf(earlier).noneMatch(part -> part.isCurrent() && takes(now, part))));
  }

  private boolean hasSameCopy(Upgrade old, Upgrade now) {
    return isCopy(old.copy(), now.copy(), false, new LinkedHashSet<>());
  }

  /** A copy may use types of today, whose changes need their own rules. */
  private void compareInside(FormPart was, FormPart copy) {
    for (String name : copy.fields()) {
      FormPart inner = copy.member(name);
      if (isOfToday(inner)) {
        compare(was.member(name), inner, was.name() + "." + name);
      } else if (compared.add(List.of(was, copy, inner))) {
        compareInside(was.member(name), inner);
      }
    }
  }

  // Types

  private boolean isUnchanged(FormPart was, FormPart is) {
    return isCopy(was, is, true, new LinkedHashSet<>());
  }

  /** With {@code isDeep}, the types of today within the copy must be unchanged too. */
  private boolean isCopy(FormPart was, FormPart copy, boolean isDeep, Set<List<FormPart>> seen) {
    boolean deep = isDeep || was.kind() == Kind.SEALED;
    return isSameKind(was, copy)
        && was.names().equals(copy.names())
        && (was.isOwn() || isNamedAlike(was, copy))
        && (!seen.add(List.of(was, copy))
            || was.fields().stream().allMatch(name -> {
              FormPart stored = was.member(name);
              FormPart inner = copy.member(name);
              return (!isOfToday(inner) || isNamedAlike(stored, inner))
                  && ((isOfToday(inner) && !deep) || isCopy(stored, inner, deep, seen));
            }));
  }

  /** A container in a form of 1.0.0 has the empty name. */
  private boolean isNamedAlike(FormPart was, FormPart is) {
    return was.name().equals(is.name())
        || (was.name().isEmpty() && is.isContainer())
        || (was.isOwn()
            && catalog
                .rules
                .every(RuleList.Renamed.class)
                .anyMatch(new RuleList.Renamed(was.name(), is.name())::equals)
            && isGone(was, is));
  }

  private static boolean isSameKind(FormPart was, FormPart is) {
    return was.kind() == is.kind() || (was.isRecord() && is.isRecord());
  }

  private static boolean isGone(FormPart was, FormPart is) {
    return is.form().all().noneMatch(part -> part.name().equals(was.name()) && part.isCurrent());
  }

  private static boolean isOfToday(FormPart part) {
    return part.isOwn() && part.isCurrent();
  }

  private static Stream<FormPart> partsOf(List<FormPart> release) {
    return release.stream().flatMap(root -> root.form().all());
  }

  private static Stream<Upgrade> upgradesOf(List<FormPart> release) {
    return partsOf(release)
        .flatMap(target -> target.olds().stream().map(copy -> new Upgrade(copy, target)));
  }

  private void doubtIf(boolean condition, String doubt) {
    if (condition) {
      doubts.add(doubt);
    }
  }
}
