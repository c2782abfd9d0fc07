package dev.understudy.forms.internal;

import dev.understudy.forms.internal.TypeForm.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One place of a type in the releases that a cluster has run: in the one that wrote a text, in those
 * before it, and in those between it and the reader.
 */
record Trail(List<FormPart> before, FormPart at, List<FormPart> after) {
  /** An upgrade from an old type to a type of the reader. */
  record Rule(FormPart old, FormPart target) {}

  /** The writer's release and the later ones. */
  List<FormPart> onward() {
    return Stream.concat(Stream.of(at), after.stream()).toList();
  }

  /** The trail of a place nearby, in the releases that have it. */
  Trail to(UnaryOperator<FormPart> move) {
    return new Trail(
        before.stream().map(move).filter(Objects::nonNull).toList(),
        move.apply(at),
        after.stream().map(move).filter(Objects::nonNull).toList());
  }

  Trail field(String name) {
    return to(release -> release.member(name));
  }

  /** The one of these old types that the writer had, or else the next release after it. */
  Optional<FormPart> firstOf(List<FormPart> olds) {
    return onward().stream()
        .flatMap(release -> olds.stream().filter(old -> old.withOlds().anyMatch(release::matches)))
        .findFirst();
  }

  /** True if a release after the writer's has had an upgrade from this type. */
  boolean wasUpgraded(FormPart old) {
    return after.stream().anyMatch(release -> release.upgrades(old));
  }

  /** True if the release after the last one of this type had no upgrade from it. */
  boolean passedWithout(FormPart old) {
    List<FormPart> releases = onward();
    int next = releases.size();
    while (next > 0
        && (!releases.get(next - 1).matches(old) || releases.get(next - 1).upgrades(old))) {
      next--;
    }
    return next > 0
        && next < releases.size()
        && !releases.get(next).upgrades(old)
        && releases.get(next).olds().stream().noneMatch(FormPart::isShapeless);
  }

  /** True if a release had the upgrade between these scalars for another place, and the old one here. */
  boolean keptBeside(FormPart old, FormPart to) {
    return to.kind() == Kind.SCALAR
        && onward().stream()
            .filter(release -> release.matches(old))
            .flatMap(release ->
                release.form().current().stream().map(part -> new FormPart(release.form(), part)))
            .anyMatch(other -> other.matches(to) && other.upgrades(old));
  }

  /** True if a release after the writer's lacks this case. A later case of that name is another one. */
  boolean losesCase(String name) {
    return after.stream().anyMatch(release -> release.asCase(name) == null);
  }

  /** True if a release after the writer's has this bare record as a case, under the same name. */
  boolean becameCase() {
    return after.stream()
        .anyMatch(release -> release.kind() == Kind.SEALED && release.names().contains(at.name()));
  }

  /** True if the copy is not of this case, but of one that a later release added next to it. */
  boolean leavesToLaterSibling(FormPart copy, String name) {
    return copy.withOlds().noneMatch(old -> old.isNamedAfter(name))
        && after.stream().anyMatch(release -> release.hasSiblingFor(copy, name));
  }

  /** The trail of this old type. Later releases have it as a copy, whose fields still change. */
  Trail until(FormPart old) {
    List<FormPart> copies = new ArrayList<>(after);
    copies.replaceAll(release -> release.copiesOf(old).findFirst().orElse(release));
    while (!copies.isEmpty() && old.withOlds().noneMatch(copies.get(copies.size() - 1)::matches)) {
      copies.remove(copies.size() - 1);
    }
    return new Trail(before, at, copies);
  }

  /** True if the writer has this field, and no release has removed it since. */
  boolean keeps(String field) {
    return records(onward()).allMatch(record -> record.names().contains(field));
  }

  boolean had(String field) {
    return records(before).anyMatch(record -> record.names().contains(field));
  }

  private Stream<FormPart> records(List<FormPart> releases) {
    return releases.stream()
        .map(release -> release.asCase(at.name()))
        .filter(record -> record != null && record.isRecord());
  }

  /** A field that went in the same release in which one of the reader's came. */
  Optional<String> renamed(FormPart reader) {
    List<FormPart> all = Stream.concat(records(onward()), Stream.of(reader)).toList();
    for (int i = 1; i < all.size(); i++) {
      FormPart last = all.get(i - 1);
      FormPart next = all.get(i);
      boolean gains = next.names().stream()
          .anyMatch(name -> !last.names().contains(name) && reader.names().contains(name));
      for (String name : at.names()) {
        if (gains
            && last.names().contains(name)
            && next.overlooks(name)
            && reader.overlooks(name)) {
          return Optional.of(name);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * The upgrade from a record that is meant for this case: to the interface, or to a case that is
   * new. The record has the name of the case, or else it is a copy of only this one of the changed cases.
   */
  Optional<Rule> upgradeOfCase(String name, FormPart reader) {
    List<Rule> rules = new ArrayList<>();
    reader.olds().forEach(old -> rules.add(new Rule(old, reader)));
    boolean isGone = reader.asCase(name) == null || losesCase(name);
    if (reader.kind() == Kind.SEALED && isGone) {
      for (String other : reader.names()) {
        boolean isNew = at.kind() != Kind.SEALED || !at.names().contains(other);
        reader.member(other).olds().stream()
            .filter(old -> isNew || (old.isNamedAfter(name) && !other.equals(name)))
            .forEach(old -> rules.add(new Rule(old, reader.member(other))));
      }
    }
    // A writer that has the upgrade is later than it, but two renamed cases may have the same
    // fields.
    rules.removeIf(rule -> rule.old().isShapeless()
        || (at.upgrades(rule.old()) && !(isGone && at.isNewCopy(rule.old(), name)))
        || leavesToLaterSibling(rule.old(), name)
        || !casesFor(rule.old(), reader).equals(List.of(name)));
    to(release -> release.asCase(name))
        .firstOf(rules.stream().map(Rule::old).toList())
        .ifPresent(first -> rules.removeIf(rule -> !first.matches(rule.old())));
    if (rules.stream().map(Rule::old).distinct().count() > 1) {
      rules.removeIf(rule -> !rule.old().isNamedAfter(name));
    }
    return rules.stream().findFirst();
  }

  private List<String> casesFor(FormPart old, FormPart reader) {
    List<String> copied = (at.kind() == Kind.SEALED ? at.names().stream() : Stream.of(at.name()))
        .filter(name -> to(release -> release.asCase(name)).onward().stream()
            .anyMatch(record -> old.withOlds().anyMatch(record::matches)))
        .toList();
    List<String> changed = copied.stream()
        .filter(name -> reader.asCase(name) == null
            || losesCase(name)
            || !at.asCase(name).matches(reader.asCase(name)))
        .toList();
    boolean isNew = before.stream().noneMatch(release -> release.upgrades(old));
    List<String> named =
        (isNew ? copied : changed).stream().filter(old::isNamedAfter).toList();
    return !named.isEmpty() || changed.size() == 1
        ? (named.isEmpty() ? changed : named)
        : changed.stream().filter(old.name()::contains).toList();
  }
}
