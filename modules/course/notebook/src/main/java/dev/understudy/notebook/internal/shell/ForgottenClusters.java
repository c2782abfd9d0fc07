package dev.understudy.notebook.internal.shell;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the local clusters that still run although the notebook cannot close them any more. It
 * closes none.
 *
 * <p>A variable holds a cluster directly, or through arrays, the JDK's containers, records, objects
 * of the notebook's classes, and objects that can be closed themselves. A client or a picture does
 * not count, because it has no method to close its cluster.
 */
public final class ForgottenClusters {
  /** Found by name, because this module does not depend on that of the cluster. */
  private static final String REGISTRY = "dev.understudy.cluster.OpenClusters";

  private static final int MAX_ELEMENTS = 1_000; // of one container
  private static final int MAX_OBJECTS = 100_000;

  /** The clusters that were reported, and those that were open before the notebook began. */
  private final List<Object> known = open();

  /**
   * The notice about the clusters that were forgotten since the last call, if there are any.
   *
   * @param variables the values of the notebook's variables
   */
  public Optional<String> notice(Supplier<List<Object>> variables) {
    List<Object> forgotten = open();
    known.retainAll(forgotten);
    forgotten.removeAll(known);
    if (!forgotten.isEmpty()) {
      removeHeld(forgotten, variables.get());
    }
    known.addAll(forgotten);
    return forgotten.isEmpty() ? Optional.empty() : Optional.of(words(forgotten.size()));
  }

  private static String words(int count) {
    return (count == 1
            ? "A local cluster is still running, but no variable names it."
            : count + " local clusters are still running, but no variable names them.")
        + "\nThis happens when a cell runs a second time, or does not close what it starts."
        + "\nTo close all local clusters, also those that you still use, run:\n  " + REGISTRY
        + ".closeAll();";
  }

  private static List<Object> open() {
    try {
      return new ArrayList<>((List<?>) Class.forName(REGISTRY).getMethod("all").invoke(null));
    } catch (ReflectiveOperationException withoutClusters) {
      return new ArrayList<>();
    }
  }

  /** Searches breadth first, so that the limits cut off only what is far from any variable. */
  private static void removeHeld(List<Object> clusters, List<Object> variables) {
    Class<?> clusterType = clusters.get(0).getClass();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Queue<Object> waiting = new ArrayDeque<>(variables);
    while (!clusters.isEmpty() && !waiting.isEmpty()) {
      Object next = waiting.remove();
      if (clusterType.isInstance(next)) {
        clusters.remove(next);
      } else if (seen.size() < MAX_OBJECTS) {
        try {
          parts(next)
              .limit(MAX_ELEMENTS)
              .filter(Objects::nonNull)
              .filter(part -> !(part instanceof Number || part instanceof String) && seen.add(part))
              .forEach(waiting::add);
        } catch (RuntimeException | LinkageError unreadable) {
          // Another thread may be changing a collection. What was read so far counts.
        }
      }
    }
  }

  private static Stream<?> parts(Object value) {
    Class<?> type = value.getClass();
    if (value instanceof Object[] array) {
      return Arrays.stream(array);
    } else if (type.getModule().isNamed()) {
      return contents(value);
    }
    boolean isOwner = value instanceof Record || value instanceof AutoCloseable;
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .filter(declaring -> isOwner || declaring.getClassLoader() instanceof CellLoader)
        .flatMap(declaring -> Stream.of(declaring.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
        .map(field -> valueOf(field, value));
  }

  /** The fields of the JDK's classes cannot be read. */
  private static Stream<?> contents(Object container) {
    return switch (container) {
      case Collection<?> collection -> collection.stream();
      case Map<?, ?> map -> Stream.of(map.keySet(), map.values());
      case Map.Entry<?, ?> entry -> Stream.of(entry.getKey(), entry.getValue());
      case AtomicReference<?> reference -> Stream.ofNullable(reference.get());
      case Optional<?> optional -> optional.stream();
      case null, default -> Stream.empty();
    };
  }

  /** The value of a field that was made accessible. */
  static Object valueOf(Field field, Object owner) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
