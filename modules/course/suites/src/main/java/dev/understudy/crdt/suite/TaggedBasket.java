package dev.understudy.crdt.suite;

import dev.understudy.crdt.suite.ToyBasket.Design;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * An OR-set with at most one flaw. Each addition has a tag, and a tag that was seen and is not
 * present was removed.
 */
record TaggedBasket(Flaw flaw, Set<Tag> present, Set<Tag> seen) implements Design {
  enum Flaw {
    NONE("has no flaw"),
    MERGES_BY_UNION("merges by union, so that removed items return"),
    REMOVES_FOR_GOOD("never takes a removed item back"),
    IGNORES_THEIR_REMOVALS("ignores the removals of the other side"),
    FORGETS_THEIR_REMOVALS("applies the removals of the other side, and forgets them"),
    DROPS_SHARED_ADDITIONS("drops the additions that both sides have"),
    SKIPS_SECOND_ADDITION("skips the addition of an item that it has"),
    REMOVES_ONE_ADDITION("removes only one addition of an item"),
    TAGS_WITHOUT_REPLICA("numbers additions without the name of their replica");

    final String words;

    Flaw(String words) {
      this.words = words;
    }
  }

  record Tag(String replica, long number, String item) {}

  static TaggedBasket empty(Flaw flaw) {
    return new TaggedBasket(flaw, Collections.emptySet(), Collections.emptySet());
  }

  @Override
  public Design add(String replica, String item) {
    String by = flaw == Flaw.TAGS_WITHOUT_REPLICA ? "" : replica;
    long number = seen.stream().filter(tag -> tag.replica.equals(by)).count();
    Tag tag = flaw == Flaw.REMOVES_FOR_GOOD ? new Tag("", 0, item) : new Tag(by, number, item);
    if (seen.contains(tag) || (flaw == Flaw.SKIPS_SECOND_ADDITION && items().contains(item))) {
      return this;
    }
    return new TaggedBasket(flaw, union(present, List.of(tag)), union(seen, List.of(tag)));
  }

  @Override
  public Design remove(String item) {
    Set<Tag> left = new LinkedHashSet<>(present);
    present.stream()
        .filter(tag -> tag.item.equals(item))
        .sorted(Comparator.comparing(Tag::replica).thenComparingLong(Tag::number))
        .limit(flaw == Flaw.REMOVES_ONE_ADDITION ? 1 : Long.MAX_VALUE)
        .forEach(left::remove);
    return new TaggedBasket(flaw, left, seen);
  }

  @Override
  public Design merge(Design other) {
    TaggedBasket theirs = (TaggedBasket) other;
    Set<Tag> kept = union(present, theirs.present);
    kept.removeIf(tag -> switch (flaw) {
      case MERGES_BY_UNION -> false;
      case IGNORES_THEIR_REMOVALS -> hasRemoved(tag);
      case DROPS_SHARED_ADDITIONS -> seen.contains(tag) && theirs.seen.contains(tag);
      default -> hasRemoved(tag) || theirs.hasRemoved(tag);
    });
    return new TaggedBasket(
        flaw, kept, union(seen, flaw == Flaw.FORGETS_THEIR_REMOVALS ? kept : theirs.seen));
  }

  @Override
  public Set<String> items() {
    return new TreeSet<>(present.stream().map(Tag::item).toList());
  }

  private boolean hasRemoved(Tag tag) {
    return seen.contains(tag) && !present.contains(tag);
  }

  private static Set<Tag> union(Set<Tag> some, Collection<Tag> more) {
    Set<Tag> all = new LinkedHashSet<>(some);
    all.addAll(more);
    return all;
  }
}
