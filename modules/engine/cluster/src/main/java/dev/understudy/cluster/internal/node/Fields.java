package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Node;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.Map;

/** Reads the fields of an object by reflection, as a debugger does. */
final class Fields {
  /** Looked up once for each class, because a guest's role is read in every turn. */
  private static final ClassValue<Map<String, Field>> FIELDS = new ClassValue<>() {
    @Override
    protected Map<String, Field> computeValue(Class<?> type) {
      return readableFields(type);
    }
  };

  private Fields() {}

  static Map<String, Object> of(Object owner) {
    Map<String, Object> values = new LinkedHashMap<>();
    FIELDS.get(owner.getClass()).forEach((name, field) -> values.put(name, valueOf(field, owner)));
    return values;
  }

  /** The value of one field; null if the owner has none of this name. */
  static Object get(Object owner, String name) {
    return getBelow(Object.class, owner, name);
  }

  /** Like {@link #get}, without the fields that this superclass declares or inherits. */
  static Object getBelow(Class<?> superclass, Object owner, String name) {
    Field field = FIELDS.get(owner.getClass()).get(name);
    return field == null || field.getDeclaringClass().isAssignableFrom(superclass)
        ? null
        : valueOf(field, owner);
  }

  static boolean has(Class<?> type, String name) {
    return FIELDS.get(type).containsKey(name);
  }

  private static Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException refused) {
      throw new IllegalStateException("cannot read " + field, refused);
    }
  }

  private static Map<String, Field> readableFields(Class<?> type) {
    if (type == Node.class || type == Record.class || type == Object.class) {
      return new LinkedHashMap<>();
    }
    Map<String, Field> fields = readableFields(type.getSuperclass());
    for (Field field : type.getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())
          && !field.isSynthetic()
          && field.trySetAccessible()) {
        fields.put(field.getName(), field);
      }
    }
    return fields;
  }
}
