package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.CellResult.Failure;
import dev.understudy.notebook.internal.source.SnippetPlace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.Snippet.SubKind;
import jdk.jshell.SnippetEvent;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.Completeness;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.VarSnippet;

/** Runs the snippets of one cell in order, until one fails. */
public final class CellRun {
  private final CellControl control;
  private final JShell shell;
  private final CompileErrors compileErrors;
  private final Tracebacks tracebacks;
  private final ForwardReferences forward;
  private final List<Snippet> snippets = new ArrayList<>();
  private final Set<String> reportedLost = new HashSet<>();
  private Object value;

  public CellRun(
      CellControl control,
      JShell shell,
      ForwardReferences forward,
      CompileErrors compileErrors,
      Tracebacks tracebacks) {
    this.control = control;
    this.shell = shell;
    this.compileErrors = compileErrors;
    this.tracebacks = tracebacks;
    this.forward = forward;
  }

  /** Runs the cell. Returns its error, if there is one. */
  public Optional<Failure> run(int number, String source) {
    SourceCodeAnalysis analysis = shell.sourceCodeAnalysis();
    SnippetPlace place = SnippetPlace.after(number, source, 0);
    try {
      CompletionInfo next = analysis.analyzeCompletion(source);
      while (next.completeness().isComplete() && !control.isCut()) {
        int end = source.length() - next.remaining().length();
        boolean lacksSemicolon = next.completeness() == Completeness.COMPLETE_WITH_SEMI;
        String snippet = source.substring(place.offset(), end) + (lacksSemicolon ? "\n;" : "");
        Optional<Failure> failure = run(snippet, place, next.remaining());
        if (failure.isPresent()) {
          return failure;
        }
        place = SnippetPlace.after(number, source, end);
        next = analysis.analyzeCompletion(next.remaining());
      }
      if (!control.isCut() && next.completeness() != Completeness.EMPTY) {
        return Optional.of(compileErrors.unreadable(place, next.completeness()));
      }
      return faulty().or(() -> tracebacks.stillUndefined(snippets));
    } catch (RuntimeException | Error crash) {
      return Optional.of(compileErrors.crashed(place, crash));
    }
  }

  /** A declaration that had to wait for a later one may show an error of its own only now. */
  private Optional<Failure> faulty() {
    return snippets.stream()
        .filter(one -> !(one instanceof VarSnippet) && shell.status(one).isActive())
        .filter(one -> shell.diagnostics(one).anyMatch(CellRun::isOwnError))
        .findFirst()
        .map(one -> compileErrors.rejected(one, tracebacks.placeOf(one)));
  }

  /** A call that fits no method may still wait for an overload in a later cell. */
  private static boolean isOwnError(Diag problem) {
    return problem.isError() && !problem.getCode().startsWith("compiler.err.cant.apply.symbol");
  }

  /** The value of the last snippet, or null. */
  public Object value() {
    return value;
  }

  private Optional<Failure> run(String snippet, SnippetPlace place, String rest) {
    tracebacks.enter(place);
    value = null;
    List<SnippetEvent> events = forward.eval(snippet, rest);
    for (SnippetEvent event : events) {
      // JShell would compile a variable _ again with other snippets, and import its empty name
      // there.
      if (event.snippet() instanceof VarSnippet variable
          && variable.name().isEmpty()
          && event.status().isActive()) {
        shell.drop(variable);
      }
    }
    return take(events);
  }

  /** Processes the results of a snippet. Returns its error, if there is one. */
  private Optional<Failure> take(List<SnippetEvent> events) {
    TreeSet<String> lost = new TreeSet<>(control.takeLostValues());
    tracebacks.onEvents(events);
    for (SnippetEvent event : events) {
      Optional<Failure> failure = tracebacks.failureOf(event);
      if (failure.isPresent()) {
        return failure;
      }
      if (event.causeSnippet() == null) {
        snippets.add(event.snippet());
      }
      if (hasValueToShow(event)) {
        value = control.lastValue();
      }
      if (event.snippet() instanceof VarSnippet variable) {
        if (event.causeSnippet() == null) {
          lost.remove(variable.name()); // this snippet has just set it
        } else if (isGone(event)) {
          lost.add(variable.name());
        }
      }
    }
    lost.stream()
        .filter(reportedLost::add)
        .forEach(variable -> System.err.println(variable
            + " has lost its value: its class was declared again, or something else that its declaration"
            + " uses. Run the cell that sets " + variable + " once more."));
    return Optional.empty();
  }

  /** True if JShell has dropped a {@code var} because its class was declared again. */
  private static boolean isGone(SnippetEvent event) {
    return event.previousStatus() == Snippet.Status.VALID
        && event.status() == Snippet.Status.RECOVERABLE_NOT_DEFINED;
  }

  private static boolean hasValueToShow(SnippetEvent event) {
    SubKind kind = event.snippet().subKind();
    return event.causeSnippet() == null
        && (kind == SubKind.VAR_VALUE_SUBKIND
            || kind == SubKind.OTHER_EXPRESSION_SUBKIND
            || kind == SubKind.TEMP_VAR_EXPRESSION_SUBKIND);
  }
}
