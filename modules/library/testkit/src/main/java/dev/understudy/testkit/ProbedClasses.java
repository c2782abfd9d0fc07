package dev.understudy.testkit;

import dev.understudy.raft.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A second copy of an application's classes, with {@link Probes}. It walks every hash collection in a
 * given order, and notes what it reads from outside. Libraries are shared, and have no probes.
 *
 * <p>The classes around the machine's supplier are the <i>tests</i>. Their static initializers may
 * start servers or read options, so their static fields are copied from the originals instead. So
 * are the variables of other classes that they use, such as those of a notebook.
 */
final class ProbedClasses extends ClassLoader {
  private static final Pattern HASHED = Pattern.compile("java\\.util\\.((Identity|Weak)?HashMap"
      + "|HashSet|Hashtable|concurrent\\.ConcurrentHashMap(\\$KeySetView)?"
      + "|ImmutableCollections\\$(Set|Map)\\w+)");

  /** What a method has read from outside, with its line. */
  final Map<String, String> reads = new LinkedHashMap<>();

  /** The places that have walked a hash collection, the latest first. */
  final List<String> walks = new ArrayList<>();

  /** The fields of a test that could not be copied, which the machine may not need. */
  final List<String> gaps = new ArrayList<>();

  private final Supplier<?> machines;
  private final Class<?> machine;
  private final Comparator<Object> order;
  private final Counterparts counterparts = new Counterparts(this);
  private final Map<Class<?>, Boolean> isOwn = new LinkedHashMap<>();
  private final Set<String> usedStatics = new TreeSet<>();
  private final List<Class<?>> tests; // a superclass first
  private boolean areTestsInitialized;

  ProbedClasses(Supplier<?> machines, Class<?> machine, Comparator<Object> order) {
    Class<?> source = Counterparts.sourceOf(machines.getClass());
    super(loaderOf(source, machine));
    this.machines = machines;
    this.machine = machine;
    this.order = order;
    tests = Stream.of(source, source.getNestHost())
        .flatMap(type -> Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass))
        .filter(type -> !type.isAssignableFrom(machine) && !type.isInterface() && !type.isEnum())
        .filter(this::isOfApplication)
        .distinct()
        .toList()
        .reversed();
  }

  /** A test may have a loader of its own, as a single source file has. */
  private static ClassLoader loaderOf(Class<?> source, Class<?> machine) {
    boolean seesMachine = Stream.iterate(
            source.getClassLoader(), Objects::nonNull, ClassLoader::getParent)
        .anyMatch(machine.getClassLoader()::equals);
    return (seesMachine ? source : machine).getClassLoader();
  }

  /** The suppliers among these classes of which one is the user's, always in the same order. */
  List<Supplier<?>> suppliers() throws ReflectiveOperationException {
    return counterparts.ofSupplier(machines, machine);
  }

  boolean isTest(Class<?> original) {
    return tests.contains(original);
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    Class<?> original = loaded != null ? loaded : getParent().loadClass(name);
    if (loaded != null || !isOfApplication(original)) {
      return original;
    }
    List<String> names = tests.stream().map(Class::getName).toList();
    byte[] probed = Probes.insert(parse(original), getParent(), names);
    return defineClass(name, probed, 0, probed.length);
  }

  ClassModel parse(Class<?> original) throws ClassNotFoundException {
    try (InputStream file = getParent().getResourceAsStream(fileOf(original))) {
      if (file == null) {
        throw new ClassNotFoundException(original.getName() + " has no class file");
      }
      return ClassFile.of().parse(file.readAllBytes());
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(original.getName(), unreadable);
    }
  }

  boolean isOfApplication(Class<?> type) {
    return isOwn.computeIfAbsent(type, this::isNearMachine);
  }

  /** In the machine's jar, in any folder of classes, or in a package that begins like the machine's. */
  private boolean isNearMachine(Class<?> type) {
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

  /** What a machine takes from a test's static fields may have come from a clock. */
  private void initializeTests() throws ReflectiveOperationException {
    areTestsInitialized = true;
    for (Class<?> test : tests) {
      for (Method method : loadClass(test.getName()).getDeclaredMethods()) {
        if (method.getName().equals(Probes.INITIALIZER)) {
          method.setAccessible(true);
          method.invoke(null);
        }
      }
    }
  }

  private void useStatic(String owner, String member, Class<?> caller)
      throws ReflectiveOperationException {
    if (!areTestsInitialized && !isTest(getParent().loadClass(caller.getName()))) {
      initializeTests();
    }
    if (!usedStatics.add(owner + "." + member)) {
      return;
    }
    for (Class<?> type = getParent().loadClass(owner);
        type != null && isOfApplication(type);
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        boolean isCopied = isTest(type) || !Modifier.isFinal(field.getModifiers());
        if (field.getName().equals(member) && Modifier.isStatic(field.getModifiers()) && isCopied) {
          field.setAccessible(true);
          counterparts.fieldOf(type, member).set(null, counterparts.of(field.get(null)));
        }
      }
    }
  }

  /** Public only because the rewritten classes call it. */
  public static final class Hooks {
    private Hooks() {}

    /** Notes that a method reads a clock or the like. */
    public static void read(String what, Class<?> caller, String method, int line) {
      ((ProbedClasses) caller.getClassLoader())
          .reads.putIfAbsent(method, "calls " + what + " in line " + line);
    }

    /** Comes before each use of a test's static field or method, and of any static field by a test. */
    public static void useStatic(
        String owner, String member, Class<?> caller, String method, int line)
        throws ReflectiveOperationException {
      ((ProbedClasses) caller.getClassLoader()).useStatic(owner, member, caller);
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
