package dev.understudy.testkit;

import dev.understudy.raft.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A second copy of an application's classes, with {@link Probes}. It walks every hash collection in a
 * given order, and notes what it reads from outside. Libraries are shared, and have no probes.
 */
final class ProbedClasses extends ClassLoader {
  private static final Pattern HASHED = Pattern.compile("java\\.util\\.((Identity|Weak)?HashMap"
      + "|HashSet|Hashtable|concurrent\\.ConcurrentHashMap(\\$KeySetView)?"
      + "|ImmutableCollections\\$(Set|Map)\\w+)");

  /** What a method has read from outside, with its line. */
  final Map<String, String> reads = new LinkedHashMap<>();

  /** The places that have walked a hash collection, the latest first. */
  final List<String> walks = new ArrayList<>();

  private final Class<?> machine;
  private final Comparator<Object> order;

  ProbedClasses(Class<?> machine, Comparator<Object> order) {
    super(machine.getClassLoader());
    this.machine = machine;
    this.order = order;
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    Class<?> original = loaded != null ? loaded : getParent().loadClass(name);
    if (loaded != null || !isOfApplication(original)) {
      return original;
    }
    try (InputStream file = getParent().getResourceAsStream(fileOf(original))) {
      if (file == null) {
        throw new IOException("it has no class file");
      }
      byte[] probed = Probes.insert(file.readAllBytes());
      return defineClass(name, probed, 0, probed.length);
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }

  /** In the machine's jar, in any folder of classes, or in a package that begins like the machine's. */
  private boolean isOfApplication(Class<?> type) {
    String home = homeOf(type);
    if (type.getName().startsWith("dev.understudy.")) {
      return home.equals(homeOf(machine)) && !home.equals(homeOf(StateMachine.class));
    }
    return home.equals(homeOf(machine))
        || home.startsWith("file:")
        || organizationOf(type).equals(organizationOf(machine));
  }

  private String homeOf(Class<?> type) {
    URL file = getParent().getResource(fileOf(type));
    return file == null ? "" : file.toString().replace(fileOf(type), "");
  }

  private static String fileOf(Class<?> type) {
    return type.getName().replace('.', '/') + ".class";
  }

  private static String organizationOf(Class<?> type) {
    return type.getPackageName().replaceFirst("^(\\w+\\.\\w+)\\..*", "$1");
  }

  /**
   * The counterpart of a new object among these classes. Each argument of its shortest constructor
   * comes from a field of that type, or is a stand-in.
   */
  Object copyOf(Object original) throws ReflectiveOperationException {
    if (original == null
        || original.getClass().isHidden()
        || original.getClass().isArray()) {
      return original;
    }
    Class<?> type = loadClass(original.getClass().getName());
    if (type == original.getClass()) {
      return original;
    }
    if (original instanceof Enum<?> constant) {
      Field field = loadClass(constant.getDeclaringClass().getName()).getField(constant.name());
      field.setAccessible(true);
      return field.get(null);
    }
    Constructor<?> shortest = Arrays.stream(type.getDeclaredConstructors())
        .min(Comparator.<Constructor<?>>comparingInt(Constructor::getParameterCount)
            .thenComparing(Constructor::toString))
        .orElseThrow();
    List<Field> fields = fieldsOf(original.getClass());
    List<Object> arguments = new ArrayList<>();
    for (Class<?> parameter : shortest.getParameterTypes()) {
      Field field = fields.stream()
          .filter(one -> one.getType().getName().equals(parameter.getName()))
          .findFirst()
          .orElse(null);
      arguments.add(fields.remove(field) ? copyOf(field.get(original)) : standIn(parameter, type));
    }
    reads.clear(); // an argument, such as the enclosing test, may read what it likes
    shortest.setAccessible(true);
    return shortest.newInstance(arguments.toArray());
  }

  /**
   * Null or zero, but a new enclosing instance if one can be made: an inner class does not keep the
   * one that only its constructor reads.
   */
  private static Object standIn(Class<?> parameter, Class<?> type)
      throws ReflectiveOperationException {
    if (parameter == type.getEnclosingClass() && !Modifier.isAbstract(parameter.getModifiers())) {
      for (Constructor<?> constructor : parameter.getDeclaredConstructors()) {
        if (constructor.getParameterCount() == 0) {
          constructor.setAccessible(true);
          return constructor.newInstance();
        }
      }
    }
    return Array.get(Array.newInstance(parameter, 1), 0);
  }

  /** Final fields come first: a constructor keeps its arguments there. */
  private static List<Field> fieldsOf(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      Arrays.stream(owner.getDeclaredFields())
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
          .forEach(fields::add);
    }
    fields.sort(Comparator.comparing(field -> !Modifier.isFinal(field.getModifiers())));
    return fields;
  }

  /** Public only because the rewritten classes call it. */
  public static final class Hooks {
    private Hooks() {}

    /** Notes that a method reads a clock or the like. */
    public static void read(String what, Class<?> caller, String method, int line) {
      ((ProbedClasses) caller.getClassLoader())
          .reads.putIfAbsent(method, "calls " + what + " in line " + line);
    }

    /** A sorted view of a hash collection; any other value as it is. */
    public static Object ordered(Object value, Class<?> caller, String method, int line) {
      if (value == null || !HASHED.matcher(value.getClass().getName()).matches()) {
        return value;
      }
      ProbedClasses classes = (ProbedClasses) caller.getClassLoader();
      String place = method + " in line " + line;
      classes.walks.remove(place);
      classes.walks.add(0, place);
      return value instanceof Map<?, ?> map
          ? sorted(map, classes.order)
          : sorted((Collection<?>) value, classes.order);
    }
  }

  private static <K, V> Map<K, V> sorted(Map<K, V> map, Comparator<Object> order) {
    return new AbstractMap<>() {
      @Override
      public Set<Entry<K, V>> entrySet() {
        return sorted(map.entrySet(), order);
      }

      @Override
      public V put(K key, V value) {
        return map.put(key, value);
      }
    };
  }

  private static <T> Set<T> sorted(Collection<T> set, Comparator<Object> order) {
    return new AbstractSet<>() {
      @Override
      public int size() {
        return set.size();
      }

      @Override
      public boolean add(T element) {
        return set.add(element);
      }

      @Override
      public Iterator<T> iterator() {
        Iterator<T> sorted = set.stream().sorted(order).toList().iterator();
        return new Iterator<>() {
          private T last;

          @Override
          public boolean hasNext() {
            return sorted.hasNext();
          }

          @Override
          public T next() {
            last = sorted.next();
            return last;
          }

          @Override
          public void remove() {
            set.remove(last);
          }
        };
      }
    };
  }
}
