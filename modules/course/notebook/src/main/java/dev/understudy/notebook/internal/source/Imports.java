package dev.understudy.notebook.internal.source;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Finds the imports that provide a simple name. JShell's own index lacks nested classes, and is
 * built in the background, so its answer depends on the moment.
 */
public final class Imports {
  private static final String COURSE = "dev.understudy.";
  private static final Pattern INTERNAL = Pattern.compile(
      "\\.(internal|impl|shaded|math3)\\.|^(sun|zmq|net\\.jqwik\\.engine|dev\\.understudy\\.lab)\\.");

  /** The classes whose members are often used without the name of the class. */
  private static final List<String> IMPORTED_STATICALLY = List.of(
      "java.util.concurrent.TimeUnit",
      "org.junit.jupiter.api.Assertions",
      "java.util.stream.Collectors");

  private List<String> classNames; // of the class path; read at the first unknown name

  /** The import statements for a name: first the course's, then the JDK's, then all others. */
  public List<String> of(String name) {
    Stream<String> types = Stream.concat(inJdk(name), onClassPath(name))
        .filter(INTERNAL.asPredicate().negate())
        .flatMap(type -> publicClass(type).stream())
        .sorted(Comparator.<Class<?>, Boolean>comparing(type -> !type.getName().startsWith(COURSE))
            .thenComparing(type -> !type.getModule().isNamed())
            .thenComparing(Class::isMemberClass)
            .thenComparing(Class::getName))
        .map(type -> "import " + type.getCanonicalName() + ";");
    Stream<String> members = IMPORTED_STATICALLY.stream()
        .filter(owner -> hasStatic(owner, name))
        .map(owner -> "import static " + owner + "." + name + ";");
    return Stream.concat(types, members).distinct().toList();
  }

  /** True if an import of this, such as {@code java.util.*}, provides the name. */
  public static boolean provides(String imported, String name) {
    if (!imported.endsWith(".*")) {
      return imported.endsWith("." + name);
    }
    String owner = imported.substring(0, imported.length() - 2);
    return publicClass(owner + "." + name).isPresent() || hasStatic(owner, name);
  }

  private static boolean hasStatic(String owner, String name) {
    return publicClass(owner).stream()
        .flatMap(type ->
            Stream.<Member>concat(Stream.of(type.getMethods()), Stream.of(type.getFields())))
        .anyMatch(one -> Modifier.isStatic(one.getModifiers()) && one.getName().equals(name));
  }

  private static Stream<String> inJdk(String name) {
    return ModuleLayer.boot().modules().stream()
        .flatMap(module -> module.getPackages().stream().filter(module::isExported))
        .map(owner -> owner + "." + name);
  }

  private Stream<String> onClassPath(String name) {
    if (classNames == null) {
      classNames = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
          .flatMap(entry -> files(Path.of(entry)).stream())
          .filter(file -> file.endsWith(".class"))
          .map(
              file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.').replace('\\', '.'))
          .toList();
    }
    return classNames.stream()
        .filter(type ->
            type.endsWith("." + name) || (type.startsWith(COURSE) && type.endsWith("$" + name)));
  }

  private static List<String> files(Path entry) {
    try {
      if (Files.isDirectory(entry)) {
        try (Stream<Path> files = Files.walk(entry)) {
          return files.map(file -> entry.relativize(file).toString()).toList();
        }
      }
      try (ZipFile jar = new ZipFile(entry.toFile())) {
        return jar.stream().map(ZipEntry::getName).toList();
      }
    } catch (IOException unreadable) {
      return List.of(); // the JVM skips such an entry too
    }
  }

  /** Loads a class without initializing it. A dot or a dollar sign precedes a nested class. */
  private static Optional<Class<?>> publicClass(String name) {
    String binaryName = name.replaceAll("(\\b[A-Z]\\w*)\\.", "$1\\$");
    try {
      Class<?> type = Class.forName(binaryName, false, Imports.class.getClassLoader());
      return isPublic(type) ? Optional.of(type) : Optional.empty();
    } catch (ClassNotFoundException | LinkageError unusable) {
      return Optional.empty();
    }
  }

  private static boolean isPublic(Class<?> type) {
    return type == null
        || (Modifier.isPublic(type.getModifiers()) && isPublic(type.getEnclosingClass()));
  }
}
