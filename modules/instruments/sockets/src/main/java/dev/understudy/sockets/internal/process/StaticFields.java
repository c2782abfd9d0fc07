package dev.understudy.sockets.internal.process;

import dev.understudy.sockets.internal.agent.Agent;
import io.vertx.core.MultiMap;
import io.vertx.core.shareddata.ClusterSerializable;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The static fields that the user's code has used in one life of a process, as it first saw them. */
final class StaticFields {
  private static final int MAX_OBJECTS = 10_000; // that are compared, for each field

  /** Their text shows all their content. The last one covers JSON and buffers. */
  private static final List<Class<?>> PRINTABLE = List.of(
      Number.class,
      CharSequence.class,
      Boolean.class,
      Character.class,
      AtomicBoolean.class,
      AtomicIntegerArray.class,
      AtomicLongArray.class,
      BitSet.class,
      Semaphore.class,
      MultiMap.class,
      ClusterSerializable.class);

  /** The caches of Caffeine and Guava, and Guava's multimaps. */
  private static final String WITH_MAP_VIEW =
      ".*\\.(caffeine|common)\\.(cache\\..*Cache|collect\\..*Multimap)";

  private record Seen(MethodHandle getter, int hash) {}

  private final Map<String, Seen> fields = new TreeMap<>();

  /** Precedes each read and write. What an initializer does, a real restart would do again. */
  void onUse(String field, MethodHandle getter) {
    if (!fields.containsKey(field) && Initializers.running().isEmpty()) {
      fields.put(field, new Seen(getter, hash(getter)));
    }
  }

  /** The fields that have changed. The next life begins without any. */
  List<String> takeChanged() {
    Map<String, Seen> used = new TreeMap<>(fields);
    used.values().removeIf(seen -> seen.hash() == hash(seen.getter()));
    fields.clear();
    return List.copyOf(used.keySet());
  }

  private static int hash(MethodHandle getter) {
    Object value;
    try {
      value = getter.invoke();
    } catch (Error failedInitializer) {
      throw failedInitializer;
    } catch (Throwable impossible) {
      throw new IllegalStateException("a field can be read", impossible);
    }
    return value == null ? 0 : SimulatedJvm.outsideTheWorld(() -> hashOfContent(value));
  }

  private static int hashOfContent(Object root) {
    Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());
    Queue<Object> open = new ArrayDeque<>(List.of(root));
    int hash = 1;
    while (!open.isEmpty() && visited.size() < MAX_OBJECTS) {
      Object value = open.remove();
      if (PRINTABLE.stream().anyMatch(type -> type.isInstance(value))) {
        hash = 31 * hash + value.toString().hashCode();
      } else if (value.getClass().isArray() && !(value instanceof Object[])) {
        hash = 31 * hash + Arrays.deepHashCode(new Object[] {value});
      } else if (visited.add(value)) {
        try {
          List<?> parts =
              partsOf(value).filter(Objects::nonNull).limit(MAX_OBJECTS).toList();
          hash = 31 * hash + (parts.isEmpty() ? System.identityHashCode(value) : parts.size());
          open.addAll(parts);
        } catch (ReflectiveOperationException | RuntimeException | LinkageError closed) {
          hash = 31 * hash + System.identityHashCode(value);
        }
      }
    }
    return hash;
  }

  /** It does not look into the objects of libraries, whose caches and loggers change all the time. */
  private static Stream<?> partsOf(Object value) throws ReflectiveOperationException {
    if (value instanceof Collection<?> all) {
      return Stream.concat(Stream.of(all.size()), all.stream());
    } else if (value instanceof Map<?, ?> map) {
      return Stream.concat(partsOf(map.keySet()), map.values().stream());
    } else if (value instanceof Object[] array) {
      return Arrays.stream(array);
    } else if (value instanceof AtomicReference<?> reference) {
      return Stream.of(reference.get());
    } else if (value instanceof Optional<?> optional) {
      return optional.stream();
    } else if (value.getClass().getName().matches(WITH_MAP_VIEW)) {
      var asMap = value.getClass().getMethod("asMap");
      asMap.setAccessible(true);
      return partsOf(asMap.invoke(value));
    }
    Stream.Builder<Object> parts = Stream.builder();
    for (Class<?> type = value.getClass(); Agent.isOfUser(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          parts.add(field.get(value));
        }
      }
    }
    return parts.build();
  }
}
