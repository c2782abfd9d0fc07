package dev.understudy.service;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.distributed.internal.ProtocolName;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.storage.internal.JsonSeal;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A learner's node, compiled from its source. The folder of a cluster keeps the classes, so a
 * member that restarts runs the same code as the others, even if the source has been edited.
 */
public final class OwnNode {
  private static final String FILE = "node.json";

  record Compiled(String node, Map<String, byte[]> classes) {}

  private final Compiled compiled;
  private final Class<?> type;

  private OwnNode(Compiled compiled) {
    this.compiled = compiled;
    type = new Loader(compiled.classes()).load(compiled.node());
  }

  /**
   * Compiles a file, and takes the node with the name of the file, or else its only node.
   *
   * @param errors gets the compiler's errors, line by line
   * @throws IllegalArgumentException if it does not compile, or has no such node
   */
  public static OwnNode compile(Path source, Consumer<String> errors) {
    return nodeAmong(SourceFile.compile(List.of(source), errors), source, "");
  }

  /**
   * Compiles these files together, or reads one jar. It takes the class with a {@link #setUp}, and
   * if there is none the node of the first file, as {@link #compile(Path, Consumer)} does. The first
   * file also chooses among several set-ups.
   */
  public static OwnNode ofProtocol(List<Path> files, Consumer<String> errors) {
    Map<String, byte[]> classes =
        files.stream().anyMatch(file -> file.toString().endsWith(".jar"))
            ? JarClasses.in(files)
            : SourceFile.compile(files, errors);
    List<Class<?>> starters =
        loaded(classes).stream().filter(one -> setUpOf(one).isPresent()).toList();
    if (starters.isEmpty()) {
      return nodeAmong(
          classes,
          files.getFirst(),
          ". Or add a static method start(Cluster) that starts the nodes");
    }
    List<Class<?>> meant = meant(starters, files.getFirst());
    if (meant.size() != 1) {
      throw new IllegalArgumentException("several classes have a static method start(Cluster): "
          + starters + ". Name the source file of the one that you mean first");
    }
    return new OwnNode(new Compiled(meant.getFirst().getName(), classes));
  }

  private static List<Class<?>> meant(List<Class<?>> types, Path source) {
    return types.stream()
        .filter(one -> types.size() == 1 || source.endsWith(one.getSimpleName() + ".java"))
        .toList();
  }

  private static OwnNode nodeAmong(Map<String, byte[]> classes, Path source, String advice) {
    List<Class<?>> nodes = loaded(classes).stream()
        .filter(one -> Node.class.isAssignableFrom(one) && !Modifier.isAbstract(one.getModifiers()))
        .toList();
    List<Class<?>> meant = meant(nodes, source);
    if (meant.size() != 1) {
      throw new IllegalArgumentException(source + " must have one class that extends Node, or one"
          + " with the name of the file, but has " + (nodes.isEmpty() ? "none" : nodes) + advice);
    }
    return new OwnNode(new Compiled(meant.get(0).getName(), classes));
  }

  /** Compiles a file as {@link #compile} does, and returns all its classes, nodes or not. */
  public static List<Class<?>> classesOf(Path source, Consumer<String> errors) {
    return loaded(SourceFile.compile(List.of(source), errors));
  }

  private static List<Class<?>> loaded(Map<String, byte[]> classes) {
    return classes.keySet().stream().<Class<?>>map(new Loader(classes)::load).toList();
  }

  /** The files that {@link #compile} reads: this one, and perhaps that of its superclass. */
  public static List<Path> sources(Path source) {
    try {
      return SourceFile.withSuperclass(source).stream()
          .map(file -> Path.of(file.toUri()))
          .toList();
    } catch (IOException | IllegalArgumentException unreadable) {
      return List.of(source); // compiling it says what is wrong
    }
  }

  /** The node that was saved in the folder of this cluster. */
  public static OwnNode in(Path data) {
    try {
      Buffer json = JsonSeal.opened(Files.readAllBytes(data.resolve(FILE))).toBuffer();
      return new OwnNode(new RecordCodec().decode(json, Compiled.class));
    } catch (IOException | IllegalArgumentException | LinkageError unreadable) {
      throw new IllegalArgumentException(
          "the node in " + data.resolve(FILE) + " is missing, is damaged or"
              + " cannot be loaded: start the cluster again with --node FILE.java",
          unreadable);
    }
  }

  /** True if a cluster with this protocol runs a learner's node. */
  public static boolean runs(String protocol) {
    return ProtocolName.parse(protocol).isOwnNode();
  }

  /** The protocol in the cluster file. Another class must not continue with the data of this one. */
  public String protocol() {
    return ProtocolName.ofOwnNode(type.getSimpleName()).text();
  }

  /** True if the folder of this cluster has saved these very classes. */
  public boolean isSavedIn(Path data) {
    Map<String, byte[]> saved = in(data).compiled.classes();
    return saved.keySet().equals(compiled.classes().keySet())
        && saved.keySet().stream()
            .allMatch(name -> Arrays.equals(saved.get(name), compiled.classes().get(name)));
  }

  /** Loads the node's class again, after each class file has been rewritten. */
  public Class<?> rewritten(UnaryOperator<byte[]> rewrite) {
    Map<String, byte[]> classes = new TreeMap<>(compiled.classes());
    classes.replaceAll((name, bytes) -> rewrite.apply(bytes));
    return new Loader(classes).load(compiled.node());
  }

  /** Saves the classes in the folder of a cluster. */
  public void saveIn(Path data) {
    try {
      PrivateFiles.replace(
          PrivateFiles.createFolders(data).resolve(FILE),
          JsonSeal.sealed(new RecordCodec().encode(compiled)).getBytes());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The static method {@code start(Cluster)} of its class, which starts members and helpers. */
  public Optional<Consumer<Cluster>> setUp() {
    return setUpOf(type).map(start -> cluster -> {
      try {
        start.setAccessible(true);
        start.invoke(null, cluster);
      } catch (ReflectiveOperationException | ExceptionInInitializerError failed) {
        throw new IllegalArgumentException(
            type.getSimpleName() + ".start has failed: " + failed.getCause(), failed);
      }
    });
  }

  private static Optional<Method> setUpOf(Class<?> type) {
    return Arrays.stream(type.getDeclaredMethods())
        .filter(
            method -> method.getName().equals("start") && Modifier.isStatic(method.getModifiers()))
        .filter(method -> List.of(method.getParameterTypes()).equals(List.of(Cluster.class)))
        .findFirst();
  }

  /** True if {@link #create} can pass the timeout to the node. */
  public boolean takesTimeout() {
    return Arrays.stream(type.getDeclaredConstructors()).anyMatch(OwnNode::takesTimeout);
  }

  private static boolean takesTimeout(Constructor<?> constructor) {
    return List.of(constructor.getParameterTypes()).equals(List.of(Duration.class));
  }

  /**
   * Creates the node, by a constructor that takes the timeout, or else by one that takes nothing.
   *
   * @throws IllegalArgumentException if it has neither, or if the constructor fails
   */
  public Node create(Duration timeout) {
    return create(type, timeout);
  }

  /** Like {@link #create(Duration)}, for any class of nodes. */
  public static Node create(Class<?> type, Duration timeout) {
    Constructor<?> constructor = Arrays.stream(type.getDeclaredConstructors())
        .filter(one -> one.getParameterCount() == 0 || takesTimeout(one))
        .max(Comparator.comparingInt(Constructor::getParameterCount))
        .orElseThrow(() -> new IllegalArgumentException(type.getSimpleName()
            + " needs a constructor without parameters, or with one Duration for the timeout"));
    try {
      constructor.setAccessible(true);
      return (Node)
          (constructor.getParameterCount() == 0
              ? constructor.newInstance()
              : constructor.newInstance(timeout));
    } catch (InvocationTargetException | ExceptionInInitializerError failed) {
      throw new IllegalArgumentException(
          "cannot create " + type.getSimpleName() + ": " + failed.getCause(), failed);
    } catch (ReflectiveOperationException refused) {
      throw new IllegalArgumentException("cannot create " + type.getSimpleName(), refused);
    }
  }

  /** Prefers the learner's classes, which may be an edited copy of one of ours. */
  private static final class Loader extends ClassLoader {
    private final Map<String, byte[]> classes;

    Loader(Map<String, byte[]> classes) {
      super(OwnNode.class.getClassLoader());
      this.classes = classes;
    }

    synchronized Class<?> load(String name) {
      Class<?> loaded = findLoadedClass(name);
      byte[] bytes = classes.get(name);
      return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      return classes.containsKey(name) ? load(name) : super.loadClass(name, resolve);
    }
  }
}
