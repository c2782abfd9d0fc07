package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.internal.source.SnippetPlace;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis;

/**
 * Declares types that refer to each other. JShell in JDK 17 rejects an {@code @Override} if the
 * supertype is not complete yet, although the compiler accepts it in a single file. Such a type is
 * first declared without these annotations, and again with them before anything uses it, so that a
 * wrong {@code @Override} is still an error. Likewise, a {@code non-sealed} class is first
 * declared {@code final}.
 */
final class LateOverrides {
  private static final String UNKNOWN_SUPERTYPE = "compiler.err.cant.resolve";
  private static final List<String> CONSEQUENCES = List.of(
      "compiler.err.method.does.not.override.superclass",
      "compiler.err.non.sealed.with.no.sealed.supertype");
  private static final Pattern NON_SEALED = Pattern.compile("\\bnon-sealed(?= class (\\w+))");

  /**
   * The annotation, or a part of the source in which it has no meaning: a comment, a text block or
   * a string.
   */
  private static final Pattern OVERRIDE = Pattern.compile(
      "@Override\\b|//[^\\n]*|(?s:/\\*.*?\\*/)|(?s:\"\"\".*?\"\"\")|\"(?:\\\\.|[^\"\\\\\\n])*\"");

  /** A declaration whose annotations were left out. */
  record Late(String source, SnippetPlace place) {
    /** True if the snippet extends a class that is only final for now. */
    boolean blocks(String snippet) {
      return NON_SEALED
          .matcher(source)
          .results()
          .anyMatch(found -> snippet.contains("extends " + found.group(1)));
    }
  }

  private final JShell shell;
  private final List<Late> late = new ArrayList<>();

  LateOverrides(JShell shell) {
    this.shell = shell;
  }

  /** Evaluates a snippet, if necessary without its annotations. */
  List<SnippetEvent> eval(String source, SnippetPlace place) {
    List<SnippetEvent> events = shell.eval(source);
    if (events.stream().noneMatch(this::isTooEarly)) {
      return events;
    }
    late.add(new Late(source, place));
    return shell.eval(OVERRIDE
        .matcher(NON_SEALED.matcher(source).replaceAll("final     "))
        .replaceAll(found -> found.group().startsWith("@")
            ? "         "
            : java.util.regex.Matcher.quoteReplacement(found.group())));
  }

  /**
   * The declarations to repeat before this snippet; empty if the snippet itself declares a type.
   */
  List<Late> before(String source, SourceCodeAnalysis analysis) {
    boolean declares = !late.isEmpty()
        && late.stream().noneMatch(type -> type.blocks(source))
        && analysis.sourceToSnippets(source).stream()
            .allMatch(snippet -> snippet.kind() == Snippet.Kind.TYPE_DECL);
    return declares ? List.of() : atTheEnd();
  }

  /** The declarations to repeat at the end of a cell. */
  List<Late> atTheEnd() {
    List<Late> all = List.copyOf(late);
    late.clear();
    return all;
  }

  /** True if all errors follow from a supertype that is not complete yet. */
  boolean isTooEarly(SnippetEvent event) {
    List<String> errors = event.status() != Snippet.Status.REJECTED
        ? List.of()
        : shell
            .diagnostics(event.snippet())
            .filter(diagnosis -> diagnosis.isError())
            .map(diagnosis -> diagnosis.getCode())
            .toList();
    return errors.stream().anyMatch(CONSEQUENCES::contains)
        && errors.stream().anyMatch(error -> error.startsWith(UNKNOWN_SUPERTYPE))
        && errors.stream()
            .allMatch(error -> error.startsWith(UNKNOWN_SUPERTYPE) || CONSEQUENCES.contains(error));
  }
}
