package dev.understudy.sockets.internal.agent;

import dev.understudy.sim.SocketLayer;
import dev.understudy.sockets.internal.traffic.Warnings;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import net.bytebuddy.agent.ByteBuddyAgent;

/**
 * Applies the {@link Redirection} to the classes of this JVM, loaded and future ones. It leaves the
 * JDK alone, and the tools that run a test: they need the real clock even in a task of a world.
 */
public final class Agent implements ClassFileTransformer {
  private static final List<String> TOOLS = List.of(
      "dev/understudy/",
      "org/objectweb/",
      "net/bytebuddy/",
      "org/junit/",
      "org/mockito/",
      "org/jacoco/",
      "org/apache/maven/",
      "org/gradle/",
      "com/intellij/",
      "org/slf4j/",
      "ch/qos/logback/",
      "org/apache/logging/",
      "zmq/",
      "org/zeromq/",
      "io/github/spencerpark/",
      "org/dflib/jjava/",
      "jdk/",
      "com/sun/");

  private static final Set<String> UNCHANGED = new ConcurrentSkipListSet<>(); // their warnings

  /** The first two names of each package that has classes outside a jar, such as "com/acme". */
  private static final Set<String> USERS_PACKAGES = new ConcurrentSkipListSet<>();

  private static final AtomicLong LOADED = new AtomicLong();

  /** A JVM has one agent, which attaches when this class is first used. */
  private static final class Once {
    static final String FAILURE = tryToAttach(); // null if it has attached
  }

  private Agent() {}

  /**
   * Attaches the agent, unless that has been done.
   *
   * @throws UnsupportedOperationException if the JVM does not allow it
   */
  public static void attach() {
    if (Once.FAILURE != null) {
      throw new UnsupportedOperationException(
          "a simulated world has no sockets in this JVM, because the agent that makes their runs"
              + " repeatable cannot attach (" + Once.FAILURE + "). Add this option to the JVM (in"
              + " Maven, to the argLine of Surefire):\n  -javaagent:" + agentJar());
    }
  }

  /** The number of classes that the JVM has loaded since the agent attached. */
  public static long classesLoaded() {
    return LOADED.get();
  }

  private static String tryToAttach() {
    Instrumentation jvm;
    try {
      jvm = ByteBuddyAgent.install();
    } catch (IllegalStateException refused) {
      return String.valueOf(refused.getMessage());
    }
    Stream.of(jvm.getAllLoadedClasses()).forEach(Agent::isOfUser); // learns the user's packages
    jvm.addTransformer(new Agent(), true);
    retransform(
        jvm,
        Stream.<Class<?>>of(jvm.getAllLoadedClasses())
            .filter(type -> jvm.isModifiableClass(type) && (mayChange(type) || isOfUser(type)))
            .toArray(Class<?>[]::new));
    return null;
  }

  /** Reading a class file is much cheaper than letting the JVM redefine the class. */
  private static boolean mayChange(Class<?> type) {
    String name = type.getName().replace('.', '/');
    if (!covers(type.getClassLoader(), name)) {
      return false;
    }
    try (InputStream file = type.getResourceAsStream("/" + name + ".class")) {
      ClassModel model = file == null ? null : ClassFile.of().parse(file.readAllBytes());
      boolean applies = model == null || Redirection.appliesTo(model);
      if (applies && model != null && Redirection.storesClock(model)) {
        Warnings.logOnce(
            type + " was loaded before the first world. If its initializer has run, its method"
                + " reference to a clock stands still in worlds: call"
                + " World.fromSeed(1).withSockets().close() before the class is used");
      }
      return applies;
    } catch (IOException | IllegalArgumentException unreadable) {
      return true;
    }
  }

  /** All at once is much faster, but one class that fails would leave all unchanged. */
  private static void retransform(Instrumentation jvm, Class<?>... types) {
    try {
      jvm.retransformClasses(types);
    } catch (UnmodifiableClassException | LinkageError | InternalError unlinkable) {
      if (types.length == 1) {
        giveUp(types[0].getName(), unlinkable);
      } else {
        Stream.of(types).forEach(type -> retransform(jvm, type));
      }
    }
  }

  /** It uses no logger, whose classes the JVM would load past the agent in the middle of its work. */
  private static void giveUp(String type, Object cause) {
    String warning = "the agent cannot rewrite " + type.replace('/', '.') + " (" + cause + "), so"
        + " it keeps the real clock, random numbers and threads in a simulated world";
    if (UNCHANGED.add(warning)) {
      System.err.println("WARNING: " + warning);
    }
  }

  /** A warning for each class that the agent had to leave as it is. */
  public static List<String> unchangedClasses() {
    return List.copyOf(UNCHANGED);
  }

  public static boolean isOfUser(Class<?> type) {
    String name = type.getName().replace('.', '/');
    return covers(type.getClassLoader(), name) && isOfUser(name, type.getProtectionDomain());
  }

  /** The user's classes are those outside jars, and those whose packages begin like theirs. */
  private static boolean isOfUser(String name, ProtectionDomain domain) {
    String start = name.replaceFirst("^([^/]*/(?:[^/]*/)?)?.*", "$1");
    Object source = domain == null ? null : domain.getCodeSource();
    if (source instanceof CodeSource code && String.valueOf(code.getLocation()).contains(".jar")) {
      return USERS_PACKAGES.contains(start) && !start.equals("io/vertx/");
    } else if (source instanceof CodeSource code && code.getLocation() != null) {
      USERS_PACKAGES.add(start);
    }
    return true;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  public byte[] transform(
      ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
    LOADED.incrementAndGet();
    try {
      if (name != null && covers(loader, name)) {
        ClassModel model = ClassFile.of().parse(bytes);
        boolean isOfUser = isOfUser(name, domain);
        return isOfUser || Redirection.appliesTo(model) ? Redirection.apply(model, isOfUser) : null;
      } else if (name != null
          && loader != null
          && loader != ClassLoader.getPlatformClassLoader()
          && !isTool(name)
          && SocketLayer.running() != null
          && Redirection.appliesTo(ClassFile.of().parse(bytes))) {
        giveUp(name, "its class loader does not descend from that of Understudy");
      }
    } catch (RuntimeException | LinkageError failed) { // the JVM would swallow it
      giveUp(name, failed);
    }
    return null;
  }

  /** A class can call {@code Ambient} only if its loader descends from ours. */
  @SuppressWarnings("ReferenceEquality") // the same object is meant
  private static boolean covers(ClassLoader loader, String name) {
    ClassLoader ancestor = loader;
    while (ancestor != null && ancestor != Agent.class.getClassLoader()) {
      ancestor = ancestor.getParent();
    }
    return ancestor != null && !isTool(name);
  }

  private static boolean isTool(String name) {
    return TOOLS.stream().anyMatch(name::startsWith);
  }

  private static String agentJar() {
    try {
      return Path.of(ByteBuddyAgent.class
              .getProtectionDomain()
              .getCodeSource()
              .getLocation()
              .toURI())
          .toString();
    } catch (URISyntaxException malformed) {
      return "<the path of byte-buddy-agent.jar>";
    }
  }
}
