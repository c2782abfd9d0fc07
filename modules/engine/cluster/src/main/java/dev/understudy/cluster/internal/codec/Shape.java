package dev.understudy.cluster.internal.codec;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * What a class says about whether its values can change.
 *
 * @param isFrozen none of its values can change, however deep one looks
 * @param isFixed it is a collection that cannot change, though its elements may
 * @param isPlain it is a collection of the JDK for which a copy can stand in
 * @param slots the fields of a record, or of a class without a {@code toString} that would show them
 */
public record Shape(boolean isFrozen, boolean isFixed, boolean isPlain, List<Slot> slots) {
  /** A field; {@code holdsFrozen} if it is a collection of frozen elements. */
  public record Slot(Field field, boolean holdsFrozen) {
    public Object in(Object record) {
      try {
        return field.get(record);
      } catch (IllegalAccessException impossible) {
        throw new IllegalStateException("cannot read " + field, impossible);
      }
    }
  }

  private static final Pattern FROZEN = Pattern.compile(
      "java\\.lang\\.(String|Boolean|Character|Byte|Short|Integer|Long|Float|Double)"
          + "|java\\.(math|time)\\.\\w+|java\\.util\\.UUID");
  private static final Pattern FIXED =
      Pattern.compile("java\\.util\\.(ImmutableCollections\\$|Collections\\$(Empty|Singleton)).*");
  private static final Pattern PLAIN = Pattern.compile(
      "java\\.util\\.((Array|Linked)List|ArrayDeque|(Hash|LinkedHash|Tree)(Map|Set)|\\w+\\$.*)");
  private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
    @Override
    protected Shape computeValue(Class<?> type) {
      return new Shape(
          isFrozen(type, new ArrayList<>()),
          FIXED.matcher(type.getName()).matches(),
          PLAIN.matcher(type.getName()).matches()
              || RecordWalk.Unordered.class.isAssignableFrom(type),
          type.isRecord() || hasNoText(type) ? slotsOf(type) : List.of());
    }
  };

  static Shape of(Object value) {
    return SHAPES.get(value.getClass());
  }

  /** A record like this one with other values; the record itself if its constructor alters them. */
  Object with(Object record, Object[] values) {
    try {
      Constructor<?> constructor = record
          .getClass()
          .getDeclaredConstructor(
              slots.stream().map(slot -> slot.field().getType()).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      Object copy = constructor.newInstance(values);
      Object[] kept = slots.stream().map(slot -> slot.in(copy)).toArray();
      return Objects.deepEquals(kept, values) ? copy : record;
    } catch (ReflectiveOperationException refused) {
      return record;
    }
  }

  public static List<Slot> slotsOf(Class<?> type) {
    List<Slot> slots = new ArrayList<>();
    for (Field field : type.getDeclaredFields()) {
      boolean holdsFrozen = field.getGenericType() instanceof ParameterizedType generic
          && Arrays.stream(generic.getActualTypeArguments())
              .allMatch(element -> isFrozen(element, new ArrayList<>()));
      if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
        slots.add(new Slot(field, holdsFrozen));
      }
    }
    return List.copyOf(slots);
  }

  private static boolean hasNoText(Class<?> type) {
    return !type.isSynthetic()
        && Arrays.stream(type.getMethods())
            .anyMatch(
                one -> one.getName().equals("toString") && one.getDeclaringClass() == Object.class);
  }

  private static boolean isFrozen(Type declared, List<Type> seen) {
    if (!(declared instanceof Class<?> type)) {
      return false;
    } else if (type.isPrimitive() || Enum.class.isAssignableFrom(type) || seen.contains(type)) {
      return true;
    }
    seen.add(type);
    if (type.isRecord()) {
      return Arrays.stream(type.getRecordComponents())
          .allMatch(component -> isFrozen(component.getType(), seen));
    } else if (type.isInterface() && type.isSealed()) {
      return Arrays.stream(type.getPermittedSubclasses()).allMatch(one -> isFrozen(one, seen));
    }
    return FROZEN.matcher(type.getName()).matches();
  }
}
