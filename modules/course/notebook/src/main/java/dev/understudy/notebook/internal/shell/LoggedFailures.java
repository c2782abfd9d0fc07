package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.internal.source.SnippetPlace;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SourceCodeAnalysis.SnippetWrapper;

/**
 * Prints the failures that a cluster logs from its event loops with cells and their lines. JShell
 * translates only the stack frames of an exception that ends a cell.
 */
public final class LoggedFailures implements AutoCloseable {
  private static final int MAX_FRAMES = 10;
  private static final int MAX_CAUSES = 10;

  /** A line in the source that JShell has made of a snippet. */
  private static final Pattern WRAPPED_LINE =
      Pattern.compile(" at (\\$JShell\\$\\w+\\.java):(\\d+)");

  private record Wrapped(SnippetWrapper wrapper, SnippetPlace place) {}

  private final Logger logger = Logger.getLogger("dev.understudy.cluster.Cluster");
  private final Deque<Wrapped> snippets = new ConcurrentLinkedDeque<>(); // the newest first
  private final JShell shell;
  private final Function<Snippet, SnippetPlace> places;

  public LoggedFailures(JShell shell, Function<Snippet, SnippetPlace> places) {
    this.shell = shell;
    this.places = places;
    logger.setFilter(this::isLeftToHandlers);
  }

  /** Takes note of the new snippets, because an event loop must not ask the shell for them. */
  public void catchUp() {
    shell
        .snippets()
        .skip(snippets.size())
        .forEach(snippet -> snippets.addFirst(
            new Wrapped(shell.sourceCodeAnalysis().wrapper(snippet), places.apply(snippet))));
  }

  private boolean isLeftToHandlers(LogRecord entry) {
    if (entry.getThrown() == null) {
      return true;
    }
    List<String> lines = new ArrayList<>();
    lines.add(WRAPPED_LINE
        .matcher(entry.getMessage())
        .replaceFirst(found -> placeOf(found.group(1), Integer.parseInt(found.group(2)))
            .map(where -> Matcher.quoteReplacement(" in " + where))
            .orElse("")));
    Stream.iterate(entry.getThrown(), Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .forEach(cause -> {
          lines.add((lines.size() == 1 ? "" : "Caused by: ") + cause);
          lines.addAll(framesInCells(cause));
        });
    System.err.println(Tracebacks.withoutWrapper(String.join("\n", lines)));
    return false;
  }

  private List<String> framesInCells(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .flatMap(frame -> placeOf(frame.getFileName(), frame.getLineNumber())
            .map(where -> "    at " + Tracebacks.describe(frame, where))
            .stream())
        .limit(MAX_FRAMES)
        .toList();
  }

  private Optional<String> placeOf(String file, int line) {
    return snippets.stream()
        .filter(one -> (one.wrapper().fullClassName() + ".java").equals("REPL." + file))
        .flatMap(one -> placeIn(one, line).stream())
        .findFirst();
  }

  /** Several snippets may share a class, and a snippet's lines may be apart in it. */
  private static Optional<String> placeIn(Wrapped snippet, int wrappedLine) {
    SnippetWrapper wrapper = snippet.wrapper();
    List<String> lines = wrapper.source().stripLeading().lines().toList();
    int end = wrapper.source().length() - wrapper.source().stripLeading().length();
    for (int number = 1; number <= lines.size(); number++) {
      end += lines.get(number - 1).length();
      if (lineOf(wrapper.wrapped(), wrapper.sourceToWrappedPosition(end - 1)) == wrappedLine) {
        SnippetPlace place = snippet.place();
        return Optional.of("cell " + place.cell() + ", line " + place.lineInCell(number));
      }
      end += wrapper.source().startsWith("\r\n", end) ? 2 : 1;
    }
    return Optional.empty();
  }

  private static long lineOf(String text, int position) {
    return 1 + text.chars().limit(Math.max(0, position)).filter(c -> c == '\n').count();
  }

  @Override
  public void close() {
    logger.setFilter(null);
  }
}
