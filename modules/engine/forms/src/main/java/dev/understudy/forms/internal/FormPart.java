package dev.understudy.forms.internal;

import dev.understudy.forms.internal.TypeForm.Kind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/** A type within a form, which can be compared with a type within the form of another release. */
record FormPart(TypeForm form, int index) {
  /** Each holds whatever those before it hold. */
  private static final List<String> CONTAINERS = List.of("Optional", "Set", "List");

  /** The JDK's types that are stored as a text count as scalars: each has other values. */
  Kind kind() {
    TypeForm.Part part = form.parts.get(index);
    boolean isText = part.kind() == Kind.STORED_AS
        && Scalars.isText(part.name())
        && form.parts.get(part.members().get("")).name().equals("String");
    return isText ? Kind.SCALAR : part.kind();
  }

  String name() {
    return form.parts.get(index).name();
  }

  /** Its fields, cases or constants. */
  Set<String> names() {
    return form.parts.get(index).members().keySet();
  }

  /** True unless it has this field, or a rule says that the field is meant to go. */
  boolean overlooks(String field) {
    return !names().contains(field) && !dropped().contains(field);
  }

  /** The members that are types. */
  List<String> fields() {
    return kind() == Kind.ENUM || kind() == Kind.SCALAR ? List.of() : List.copyOf(names());
  }

  List<String> dropped() {
    return form.parts.get(index).dropped();
  }

  /** True if the other type differs, and holds all values of this one. */
  boolean widensTo(FormPart other) {
    if (kind() == Kind.LIST && other.kind() == Kind.LIST) {
      return !name().isEmpty() && CONTAINERS.indexOf(name()) < CONTAINERS.indexOf(other.name());
    }
    return other.kind() == Kind.SCALAR
        && (kind() == Kind.ENUM
            ? other.name().equals("String")
            : kind() == Kind.SCALAR
                && !name().equals(other.name())
                && Scalars.widens(name(), other.name()));
  }

  /** Null if it has no such member. */
  FormPart member(String name) {
    return names().contains(name) && kind() != Kind.ENUM
        ? new FormPart(form, form.parts.get(index).members().get(name))
        : null;
  }

  /** The record that stands for this case: a bare record may become a case later. */
  FormPart asCase(String name) {
    return kind() == Kind.SEALED ? member(name) : this;
  }

  /** The old types that its upgrades take. */
  List<FormPart> olds() {
    return form.parts.get(index).old().stream()
        .map(old -> new FormPart(form, old))
        .toList();
  }

  /** Itself, and the old types that reach it through any number of upgrades. */
  Stream<FormPart> withOlds() {
    return form.reachable(index, TypeForm.Part::old).stream().map(at -> new FormPart(form, at));
  }

  /** An upgrade from such a type takes JSON of any form. */
  boolean isShapeless() {
    return kind() == Kind.SCALAR && Fitting.SHAPELESS.contains(name());
  }

  /** True if its release has an upgrade from that type here. Then it is later than that type. */
  boolean upgrades(FormPart old) {
    return copiesOf(old).findAny().isPresent();
  }

  /** What its release has for that old type. */
  Stream<FormPart> copiesOf(FormPart old) {
    Stream<FormPart> cases =
        kind() == Kind.SEALED ? names().stream().map(this::member) : Stream.empty();
    return Stream.concat(Stream.of(this), cases)
        .flatMap(part -> part.withOlds().skip(1))
        .filter(own -> own.matches(old) || old.matches(own));
  }

  /** Those of these old types that its release had no upgrade from. Some may have the same fields. */
  List<FormPart> withoutUpgrade(List<FormPart> olds) {
    return olds.stream()
        .filter(old -> {
          long earlier = Stream.concat(
                  olds.stream().limit(olds.indexOf(old)), old.withOlds().skip(1))
              .filter(old::matches)
              .count();
          return copiesOf(old).count() <= earlier || (matches(old) && isNewCopy(old, name()));
        })
        .toList();
  }

  /** The upgrades that it has for that earlier type, and that were written after that type. */
  Stream<FormPart> upgradesFor(FormPart earlier) {
    return olds().stream()
        .filter(old -> !earlier.upgrades(old))
        .filter(old -> (old.isShapeless() || kind() == Kind.SEALED)
            ? !earlier.matches(this)
            : old.withOlds().anyMatch(earlier::matches));
  }

  /**
   * True if the other one is a copy of this type, under any name. A copy may use types of today,
   * whose changes are their own affair.
   */
  boolean matches(FormPart copy) {
    return (kind() == Kind.SCALAR && copy.kind() == Kind.SCALAR)
        ? Scalars.unboxed(name()).equals(Scalars.unboxed(copy.name()))
        : matches(copy, new LinkedHashSet<>());
  }

  /** The same, and collects the pairs of types that it has compared. */
  boolean matches(FormPart copy, Set<List<FormPart>> assumed) {
    boolean isAlike = kind() == copy.kind() || (isRecord() && copy.isRecord() && !copy.isCurrent());
    if (!isAlike
        || !names().equals(copy.names())
        || typesAmong(form.twins, copy).size() > 1) {
      return false;
    } else if (kind() == Kind.SCALAR) {
      return name().equals(copy.name());
    } else if (kind() == Kind.LIST && !(name().isEmpty() || name().equals(copy.name()))) {
      return copy.name().isEmpty(); // forms of 1.0.0 do not tell a list from a set
    }
    return !assumed.add(List.of(this, copy))
        || kind() == Kind.ENUM
        || names().stream()
            .allMatch(name -> (kind() != Kind.SEALED && member(name).isStill(copy.member(name)))
                || member(name).matches(copy.member(name), assumed));
  }

  /** Those of these names that it and the other one have, or are named after as copies. */
  List<String> typesAmong(List<String> names, FormPart other) {
    return Stream.of(this, other)
        .flatMap(part -> names.contains(part.name())
            ? Stream.of(part.name())
            : names.stream().filter(part::isNamedAfter).limit(1))
        .distinct()
        .toList();
  }

  boolean isRecord() {
    return kind() == Kind.RECORD || kind() == Kind.ANNOTATED;
  }

  boolean isContainer() {
    return kind() == Kind.LIST || kind() == Kind.MAP;
  }

  boolean isCase() {
    return family().findAny().isPresent();
  }

  /** True if an upgrade from this type to that one is for a case, whose copy must be named after it. */
  boolean isCaseFor(FormPart target) {
    return isRecord() && (isCase() || target.isCase() || target.kind() == Kind.SEALED);
  }

  /** True for the pair of a key and a value in a map. */
  boolean isEntry() {
    return form.parts.stream()
        .anyMatch(part -> part.kind() == Kind.MAP && part.members().containsValue(index));
  }

  /** True for a type that the application declares. */
  boolean isDeclared() {
    return (isRecord() && !isEntry()) || kind() == Kind.SEALED || kind() == Kind.ENUM;
  }

  /** The same, or a type with a codec. */
  boolean isOwn() {
    return isDeclared() || kind() == Kind.STORED_AS;
  }

  /** The place of its member, for a message. Containers and codecs leave it to their field. */
  String placeOf(String member, String place) {
    return isDeclared() ? name() + "." + member : place;
  }

  /** False for a copy that only an upgrade uses. */
  boolean isCurrent() {
    return form.current().contains(index);
  }

  /** True if this is a case, and the copy is named after another case, which may have been renamed. */
  boolean leavesToSibling(FormPart copy) {
    return !copy.isNamedAfter(name())
        && family()
            .anyMatch(other -> copy.isNamedAfter(other.name())
                || (matches(copy)
                    && copiesOf(copy).anyMatch(own -> own.name().equals(copy.name()))));
  }

  /** True if the named case has a sibling from which a later release made this copy. */
  boolean hasSiblingFor(FormPart copy, String name) {
    FormPart own = asCase(name);
    return own != null
        && own.family()
            .anyMatch(other ->
                !other.equals(own) && other.matches(copy) && isNewCopy(copy, other.name()));
  }

  /** True if neither its name nor its fields tell whether a copy is of this case, or of one that went. */
  boolean sharesWithGoneCase(FormPart copy, FormPart today) {
    return !copy.isNamedAfter(name())
        && today.family().anyMatch(kept -> kept.name().equals(name()))
        && family()
            .anyMatch(other -> other.matches(copy)
                && today.family().noneMatch(kept -> kept.name().equals(other.name())));
  }

  /** All cases of the interfaces of which this is a case. */
  private Stream<FormPart> family() {
    return form.parts.stream()
        .filter(part -> part.kind() == Kind.SEALED && part.members().containsValue(index))
        .flatMap(part -> part.members().values().stream())
        .map(at -> new FormPart(form, at));
  }

  /** True if the copy is named after that type, and none of this release's copies like it is. */
  boolean isNewCopy(FormPart copy, String type) {
    return copy.isNamedAfter(type) && copiesOf(copy).noneMatch(own -> own.isNamedAfter(type));
  }

  /** True if its name is the usual one for a copy of that type: Park, OldPark or ParkV1. */
  boolean isNamedAfter(String type) {
    return name().matches("(Old|Legacy)?" + Pattern.quote(type) + "(Old|V?\\d+)?");
  }

  private boolean isStill(FormPart today) {
    return isDeclared()
        && name().equals(today.name())
        && today.isCurrent()
        && (form != today.form || index == today.index);
  }

  /** False if today's type cannot read this JSON. A type of another process cannot tell. */
  boolean reads(Object json) {
    return form.rules == null || !(form.canonical(index, json) instanceof JacksonException);
  }

  /** Its name for a message. */
  String words() {
    return name().isEmpty() ? kind().name() : name();
  }
}
