package dev.understudy.notebook.internal.shell;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import jdk.jshell.execution.LoaderDelegate;
import jdk.jshell.spi.ExecutionControl.ClassBytecodes;
import jdk.jshell.spi.ExecutionControl.ClassInstallException;

/**
 * Loads the classes of all cells. Everything else comes from the parent, the {@link JarLoader}.
 *
 * <p>JShell keeps each variable in a separate class, and creates a new one if a type of the
 * variable is declared again. The new class gets the value of the old one.
 */
public final class CellLoader extends ClassLoader implements LoaderDelegate {
  /** {@code REPL.$JShell$11}, then {@code REPL.$JShell$11B}, {@code REPL.$JShell$11C}, … */
  private static final Pattern VERSIONED = Pattern.compile("(REPL\\.\\$JShell\\$\\d+)[A-Z]*");

  private final Map<String, byte[]> classFiles = new ConcurrentHashMap<>(); // by fileOf
  private final Map<String, Class<?>> newest = new HashMap<>(); // by the name of the first version
  private final List<String> lostValues = new ArrayList<>();

  public CellLoader(ClassLoader parent) {
    super("cells", parent);
    setDefaultAssertionStatus(true);
  }

  @Override
  public void load(ClassBytecodes[] classes) throws ClassInstallException {
    for (ClassBytecodes one : classes) {
      classFiles.put(fileOf(one.name()), CellWeaver.weave(one.bytecodes()));
    }
    List<Boolean> loaded = new ArrayList<>();
    try {
      for (ClassBytecodes one : classes) {
        Class<?> type = loadClass(one.name());
        type.getDeclaredMethods(); // links it now: errors belong to this cell
        loaded.add(true);
        keepValues(type);
      }
    } catch (ReflectiveOperationException | LinkageError failure) {
      boolean[] installed = new boolean[classes.length];
      for (int i = 0; i < loaded.size(); i++) {
        installed[i] = true;
      }
      throw new ClassInstallException("load: " + failure.getMessage(), installed);
    }
  }

  private void keepValues(Class<?> type) throws IllegalAccessException {
    Matcher version = VERSIONED.matcher(type.getName());
    Class<?> before = version.matches() ? newest.put(version.group(1), type) : null;
    if (before == null) {
      return;
    }
    for (Field field : type.getDeclaredFields()) {
      Field old = variable(before, field.getName());
      if (old == null || !isVariable(field)) {
        continue;
      }
      old.setAccessible(true); // the classes of variables are not public
      field.setAccessible(true);
      Object value = old.get(null);
      if (field.getType().equals(old.getType()) || field.getType().isInstance(value)) {
        field.set(null, value);
      } else if (value != null) {
        lostValues.add(field.getName());
      }
    }
  }

  private static Field variable(Class<?> type, String name) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> field.getName().equals(name) && isVariable(field))
        .findFirst()
        .orElse(null);
  }

  private static boolean isVariable(Field field) {
    int modifiers = field.getModifiers();
    return Modifier.isStatic(modifiers)
        && Modifier.isPublic(modifiers)
        && !Modifier.isFinal(modifiers);
  }

  /** The values of these variables, without null. */
  public List<Object> valuesOf(List<String> variables) {
    return newest.values().stream()
        .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
        .filter(field -> isVariable(field) && variables.contains(field.getName()))
        .filter(Field::trySetAccessible)
        .map(field -> ForgottenClusters.valueOf(field, null))
        .filter(Objects::nonNull)
        .toList();
  }

  /** The variables that have lost their values since the last call. */
  List<String> takeLostValues() {
    List<String> taken = List.copyOf(lostValues);
    lostValues.clear();
    return taken;
  }

  @Override
  public Class<?> findClass(String name) throws ClassNotFoundException {
    Class<?> loaded =
        findLoadedClass(name); // JShell also asks for classes that it has loaded already
    if (loaded != null) {
      return loaded;
    }
    byte[] bytes = classFiles.get(fileOf(name));
    if (bytes == null) {
      throw new ClassNotFoundException(
          name + " is neither on the class path nor declared in a cell");
    }
    return defineClass(name, bytes, 0, bytes.length);
  }

  /** Also the class file of a cell's class, which a chaos test of a state machine reads. */
  @Override
  public InputStream getResourceAsStream(String name) {
    byte[] bytes = classFiles.get(name);
    return bytes == null ? super.getResourceAsStream(name) : new ByteArrayInputStream(bytes);
  }

  private static String fileOf(String className) {
    return className.replace('.', '/') + ".class";
  }

  @Override
  public void classesRedefined(ClassBytecodes[] classes) {
    // never happens: CellControl refuses redefinition, and JShell then loads a class of a new name
  }

  @Override
  public void addToClasspath(String path) {
    // the parent has the class path from the start, and each jar before JShell hears of it
  }
}
