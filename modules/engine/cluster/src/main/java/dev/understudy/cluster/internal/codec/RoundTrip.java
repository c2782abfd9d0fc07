package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.internal.codec.Shape.Slot;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Knows which records read back as they were written, so that only the others have to be decoded and
 * compared. The library's own records do. An application's constructor has to run.
 */
public final class RoundTrip {
  private static final Pattern OWN = Pattern.compile("dev\\.understudy\\.(?!.*Test\\b).*");
  private static final List<Class<?>> SCALARS =
      List.of(String.class, Long.class, Integer.class, Boolean.class, Double.class, Duration.class);

  private static final ClassValue<Boolean> IS_EXACT = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return isExact(type, new ArrayList<>());
    }
  };

  /** Records whose constructor gets what they hold: no collection, and no annotation. */
  private static final ClassValue<Boolean> IS_FLAT = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return type.isRecord()
          && !BinaryForm.hasAnnotations(type)
          && Arrays.stream(type.getRecordComponents())
              .allMatch(part -> part.getType().isRecord()
                  || part.getType().isSealed()
                  || isExact(part.getType()));
    }
  };

  private RoundTrip() {}

  /** True if every value of this class reads back unchanged, and equal values are written alike. */
  public static boolean isExact(Class<?> type) {
    return IS_EXACT.get(type);
  }

  /** True if this value reads back unchanged. False if only decoding can tell. */
  @SuppressWarnings("ReferenceEquality") // a constructor that keeps its argument changes nothing
  static boolean isCertain(Object value, int depth) {
    if (value == null || isExact(value.getClass())) {
      return true;
    } else if (!IS_FLAT.get(value.getClass()) || depth > RecordWalk.MAX_DEPTH) {
      return false;
    }
    Shape shape = Shape.of(value);
    Object[] values = new Object[shape.slots().size()];
    try {
      for (int i = 0; i < values.length; i++) {
        values[i] = shape.accessors().get(i).invoke(value);
      }
      Object again = shape.constructor().newInstance(values);
      for (int i = 0; i < values.length; i++) {
        Slot slot = shape.slots().get(i);
        boolean isKept = slot.field().getType().isPrimitive()
            ? values[i].equals(slot.in(value)) && values[i].equals(slot.in(again))
            : values[i] == slot.in(value)
                && values[i] == slot.in(again)
                && isCertain(values[i], depth + 1);
        if (!isKept) {
          return false;
        }
      }
      return true;
    } catch (ReflectiveOperationException refused) {
      return false;
    }
  }

  private static boolean isExact(Type declared, List<Type> seen) {
    if (declared instanceof ParameterizedType generic) {
      Class<?> raw = (Class<?>) generic.getRawType();
      boolean isContainer = raw == List.class
          || (raw.isInterface()
              && (Set.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw)));
      return (isContainer || isExact(raw, seen))
          && Arrays.stream(generic.getActualTypeArguments()).allMatch(one -> isExact(one, seen));
    } else if (seen.contains(declared)) {
      return true;
    }
    seen.add(declared);
    if (declared instanceof TypeVariable<?> variable) {
      return isExact(variable.getBounds()[0], seen);
    }
    if (!(declared instanceof Class<?> type)) {
      return false;
    } else if (type.isEnum()) {
      return isOwn(type) || !BinaryForm.hasAnnotations(type);
    } else if (type.isRecord()) {
      return isOwn(type)
          && Arrays.stream(type.getRecordComponents())
              .allMatch(part -> isExact(part.getGenericType(), seen));
    } else if (type.isSealed()) {
      return isOwn(type)
          && Arrays.stream(type.getPermittedSubclasses()).allMatch(one -> isExact(one, seen));
    }
    return type.isPrimitive() || SCALARS.contains(type);
  }

  /** The records of a test stand for those of an application. */
  private static boolean isOwn(Class<?> type) {
    return OWN.matcher(type.getName()).matches();
  }
}
