package dev.understudy.forms.internal;

import dev.understudy.forms.internal.JacksonAnnotations.StoredField;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.net.URL;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds where a value differs from the copy that was read back from its JSON. The class of a collection
 * does not count, nor the order of a map or a set, nor a field that is declared as not stored or as
 * one that may differ. An application's {@code equals} is called only for a type with a codec.
 */
final class ValueComparison {
  private final RuleList rules;
  private final List<String> known; // the places that were found before, and are left out
  private final ValueComparison ofStoredForms; // which never calls equals; null in that one
  private final Map<Class<?>, Optional<RuleList.Codec<?, ?>>> codecs = new LinkedHashMap<>();
  private final Map<Class<?>, List<StoredField>> fields = new LinkedHashMap<>();
  private final ValueDigest digest;
  private long agreed; // the number of comparisons that found no difference

  private ValueComparison(RuleList rules, List<String> known, ValueComparison ofStoredForms) {
    this.rules = rules;
    this.known = known;
    this.ofStoredForms = ofStoredForms;
    digest = new ValueDigest(rules, this::accessorsOf);
  }

  private static ValueComparison leavingOut(List<String> known, RuleList rules) {
    return new ValueComparison(rules, known, new ValueComparison(rules, known, null));
  }

  /** Every field that differs, once each, so that a harmless difference hides no other. */
  static List<Difference> differences(Object value, Object copy, String type, RuleList rules) {
    List<Difference> found = new ArrayList<>();
    for (ValueComparison next = leavingOut(List.of(), rules); next != null; ) {
      Optional<Difference> difference = next.first(value, copy, type);
      difference.ifPresent(found::add);
      next = difference.flatMap(next::without).orElse(null);
    }
    return found;
  }

  /** The first difference. Outside any record, its place is this name of the value's type. */
  private Optional<Difference> first(Object value, Object copy, String type) {
    return Optional.ofNullable(
        compareGuarded(value, copy, new StoredField(type, "", null, List.of())));
  }

  /** A comparison that finds the next difference; empty if this one is not in a field. */
  private Optional<ValueComparison> without(Difference found) {
    List<String> more = new ArrayList<>(known);
    more.add(found.place());
    return found.isOfField() ? Optional.of(leavingOut(more, rules)) : Optional.empty();
  }

  /** What the application's code throws on a copy makes a difference, and no failure. */
  private Difference compareGuarded(Object value, Object copy, StoredField in) {
    try {
      return compare(value, copy, in);
    } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
      return at(in);
    }
  }

  /** This method and the following ones return the first difference, or null. */
  @SuppressWarnings("ReferenceEquality") // the same object cannot differ
  private Difference compare(Object value, Object copy, StoredField in) {
    boolean isExempt = value == copy || (value != null && rules.mayDiffer(value.getClass()));
    Difference found = isExempt ? null : compareContent(value, copy, in);
    if (found == null) {
      agreed++;
      return null;
    }
    return isAnnotated(value) ? new Difference(found.place(), true) : found;
  }

  private static boolean isAnnotated(Object value) {
    return value instanceof Enum<?> constant
        ? JacksonAnnotations.mayAlter(constant.getDeclaringClass())
        : value != null && JacksonAnnotations.mayAlter(value.getClass());
  }

  private static Difference at(StoredField field) {
    return new Difference(field.place(), false);
  }

  private Difference compareContent(Object value, Object copy, StoredField in) {
    if (value == null || copy == null || value instanceof String) {
      return Objects.equals(value, copy) ? null : at(in);
    }
    RuleList.Codec<?, ?> codec = codecs
        .computeIfAbsent(value.getClass(), type -> Optional.ofNullable(rules.codecOf(type)))
        .orElse(null);
    if (codec != null && codec.type().isInstance(copy)) {
      return isAlteredBy(codec, value, copy, in) ? at(codec, in) : null;
    } else if (value instanceof Record && value.getClass() == copy.getClass()) {
      return compareFields(value, copy, in);
    } else if (value instanceof Map<?, ?> map && copy instanceof Map<?, ?> other) {
      return compareElements(map.entrySet(), other.entrySet(), in);
    } else if (value instanceof Map.Entry<?, ?> entry && copy instanceof Map.Entry<?, ?> other) {
      Difference inKey = compare(entry.getKey(), other.getKey(), in);
      return inKey != null ? inKey : compare(entry.getValue(), other.getValue(), in);
    } else if (value instanceof Collection<?> elements && copy instanceof Collection<?> others) {
      return compareElements(elements, others, in);
    } else if (value instanceof Object[] array && copy instanceof Object[] other) {
      return compareElements(Arrays.asList(array), Arrays.asList(other), in);
    } else if (value instanceof Optional<?> optional && copy instanceof Optional<?> other) {
      return compare(optional.orElse(null), other.orElse(null), in);
    } else if (value instanceof JsonObject || value instanceof JsonArray) {
      return compare(JsonValues.treeOf(value), JsonValues.treeOf(copy), in);
    }
    return Objects.deepEquals(value, copy) || isSameNumber(value, copy) ? null : at(in);
  }

  /** Outside any record, the type of the codec says more than that of the whole value. */
  private static Difference at(RuleList.Codec<?, ?> codec, StoredField in) {
    return in.accessor() != null ? at(in) : new Difference(codec.type().getSimpleName(), false);
  }

  private List<StoredField> fieldsOf(Class<?> record) {
    return fields.computeIfAbsent(
        record,
        type -> JacksonAnnotations.storedFieldsOf(type).stream()
            .filter(field -> !known.contains(field.place()))
            .filter(field -> !rules.mayDiffer(type, field.accessor().getName()))
            .toList());
  }

  private Map<String, Method> accessorsOf(Class<?> record) {
    Map<String, Method> accessors = new LinkedHashMap<>();
    fieldsOf(record).forEach(field -> accessors.put(field.name(), field.accessor()));
    return accessors;
  }

  private Difference compareFields(Object value, Object copy, StoredField in) {
    for (StoredField field : fieldsOf(value.getClass())) {
      Difference found = in.hidden().contains(field.name())
          ? null
          : compareGuarded(field.of(value), field.of(copy), field);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Most copies keep the order, and then this needs no memory. */
  private Difference compareElements(Collection<?> values, Collection<?> copies, StoredField in) {
    if (values.size() != copies.size()) {
      return at(in);
    }
    boolean isOrdered = ValueDigest.isOrdered(values) && ValueDigest.isOrdered(copies);
    List<Object> moved = new ArrayList<>();
    List<Object> movedCopies = new ArrayList<>();
    Iterator<?> next = copies.iterator();
    for (Object value : values) {
      Object copy = next.next();
      if (!isOrdered && !isSameKey(value, copy, in)) {
        moved.add(kept(value));
        movedCopies.add(kept(copy));
      } else if (isOrdered || value instanceof Map.Entry<?, ?>) {
        Difference found = compare(contentOf(value), contentOf(copy), in);
        if (found != null) {
          return found;
        }
      }
    }
    return moved.isEmpty() ? null : compareInAnyOrder(moved, movedCopies, in);
  }

  private boolean isSameKey(Object value, Object copy, StoredField in) {
    boolean asksEquals =
        ofStoredForms != null && rules.codecs.size() > RuleList.DEFAULTS.codecs.size();
    return Objects.requireNonNullElse(ofStoredForms, this).compare(keyOf(value), keyOf(copy), in)
            == null
        && (!asksEquals || compare(keyOf(value), keyOf(copy), in) == null);
  }

  /** Looks for each value among the copies with its hash, or among all if there are none. */
  private Difference compareInAnyOrder(List<Object> values, List<Object> copies, StoredField in) {
    Map<Long, List<Object>> byHash = new LinkedHashMap<>();
    for (Object copy : copies) {
      byHash.computeIfAbsent(digest.of(keyOf(copy)), hash -> new ArrayList<>(1)).add(copy);
    }
    for (Object value : values) {
      List<Object> alike = byHash.get(digest.of(keyOf(value)));
      boolean isKnown = alike != null && !alike.isEmpty();
      Difference found =
          removeCopy(value, isKnown ? new ArrayList<>(List.of(alike)) : byHash.values(), in);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** If no candidate is the same, the result is the difference from the one that agrees longest. */
  private Difference removeCopy(Object value, Iterable<List<Object>> candidates, StoredField in) {
    Difference closest = null;
    long longest = -1;
    for (Iterator<List<Object>> groups = candidates.iterator(); groups.hasNext(); ) {
      List<Object> group = groups.next();
      if (group.isEmpty()) {
        groups.remove();
      }
      for (int i = 0; i < group.size(); i++) {
        long before = agreed;
        Difference found = compare(value, group.get(i), in);
        if (found == null) {
          group.remove(i);
          return null;
        } else if (agreed - before > longest) {
          longest = agreed - before;
          closest = found;
        }
      }
    }
    return closest;
  }

  /** A map may use one object for all of its entries. */
  private static Object kept(Object element) {
    return element instanceof Map.Entry<?, ?> entry ? new SimpleEntry<>(entry) : element;
  }

  private static Object keyOf(Object element) {
    return element instanceof Map.Entry<?, ?> entry ? entry.getKey() : element;
  }

  private static Object contentOf(Object element) {
    return element instanceof Map.Entry<?, ?> entry ? entry.getValue() : element;
  }

  /**
   * Only {@code equals} shows what a codec leaves out or rounds off. The stored forms do not, and may
   * differ for one value, as with a random salt. But the {@code equals} of a URL asks a name server.
   */
  private boolean isAlteredBy(
      RuleList.Codec<?, ?> codec, Object value, Object copy, StoredField in) {
    return (ofStoredForms == null || value instanceof URL)
        ? compare(codec.store(value), codec.store(copy), in) != null
        : !value.equals(copy) && hasEquals(codec, codec.store(value));
  }

  private static boolean hasEquals(RuleList.Codec<?, ?> codec, Object stored) {
    Object first = codec.load(stored);
    return Objects.equals(first, codec.load(stored));
  }

  private static boolean isSameNumber(Object value, Object copy) {
    return value instanceof Number number
        && copy instanceof Number other
        && Double.isFinite(number.doubleValue() - other.doubleValue())
        && new BigDecimal(number.toString()).compareTo(new BigDecimal(other.toString())) == 0;
  }
}
