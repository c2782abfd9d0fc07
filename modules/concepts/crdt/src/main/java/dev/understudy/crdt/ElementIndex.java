package dev.understudy.crdt;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the texts of an {@link OrSet} as a user's elements, and finds those that are equal. It decodes
 * only what differs from the last set that it was given. It keeps no element, so a user who alters one
 * does no harm. Any thread may use it.
 */
final class ElementIndex<T> {
  private static final int QUOTED = 80; // characters of an element in an error
  private static final Set<String> NONE = Table.of(Collections.<String>emptySet());

  private final Class<T> type;
  private final Texts<T> texts;
  private Elements last;

  ElementIndex(Class<T> type) {
    this.type = type;
    texts = new Texts<>(type);
    last = new Elements(
        OrSet.EMPTY, Table.of(Collections.<Integer, Set<String>>emptyMap()), NONE, NONE);
  }

  /** Throws an {@link IllegalArgumentException} if no set could find the element again. */
  String encode(T element) {
    String text = texts.encode("", element);
    Texts.checkName(text);
    var _ = decodeChecked(text);
    return text;
  }

  /** Throws an {@link IllegalArgumentException} if an element cannot be read. */
  Set<T> elements(OrSet set) {
    checkReadable(set);
    return indexOf(set);
  }

  /** Throws an {@link IllegalArgumentException} if an element cannot be read. */
  void checkReadable(OrSet set) {
    indexOf(set).unreadable.forEach(this::decodeChecked);
  }

  /** The texts in the set whose elements equal that of this text. */
  List<String> equalTexts(OrSet set, String text) {
    return equalTexts(indexOf(set).byHash, decode(text));
  }

  private List<String> equalTexts(Map<Integer, Set<String>> byHash, Object element) {
    return byHash.getOrDefault(element.hashCode(), NONE).stream()
        .filter(text -> decode(text).equals(element))
        .toList();
  }

  private synchronized Elements indexOf(OrSet set) {
    Elements next = new Elements(set, last.byHash, last.repeated, last.unreadable);
    for (String text : DottedTable.changedKeys(last.set.additions(), set.additions())) {
      boolean isPresent = set.elements().contains(text);
      if (isPresent != last.set.elements().contains(text)) {
        next = next.with(text, isPresent);
      }
    }
    last = next;
    return next;
  }

  private T decode(String text) {
    String quoted = text.length() <= QUOTED ? text : text.substring(0, QUOTED) + "…";
    return texts.decode("the element " + quoted, text);
  }

  private T decodeChecked(String text) {
    T element = decode(text);
    T copy = decode(text);
    if (!element.equals(copy) || element.hashCode() != copy.hashCode()) {
      throw new IllegalArgumentException("a " + type.getSimpleName() + " differs from its own copy,"
          + " so a set could not find it again: use a List in place of an array, or override equals"
          + " and hashCode");
    }
    return element;
  }

  private static Set<String> toggled(Set<String> set, String text, boolean isPresent) {
    return isPresent ? Table.union(set, Collections.singleton(text)) : Table.without(set, text);
  }

  /** One version of the set, in the order of its texts. It shares its tables with the other versions. */
  private final class Elements extends AbstractSet<T> {
    private final OrSet set;
    private final Table<Integer, Set<String>>
        byHash; // the texts, by the hash code of their element
    private final Set<String> repeated; // texts whose element equals that of an earlier text
    private final Set<String> unreadable;

    Elements(
        OrSet set,
        Table<Integer, Set<String>> byHash,
        Set<String> repeated,
        Set<String> unreadable) {
      this.set = set;
      this.byHash = byHash;
      this.repeated = repeated;
      this.unreadable = unreadable;
    }

    Elements with(String text, boolean isPresent) {
      T element;
      try {
        element = decodeChecked(text);
      } catch (RuntimeException cannotBeRead) { // also of its own equals, at a missing field
        return new Elements(set, byHash, repeated, toggled(unreadable, text, isPresent));
      }
      // Among equal texts only the first is shown, so at most one of the others changes its part.
      String first = equalTexts(byHash, element).stream()
          .filter(other -> !other.equals(text))
          .findFirst()
          .orElse(null);
      Set<String> nowRepeated = first == null
          ? repeated
          : toggled(repeated, first.compareTo(text) < 0 ? text : first, isPresent);
      Set<String> bucket = toggled(byHash.getOrDefault(element.hashCode(), NONE), text, isPresent);
      Table<Integer, Set<String>> nowByHash = byHash.mergeWith(
          Collections.singletonMap(element.hashCode(), bucket),
          false,
          (_, _, _) -> bucket.isEmpty() ? null : bucket);
      return new Elements(set, nowByHash, nowRepeated, unreadable);
    }

    @Override
    public Iterator<T> iterator() {
      return set.elements().stream()
          .filter(text -> !repeated.contains(text))
          .map(ElementIndex.this::decode)
          .iterator();
    }

    @Override
    public int size() {
      return set.elements().size() - repeated.size();
    }

    @Override
    public boolean contains(Object element) {
      return element != null && !equalTexts(byHash, element).isEmpty();
    }

    /** Two versions of one set are compared only where their texts differ. */
    @Override
    public boolean equals(Object object) {
      if (object instanceof ElementIndex<?>.Elements other && other.elementType() == type) {
        return size() == other.size()
            && DottedTable.changedKeys(set.additions(), other.set.additions()).stream()
                .map(ElementIndex.this::decode)
                .allMatch(element -> contains(element) && other.contains(element));
      }
      return super.equals(object);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }

    private Class<T> elementType() {
      return type;
    }
  }
}
