package dev.understudy.cluster.internal.diagnostics;

import dev.understudy.cluster.Cluster;
import dev.understudy.storage.CorruptJournalException;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.SyncFailedException;
import dev.understudy.storage.internal.DiskIoException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An exception that nothing has handled, and how it is told to the user.
 *
 * @param node on whose behalf the code ran; empty for a timer or a future of the cluster itself
 */
public record Failure(String node, Kind kind, Throwable thrown) {
  /** What it does to the node. */
  public enum Kind {
    /** It ended a turn of the node. */
    STOPS("stops after an exception"),

    /** The node does not start. */
    DOES_NOT_START("does not start after an exception"),

    /** The machine has failed, and not the node's code. */
    DISK_FAILS("stops after an error of its disk"),

    /** It failed the future of a reply, or offloaded work, and need not be a bug. */
    KEEPS_RUNNING("keeps running after an exception"),

    /** It was thrown by the callback of a caller that did not expect the node's end. */
    AFTER_END("has ended, and the callback that heard of it has thrown an exception"),

    /** It was thrown by a callback or outside a turn, and stops no node. */
    IN_CALLBACK("has had an exception in a callback");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  private static final int MAX_CAUSES = 20; // a chain of causes may be a circle

  /** What lies below these has only completed a future, and has not written its callback. */
  private static final String FUTURES = "io.vertx.core.impl.future.";

  private static final List<String> LIBRARIES = List.of(
      "java.",
      "jdk.",
      "sun.",
      "kotlin.",
      "io.vertx.",
      "io.netty.",
      "com.fasterxml.",
      "org.junit.",
      "org.assertj.",
      "org.opentest4j.");

  private static final List<String> ENGINE = List.of(
      "dev.understudy.cluster.",
      "dev.understudy.forms.",
      "dev.understudy.sim.",
      "dev.understudy.storage.");

  /** An I/O error that has stopped a node. It blames the disk only if it comes from there. */
  public static Failure ofInputOutput(String node, Throwable thrown) {
    boolean isOfDisk = causes(thrown).anyMatch(Failure::isFaultOfDisk);
    return new Failure(node, isOfDisk ? Kind.DISK_FAILS : Kind.STOPS, thrown);
  }

  /** The exception and its causes, the outermost first. */
  public static Stream<Throwable> causes(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }

  /** True for an I/O error of a disk, and false for any other {@code UncheckedIOException}. */
  public static boolean isFaultOfDisk(Throwable thrown) {
    return thrown instanceof DiskFullException
        || thrown instanceof SyncFailedException
        || thrown instanceof CorruptJournalException
        || thrown instanceof DiskIoException;
  }

  /** Logs the node, the line and the stack trace. */
  public void log() {
    System.getLogger(Cluster.class.getName()).log(Level.ERROR, headline(), thrown);
  }

  /** Logs the node and the line, for an exception whose stack trace somebody else prints. */
  public void logBriefly() {
    System.getLogger(Cluster.class.getName()).log(Level.ERROR, headline());
  }

  /** The node, the line, and the exception with its class, in one line. */
  String summary() {
    return whatHappens() + line().map(Failure::lineOrMethod).orElse("") + ": "
        + thrown.toString().lines().findFirst().orElse("");
  }

  /** Equal for exceptions of one class from one line, on whichever node. */
  String place() {
    return kind + " " + thrown.getClass().getName() + " " + line();
  }

  private String headline() {
    return whatHappens() + line().map(Failure::fileAndLine).orElse("") + ": " + reason();
  }

  private String whatHappens() {
    return (node.isEmpty() ? "the cluster" : "'" + node + "'") + " " + kind.words;
  }

  private static String fileAndLine(StackTraceElement at) {
    return " at " + at.getFileName() + ":" + at.getLineNumber();
  }

  /** The lines of a notebook are those of a file that JShell has made, which nobody sees. */
  private static String lineOrMethod(StackTraceElement at) {
    String method = at.getClassName() + "." + at.getMethodName();
    String inNotebook = method.replaceFirst("^REPL\\.\\$JShell\\$\\w+[.$]", "");
    return inNotebook.equals(method) ? fileAndLine(at) : " in " + inNotebook;
  }

  /** What a waiting call throws. */
  public IllegalStateException forCaller() {
    return new IllegalStateException(
        (kind == Kind.IN_CALLBACK ? "a callback failed: " : "a node failed: ")
            + reason()
            + (node.isEmpty() || kind == Kind.DOES_NOT_START ? "" : " [node '" + node + "']"),
        thrown);
  }

  private String reason() {
    return Objects.requireNonNullElse(thrown.getMessage(), thrown.getClass().getName());
  }

  /** True if the same line has thrown the same kind of exception for the same node. */
  public boolean repeats(Failure earlier) {
    return node.equals(earlier.node)
        && thrown.getClass() == earlier.thrown.getClass()
        && line().equals(earlier.line())
        && (line().isPresent() || reason().equals(earlier.reason()));
  }

  /** The user's line nearest to the first cause; for a bug of ours, that of the protocol. */
  private Optional<StackTraceElement> line() {
    return firstOutside(List.of("dev.understudy.")).or(() -> firstOutside(ENGINE));
  }

  private Optional<StackTraceElement> firstOutside(List<String> ours) {
    return causes(thrown)
        .flatMap(cause -> Stream.of(cause.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().startsWith(FUTURES))
            .filter(frame -> Stream.concat(LIBRARIES.stream(), ours.stream())
                .noneMatch(frame.getClassName()::startsWith))
            .limit(1))
        .reduce((outer, inner) -> inner);
  }
}
