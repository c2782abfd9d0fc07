package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.CellResult.Failure;
import dev.understudy.notebook.internal.source.OtherCells;
import dev.understudy.notebook.internal.source.SnippetPlace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.EvalException;
import jdk.jshell.JShell;
import jdk.jshell.JShellException;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.UnresolvedReferenceException;

/**
 * Describes the errors of cells. Positions are cells and their lines, and stack frames outside
 * cells are omitted, so that an error has the same text on every JDK. If the course's own code
 * explains the failure, as after a wait in vain, the cell shows only that explanation.
 */
public final class Tracebacks {
  /**
   * The name of the class that JShell wraps around each snippet, as it appears in error messages.
   */
  private static final Pattern WRAPPER = Pattern.compile("REPL\\.\\$JShell\\$\\w+[.$]");

  /** A class that was declared twice, which makes two classes for the JVM. */
  private static final Pattern DECLARED_TWICE = Pattern.compile(
      "class REPL\\.\\$JShell\\$\\w+[.$](\\S+) cannot be cast to class REPL\\.\\$JShell\\$\\w+[.$]\\1 .*");

  /** The number of lines shown at each end of a long stack, as infinite recursion gives. */
  private static final int MOST_FRAMES = 10;

  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.*?)\\$+\\d+");

  private static final String COURSE = "dev.understudy.";
  private static final List<String> REFUSALS = List.of(
      IllegalArgumentException.class.getName(),
      IllegalStateException.class.getName(),
      IndexOutOfBoundsException.class.getName());

  private final CompileErrors compileErrors;
  private final Map<String, SnippetPlace> places = new HashMap<>();
  private final BrokenDeclarations broken;
  private final UnknownNames unknown;
  private Supplier<OtherCells> others;
  private SnippetPlace current;

  public Tracebacks(JShell shell, CompileErrors compileErrors, UnknownNames unknown) {
    this.unknown = unknown;
    this.compileErrors = compileErrors;
    broken = new BrokenDeclarations(shell, snippet -> places.get(snippet.id()));
  }

  /** Sets the cells around the next one. They are read only if it fails. */
  public void beginCell(Supplier<OtherCells> around) {
    others = around;
  }

  /** Sets the position of the next snippets. */
  void enter(SnippetPlace place) {
    current = place;
  }

  /** The position of a snippet that has been evaluated, or is being evaluated now. */
  public SnippetPlace placeOf(Snippet snippet) {
    return places.getOrDefault(snippet.id(), current);
  }

  /** Takes note of all events of a snippet, before any of them is reported. */
  void onEvents(List<SnippetEvent> events) {
    broken.onEvents(events);
  }

  /** The failure of this event, if there was one. */
  Optional<Failure> failureOf(SnippetEvent event) {
    if (event.causeSnippet() != null) {
      return Optional.empty(); // an older snippet: the rest of the cell may still mend it
    }
    places.put(event.snippet().id(), current);
    if (event.status() == Snippet.Status.REJECTED || compileErrors.isTooLarge(event)) {
      return Optional.of(
          explain(compileErrors.rejected(event.snippet(), current), List.of(event.snippet())));
    }
    return Optional.ofNullable(event.exception()).map(this::exception);
  }

  /** The failure of a cell that ends while some of its declarations cannot be used. */
  Optional<Failure> stillUndefined(List<Snippet> candidates) {
    List<DeclarationSnippet> undefined = compileErrors.stillUndefined(candidates);
    List<String> lines =
        undefined.stream().map(one -> CompileErrors.NAME + ": " + missing(one)).toList();
    return undefined.stream()
        .findFirst()
        .map(first -> explain(new Failure(CompileErrors.NAME, missing(first), lines), undefined));
  }

  /** Adds the edit that is to blame, or else where the unknown names come from. */
  private Failure explain(Failure failure, List<? extends Snippet> failed) {
    Failure explained = broken.explain(failure, failed.get(0));
    if (!explained.equals(failure)) {
      return explained;
    }
    List<String> lines = new ArrayList<>(failure.traceback());
    lines.addAll(unknown.advice(failed, current.source(), others.get()));
    return new Failure(failure.name(), failure.message(), lines);
  }

  /** The lines that warn of older declarations that have broken since the last call. */
  public List<String> takeWarning() {
    return broken.takeWarning();
  }

  private String missing(DeclarationSnippet snippet) {
    return broken.summary(snippet).orElseGet(() -> compileErrors.missing(snippet));
  }

  /** An unusable declaration is reported as such, even if a node or a future has wrapped it. */
  private Failure exception(JShellException exception) {
    if (rootCause(exception) instanceof UnresolvedReferenceException unresolved) {
      return unresolved(unresolved);
    }
    EvalException thrown = (EvalException) exception;
    List<String> lines = new ArrayList<>();
    String name = withoutWrapper(thrown.getExceptionClassName());
    String message = thrown.getMessage() == null ? "" : withoutWrapper(thrown.getMessage());
    if (rootCause(thrown) instanceof EvalException root && isExplained(root)) {
      return sentence(thrown, root);
    }
    Throwable cause = thrown;
    String prefix = "";
    for (int depth = 0; cause instanceof JShellException && depth < 10; depth++) {
      lines.add(prefix + header(cause));
      lines.addAll(framesInCells(cause));
      cause = cause.getCause();
      prefix = "Caused by: ";
    }
    return new Failure(name, message, lines);
  }

  private Failure unresolved(UnresolvedReferenceException unresolved) {
    String message = missing(unresolved.getSnippet());
    List<String> lines = new ArrayList<>(List.of("UnresolvedReference: " + message));
    lines.addAll(framesInCells(unresolved));
    return explain(
        new Failure("UnresolvedReference", message, lines), List.of(unresolved.getSnippet()));
  }

  /** The innermost cause. A timeout does not count, because its wrapper says what was awaited. */
  private static Throwable rootCause(Throwable thrown) {
    Throwable cause = thrown.getCause();
    boolean isRoot = cause == null || header(cause).equals(TimeoutException.class.getName());
    return isRoot ? thrown : rootCause(cause);
  }

  /** True if the message was written for users of the course, unlike that of a bug. */
  private static boolean isExplained(EvalException thrown) {
    String type = thrown.getExceptionClassName();
    StackTraceElement[] frames = thrown.getStackTrace();
    boolean isFromCourse = frames.length > 0 && frames[0].getClassName().startsWith(COURSE);
    return thrown.getMessage() != null
        && (type.startsWith(COURSE) || (isFromCourse && REFUSALS.contains(type)));
  }

  /** The explanation, with what its wrapper adds, such as the seed, and the nearest line of a cell. */
  private Failure sentence(EvalException thrown, EvalException root) {
    String text = Objects.requireNonNullElse(thrown.getMessage(), "");
    if (!text.contains(root.getMessage())) {
      text += "\n" + root.getMessage();
    }
    String message =
        withoutWrapper(text.replace(root.getExceptionClassName() + ": ", "")).strip();
    Stream<String> place = Stream.of(root, thrown)
        .flatMap(one -> Stream.of(one.getStackTrace()))
        .flatMap(frame -> placeOf(frame).stream())
        .limit(1)
        .map(where -> "(" + where + ")");
    String name = withoutWrapper(thrown.getExceptionClassName());
    return new Failure(name, message, Stream.concat(message.lines(), place).toList());
  }

  /** The cell and the line of a frame; empty for a frame outside of cells. */
  private Optional<String> placeOf(StackTraceElement frame) {
    return Optional.ofNullable(frame.getFileName())
        .filter(file -> file.startsWith("#"))
        .map(file -> places.get(file.substring(1)))
        .map(place -> "cell " + place.cell() + ", line " + place.lineInCell(frame.getLineNumber()));
  }

  private static String header(Throwable thrown) {
    String name = thrown instanceof EvalException known
        ? withoutWrapper(known.getExceptionClassName())
        : "UnresolvedReference";
    return thrown.getMessage() == null ? name : name + ": " + withoutWrapper(thrown.getMessage());
  }

  private List<String> framesInCells(Throwable thrown) {
    List<String> lines = new ArrayList<>();
    for (StackTraceElement frame : thrown.getStackTrace()) {
      placeOf(frame).ifPresent(where -> lines.add("    at " + describe(frame, where)));
    }
    int left = lines.size() - 2 * MOST_FRAMES;
    if (left > 1) {
      lines.subList(MOST_FRAMES, MOST_FRAMES + left).clear();
      lines.add(MOST_FRAMES, "    ... and " + left + " more");
    }
    return lines;
  }

  static String describe(StackTraceElement frame, String where) {
    Matcher lambda = LAMBDA.matcher(frame.getMethodName());
    String method = lambda.matches() ? lambda.group(1) : frame.getMethodName();
    String owner = frame.getClassName().isEmpty() ? "" : withoutWrapper(frame.getClassName()) + ".";
    boolean isTopLevel = method.isEmpty() || method.startsWith("do_it");
    if (lambda.matches()) {
      return (isTopLevel ? "a lambda" : "a lambda in " + owner + method) + " (" + where + ")";
    }
    return isTopLevel ? where : owner + method + " (" + where + ")";
  }

  /** Describes a value whose renderings could not be created. */
  public Failure renderingFailed(Object value, Throwable thrown) {
    String name = withoutWrapper(thrown.getClass().getName());
    String message = thrown.getMessage() == null ? "" : withoutWrapper(thrown.getMessage());
    String context = "while a " + withoutWrapper(value.getClass().getName()) + " was rendered";
    List<String> lines = new ArrayList<>(
        List.of(message.isEmpty() ? name : name + ": " + message, "    " + context));
    if (thrown.getCause() != null) {
      lines.add("Caused by: " + withoutWrapper(thrown.getCause().toString()));
    }
    return new Failure(name, message, lines);
  }

  /** An error message without the name of the class that JShell wraps around each snippet. */
  static String withoutWrapper(String text) {
    Matcher twice = DECLARED_TWICE.matcher(text);
    if (twice.matches()) {
      return "this %1$s was made before %1$s was declared again: run the cell that made it once more"
          .formatted(twice.group(1));
    }
    return WRAPPER.matcher(text).replaceAll("");
  }
}
