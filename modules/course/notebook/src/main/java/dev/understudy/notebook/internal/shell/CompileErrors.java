package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.CellResult.Failure;
import dev.understudy.notebook.internal.source.SnippetPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis.Completeness;

/** Describes compiler errors in terms of cells. */
public final class CompileErrors {
  static final String NAME = "CompilationError";
  private static final String LIMIT = "compiler.err.limit";
  private static final Pattern MAGIC = Pattern.compile("%{1,2}\\w+");
  private static final String NEST_SUBTYPES =
      "A cell compiles one declaration at a time, so nest the subtypes in the sealed type:"
          + " sealed interface Message { record Ping() implements Message {} }";

  private final JShell shell;

  public CompileErrors(JShell shell) {
    this.shell = shell;
  }

  /** Describes a failure of the compiler itself. */
  Failure crashed(SnippetPlace place, Throwable crash) {
    String what = crash instanceof StackOverflowError
        ? "this is too deeply nested for the Java compiler: split it into several statements"
        : "the Java compiler itself failed on this (" + crash + "): write it in another way";
    return new Failure(NAME, what, place.pointAt(0, what));
  }

  /**
   * True if something is longer than a class file allows, which the compiler finds only at the
   * end. JShell then reports a missing declaration, and its compiler fails on all later snippets:
   * so it is replaced.
   */
  boolean isTooLarge(SnippetEvent event) {
    boolean isTooLarge = event.status() == Snippet.Status.RECOVERABLE_NOT_DEFINED
        && shell.diagnostics(event.snippet()).anyMatch(error -> error.getCode().startsWith(LIMIT));
    if (isTooLarge) {
      shell.drop(event.snippet());
      Libraries.renewCompiler(shell);
    }
    return isTooLarge;
  }

  /** Describes a snippet that the compiler rejected. */
  Failure rejected(Snippet snippet, SnippetPlace place) {
    Optional<Failure> magic = magic(place);
    if (magic.isPresent()) {
      return magic.get();
    }
    List<Diag> errors = shell.diagnostics(snippet).filter(Diag::isError).toList();
    if (errors.isEmpty()) {
      return new Failure(NAME, "this is not Java", place.pointAt(0, "this is not Java"));
    }
    List<String> lines = new ArrayList<>();
    for (Diag error : errors) {
      List<String> message = message(error);
      lines.addAll(place.pointAt((int) Math.max(0, error.getPosition()), message.get(0)));
      message.stream().skip(1).map(line -> "  " + line).forEach(lines::add);
    }
    if (errors.stream().anyMatch(error -> error.getCode().contains("sealed"))) {
      lines.add(NEST_SUBTYPES);
    }
    return new Failure(NAME, message(errors.get(0)).get(0), lines);
  }

  /**
   * The lines of a message, without those that only name the class that JShell wraps around the
   * snippet.
   */
  static List<String> message(Diag error) {
    return Tracebacks.withoutWrapper(error.getMessage(Locale.ROOT))
        .lines()
        .filter(line -> !line.isBlank() && !line.matches("\\s*location:\\s*class\\s*"))
        .map(String::strip)
        .toList();
  }

  /** Describes a cell that ends in the middle of a snippet. */
  Failure unreadable(SnippetPlace place, Completeness completeness) {
    Optional<Failure> magic = magic(place);
    if (magic.isPresent()) {
      return magic.get();
    }
    boolean isOpen = completeness != Completeness.UNKNOWN;
    String what = isOpen ? "the cell ends in the middle of this" : "this is not Java";
    return new Failure(NAME, what, place.pointAt(0, what));
  }

  /** Describes a line such as {@code %maven …}, which is a command of some other kernels. */
  private static Optional<Failure> magic(SnippetPlace place) {
    Matcher magic =
        MAGIC.matcher(place.source()).region(place.offset(), place.source().length());
    if (!magic.lookingAt()) {
      return Optional.empty();
    }
    String what = magic.group()
        + " is a magic of another kernel; this one runs plain Java. Take the line out, or load a"
        + " library with %jars FILE.jar, on a line of its own";
    return Optional.of(new Failure(NAME, what, place.pointAt(0, what)));
  }

  /** The declarations that are still incomplete, and so could not be used by a later cell. */
  List<DeclarationSnippet> stillUndefined(List<Snippet> candidates) {
    return candidates.stream()
        .filter(snippet -> shell.status(snippet) == Snippet.Status.RECOVERABLE_NOT_DEFINED)
        .map(DeclarationSnippet.class::cast)
        .toList();
  }

  /** The missing parts of a declaration. */
  String missing(DeclarationSnippet snippet) {
    String names = shell.unresolvedDependencies(snippet).collect(Collectors.joining(", "));
    return snippet.name() + " needs " + (names.isEmpty() ? "something" : names)
        + ", which is not declared yet";
  }
}
