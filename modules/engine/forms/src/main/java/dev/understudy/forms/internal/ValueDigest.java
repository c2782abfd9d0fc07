package dev.understudy.forms.internal;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Hashes a value to 64 bits. It adds up the hashes of what has no order, and chains the others. */
final class ValueDigest {
  private final RuleList rules;
  private final Function<Class<?>, Map<String, Method>> fields;
  private final Map<Class<?>, Map<String, Method>> accessors = new LinkedHashMap<>();
  private final Map<Object, String> constants = new LinkedHashMap<>();

  ValueDigest(RuleList rules) {
    this(rules, type -> accessorsOf(type, rules));
  }

  /** Hashes only these fields of each record. */
  ValueDigest(RuleList rules, Function<Class<?>, Map<String, Method>> fields) {
    this.rules = rules;
    this.fields = fields;
  }

  static boolean isOrdered(Collection<?> elements) {
    return elements instanceof List || elements instanceof Deque;
  }

  long of(Object value) {
    long hash = 0;
    if (value == null || rules.mayDiffer(value.getClass())) {
      return -1;
    } else if (value instanceof String text) {
      for (int i = 0; i < text.length(); i++) {
        hash = chain(hash, text.charAt(i));
      }
    } else if (value instanceof Integer || value instanceof Long || value instanceof Byte) {
      hash = ((Number) value).longValue();
    } else if (rules.codecOf(value.getClass()) != null) {
      hash = of(rules.codecOf(value.getClass()).store(value));
    } else if (value instanceof Record) {
      hash = ofRecord(value);
    } else if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        hash += chain(chain(0, of(entry.getKey())), of(entry.getValue()));
      }
    } else if (value instanceof Collection<?> elements) {
      boolean isOrdered = isOrdered(elements);
      for (Object element : elements) {
        hash = isOrdered ? chain(hash, of(element)) : hash + of(element);
      }
    } else if (value.getClass().isArray()) {
      for (int i = 0; i < Array.getLength(value); i++) {
        hash = chain(hash, of(Array.get(value, i)));
      }
    } else if (value instanceof Optional<?> optional) {
      hash = of(optional.orElse(null));
    } else if (value instanceof JsonObject || value instanceof JsonArray) {
      hash = of(JsonValues.treeOf(value));
    } else if (value instanceof Double || value instanceof Float) {
      hash = Double.doubleToLongBits(((Number) value).doubleValue());
    } else {
      hash = of(
          value instanceof Enum<?>
              ? constants.computeIfAbsent(value, rules::nameOf)
              : value.toString());
    }
    return chain(1, hash);
  }

  private long ofRecord(Object value) {
    long hash = 0;
    for (Map.Entry<String, Method> field :
        accessors.computeIfAbsent(value.getClass(), fields).entrySet()) {
      try {
        hash += chain(field.getKey().hashCode(), of(field.getValue().invoke(value)));
      } catch (ReflectiveOperationException thrown) {
        throw new IllegalArgumentException("cannot call " + field.getValue(), thrown);
      }
    }
    return chain(value.getClass().getSimpleName().hashCode(), hash);
  }

  /** By the stored names, which are all that two releases with the same form have in common. */
  private static Map<String, Method> accessorsOf(Class<?> type, RuleList rules) {
    Map<String, Method> methods = new LinkedHashMap<>();
    for (RecordComponent field : StoredComponents.of(type)) {
      if (!rules.mayDiffer(type, field.getName())) {
        methods.put(TypeForm.nameOf(field), field.getAccessor());
      }
    }
    methods.values().forEach(method -> method.setAccessible(true));
    return methods;
  }

  private static long chain(long hash, long next) {
    long mixed = (31 * hash + next + 1) * 0x9E3779B97F4A7C15L;
    mixed = (mixed ^ (mixed >>> 32)) * 0x9E3779B97F4A7C15L;
    return mixed ^ (mixed >>> 29);
  }
}
