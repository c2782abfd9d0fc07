package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.protocol.ImmutableRecord;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a class says about whether its values can change.
 *
 * @param isFrozen none of its values can change, however deep one looks
 * @param isFixed it is a collection that cannot change, though its elements may
 * @param isOpaque it is no data, such as a lambda, an exception or a future, so it is never copied
 * @param slots the fields that can be read, in the order of a record's components
 * @param accessors of a record; otherwise empty
 * @param constructor the canonical one of a record; otherwise null
 */
record Shape(
    boolean isFrozen,
    boolean isFixed,
    boolean isOpaque,
    List<Slot> slots,
    List<Method> accessors,
    Constructor<?> constructor) {
  /** A field; {@code holdsFrozen} if it is a collection of frozen elements. */
  record Slot(Field field, boolean holdsFrozen) {
    String name() {
      return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    Object in(Object record) {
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
  private static final Pattern OPAQUE = Pattern.compile("(javax?|jdk|sun|io\\.vertx)\\..*");
  private static final Pattern DATA = Pattern.compile("java\\.lang\\.StringBu(ilder|ffer)"
      + "|java\\.util\\.(Date|concurrent\\.atomic\\.Atomic(Boolean|Integer|Long))");
  private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
    @Override
    protected Shape computeValue(Class<?> type) {
      return new Shape(
          isFrozen(type, new ArrayList<>()),
          FIXED.matcher(type.getName()).matches(),
          isOpaque(type),
          slotsOf(type),
          accessorsOf(type),
          constructorOf(type));
    }
  };

  static Shape of(Object value) {
    return SHAPES.get(value.getClass());
  }

  private static boolean isOpaque(Class<?> type) {
    return type.isSynthetic()
        || Throwable.class.isAssignableFrom(type)
        || (OPAQUE.matcher(type.getName()).matches()
            && !DATA.matcher(type.getName()).matches());
  }

  private static List<Slot> slotsOf(Class<?> type) {
    if (type == null || OPAQUE.matcher(type.getName()).matches()) {
      return List.of();
    }
    List<Slot> slots = new ArrayList<>(slotsOf(type.getSuperclass()));
    for (Field field : type.getDeclaredFields()) {
      boolean holdsFrozen = field.getGenericType() instanceof ParameterizedType generic
          && Arrays.stream(generic.getActualTypeArguments())
              .allMatch(element -> isFrozen(element, new ArrayList<>()));
      boolean isContent = (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
      if (isContent && !field.isSynthetic() && field.trySetAccessible()) {
        slots.add(new Slot(field, holdsFrozen));
      }
    }
    return List.copyOf(slots);
  }

  private static List<Method> accessorsOf(Class<?> type) {
    return Stream.ofNullable(type.getRecordComponents())
        .flatMap(Stream::of)
        .map(RecordComponent::getAccessor)
        .filter(Method::trySetAccessible)
        .toList();
  }

  private static Constructor<?> constructorOf(Class<?> type) {
    if (!type.isRecord()) {
      return null;
    }
    try {
      Constructor<?> canonical = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
          .map(RecordComponent::getType)
          .toArray(Class<?>[]::new));
      canonical.trySetAccessible();
      return canonical;
    } catch (NoSuchMethodException impossible) {
      throw new IllegalStateException(type + " has no canonical constructor", impossible);
    }
  }

  private static boolean isFrozen(Type declared, List<Type> seen) {
    if (!(declared instanceof Class<?> type)) {
      return false;
    } else if (type.isPrimitive()
        || Enum.class.isAssignableFrom(type)
        || ImmutableRecord.class.isAssignableFrom(type)
        || seen.contains(type)) {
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
