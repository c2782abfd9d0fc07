package dev.understudy.cluster;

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
record Failure(String node, Kind kind, Throwable thrown) {
  /** What it does to the node. */
  enum Kind {
    /** It ended a turn of the node. */
    STOPS("stops after an exception"),

    /** The node does not start. */
    DOES_NOT_START("does not start after an exception"),

    /** The machine has failed, and not the node's code. */
    DISK_FAILS("stops after an error of its disk"),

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

  private static final List<String> ENGINE =
      List.of("dev.understudy.cluster.", "dev.understudy.sim.", "dev.understudy.storage.");

  /** Logs the node, the line and the stack trace. */
  void log() {
    System.getLogger(Cluster.class.getName()).log(Level.ERROR, headline(), thrown);
  }

  /** Logs the node and the line, for an exception whose stack trace somebody else prints. */
  void logBriefly() {
    System.getLogger(Cluster.class.getName()).log(Level.ERROR, headline());
  }

  private String headline() {
    return (node.isEmpty() ? "the cluster" : "'" + node + "'") + " " + kind.words
        + line().map(at -> " at " + at.getFileName() + ":" + at.getLineNumber()).orElse("")
        + ": " + reason();
  }

  /** What a waiting call throws. */
  IllegalStateException forCaller() {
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
  boolean repeats(Failure earlier) {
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
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .flatMap(cause -> Stream.of(cause.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().startsWith(FUTURES))
            .filter(frame -> Stream.concat(LIBRARIES.stream(), ours.stream())
                .noneMatch(frame.getClassName()::startsWith))
            .limit(1))
        .reduce((outer, inner) -> inner);
  }
}
