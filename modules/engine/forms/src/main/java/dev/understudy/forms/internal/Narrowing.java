package dev.understudy.forms.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the places at which a later state holds more than an earlier one. After a rollback the earlier
 * class applies the stored commands again, and a sum could overflow where no conversion sees it.
 */
public final class Narrowing {
  private final Set<List<FormPart>> compared = new LinkedHashSet<>();
  private final Set<String> found = new LinkedHashSet<>();

  private Narrowing() {}

  /** A doubt for each such place. */
  public static List<String> of(FormCatalog catalog, String earlier, String later) {
    Narrowing search = new Narrowing();
    search.compare(
        new FormPart(catalog.parse(earlier), 0),
        new FormPart(catalog.parse(later), 0),
        "the state");
    return List.copyOf(search.found);
  }

  /** An upgrade may have moved a value, so a field that went is compared with each that came. */
  private void compare(FormPart was, FormPart is, String place) {
    if ((was.isOwn() || is.isOwn()) && !compared.add(List.of(was, is))) {
      return;
    } else if (was.widensTo(is) && !was.matches(is) && !is.name().equals("String")) {
      found.add(
          place + " is " + was.name() + " here and " + is.name() + " in the newer release, so"
              + " its commands could give another value when they are applied again. Start the newer release again");
    }
    List<String> gained =
        is.fields().stream().filter(name -> !was.fields().contains(name)).toList();
    boolean isSameKind = was.kind() == is.kind() || (was.isRecord() && is.isRecord());
    for (String name : was.fields()) {
      String inner = was.placeOf(name, place);
      if (is.fields().contains(name)) {
        compare(was.member(name), is.member(name), inner);
      } else if (!isSameKind) {
        compare(was.member(name), is, inner);
      } else if (!is.olds().isEmpty() || is.kind() == TypeForm.Kind.SEALED) {
        gained.forEach(other -> compare(was.member(name), is.member(other), inner));
      }
    }
    if (!isSameKind) {
      gained.forEach(other -> compare(was, is.member(other), place));
    }
  }
}
