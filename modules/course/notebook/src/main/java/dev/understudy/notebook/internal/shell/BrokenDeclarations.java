package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.CellResult.Failure;
import dev.understudy.notebook.internal.source.SnippetPlace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.PersistentSnippet;
import jdk.jshell.Snippet;
import jdk.jshell.Snippet.Status;
import jdk.jshell.SnippetEvent;
import jdk.jshell.VarSnippet;

/**
 * Explains declarations that compiled until something that they use was declared again. JShell
 * silently withdraws them, and all that depends on them, so the compiler only reports a missing
 * symbol. This class follows the missing symbols back to the declaration that no longer fits.
 */
final class BrokenDeclarations {
  private static final String OVERRIDES_NOTHING =
      "compiler.err.method.does.not.override.superclass";
  private static final String WRONG_TYPE = "compiler.err.prob.found.req";
  private static final Pattern NOT_FOUND =
      Pattern.compile("compiler\\.err\\.(cant\\.resolve|cant\\.apply|doesnt\\.exist).*");
  private static final Pattern METHOD = Pattern.compile("(?<![@\\w])(\\w+)\\s*\\(");

  private final JShell shell;
  private final Function<Snippet, SnippetPlace> places;
  private final Map<Snippet, PersistentSnippet> edits = new HashMap<>(); // by what they broke
  private final Set<DeclarationSnippet> unreported = new LinkedHashSet<>();

  BrokenDeclarations(JShell shell, Function<Snippet, SnippetPlace> places) {
    this.shell = shell;
    this.places = places;
  }

  /** Takes note of what a new snippet did to older ones. Its own event is the first. */
  void onEvents(List<SnippetEvent> events) {
    for (SnippetEvent event : events) {
      if (!isIncomplete(event.status())) {
        edits.remove(event.snippet());
      } else if (event.previousStatus() == Status.VALID
          && event.snippet() instanceof DeclarationSnippet broken
          && events.get(0).snippet() instanceof PersistentSnippet edit) {
        if (!broken.equals(edit)) {
          edits.put(broken, edit);
        }
        unreported.add(broken);
      }
    }
  }

  /**
   * A warning about the types and methods that broke since the last call and are still broken; no
   * lines if there are none. Variables have a warning of their own.
   */
  List<String> takeWarning() {
    List<String> lines = new ArrayList<>();
    for (DeclarationSnippet broken : unreported) {
      if (!(broken instanceof VarSnippet) && causes(broken).contains(broken)) {
        lines.addAll(explanation(broken));
      } else if (!edits.containsKey(broken) && shell.status(broken) == Status.RECOVERABLE_DEFINED) {
        unresolved(broken)
            .forEach(name ->
                lines.add(broken.name() + " now uses " + name + ", which is not declared yet."));
      }
    }
    unreported.clear();
    return lines;
  }

  /** Adds the reason to the failure of a snippet, if it failed for want of a broken declaration. */
  Failure explain(Failure failure, Snippet failed) {
    List<DeclarationSnippet> causes = causes(failed);
    if (causes.isEmpty()) {
      return failure;
    }
    List<String> lines = new ArrayList<>(failure.traceback());
    causes.forEach(cause -> lines.addAll(explanation(cause)));
    return new Failure(failure.name(), headline(causes.get(0)), lines);
  }

  /** Why a declaration cannot be used, in a few words; empty if no edit is to blame. */
  Optional<String> summary(DeclarationSnippet snippet) {
    List<DeclarationSnippet> causes = causes(snippet);
    return causes.stream()
        .findFirst()
        .map(cause -> causes.contains(snippet)
            ? snippet.name() + " no longer compiles"
            : snippet.name() + " depends on " + cause.name() + ", which cannot be used");
  }

  /**
   * The declarations that an edit broke and that this snippet waits for, directly or through
   * others. Those that wait for another one are left out. If they all do, as in a cycle, those with
   * errors of their own remain.
   */
  private List<DeclarationSnippet> causes(Snippet snippet) {
    Set<Snippet> reached = new LinkedHashSet<>();
    follow(snippet, reached);
    List<DeclarationSnippet> broken = reached.stream()
        .filter(one -> edits.containsKey(one) && isIncomplete(shell.status(one)))
        .map(DeclarationSnippet.class::cast)
        .toList();
    List<DeclarationSnippet> first =
        broken.stream().filter(one -> awaitedBy(one).isEmpty()).toList();
    return first.isEmpty()
        ? broken.stream().filter(one -> !reasons(one).isEmpty()).toList()
        : first;
  }

  private void follow(Snippet snippet, Set<Snippet> reached) {
    if (reached.add(snippet)) {
      awaitedBy(snippet).forEach(next -> follow(next, reached));
    }
  }

  /** The withdrawn declarations that the compiler looked for in this snippet. */
  private List<DeclarationSnippet> awaitedBy(Snippet snippet) {
    Stream<String> rejected = shell
        .diagnostics(snippet)
        .filter(error -> NOT_FOUND.matcher(error.getCode()).matches())
        .map(error -> text(snippet, error.getStartPosition(), error.getEndPosition()));
    List<String> sought = Stream.concat(rejected, unresolved(snippet)).toList();
    return shell
        .snippets()
        .filter(other ->
            !other.equals(snippet) && shell.status(other) == Status.RECOVERABLE_NOT_DEFINED)
        .map(DeclarationSnippet.class::cast)
        .filter(other -> sought.stream()
            .anyMatch(Pattern.compile("(?<![.\\w])" + Pattern.quote(other.name()) + "(?!\\w)")
                .asPredicate()))
        .toList();
  }

  private String headline(DeclarationSnippet broken) {
    PersistentSnippet edit = edits.get(broken);
    return "%s (cell %d) %s since %s was declared again in cell %d"
        .formatted(
            broken.name(),
            places.apply(broken).cell(),
            broken instanceof VarSnippet ? "has no value" : "no longer compiles",
            edit.name(),
            places.apply(edit).cell());
  }

  private List<String> explanation(DeclarationSnippet broken) {
    PersistentSnippet edit = edits.get(broken);
    List<String> reasons = reasons(broken);
    if (reasons.isEmpty()) {
      return List.of(
          headline(broken) + ".", "Run the cell that declares " + broken.name() + " once more.");
    }
    List<String> lines = new ArrayList<>(List.of(headline(broken) + ":"));
    reasons.forEach(reason -> lines.add("  " + reason));
    lines.add(
        shell.status(edit) == Status.REJECTED && !isDeclaredType("class " + edit.name())
            ? "Correct the error in " + edit.name() + " and run its cell again."
            : "Change %s to fit and run its cell again, or undo the change to %s."
                .formatted(broken.name(), edit.name()));
    return lines;
  }

  private List<String> reasons(DeclarationSnippet broken) {
    List<String> reasons = new ArrayList<>();
    shell
        .diagnostics(broken)
        .filter(Diag::isError)
        // A variable keeps the old version of its type: "Toy cannot be converted to Toy".
        .filter(error -> !(broken instanceof VarSnippet && error.getCode().equals(WRONG_TYPE)))
        .forEach(error -> reasons.addAll(reason(broken, error)));
    unresolved(broken)
        .filter(name -> !isDeclaredType(name))
        .forEach(name -> reasons.add("it uses " + name + ", which is no longer there"));
    return reasons;
  }

  private List<String> reason(Snippet broken, Diag error) {
    List<String> message = new ArrayList<>(CompileErrors.message(error));
    Matcher method = METHOD.matcher(text(broken, error.getPosition(), Long.MAX_VALUE));
    if (error.getCode().equals(OVERRIDES_NOTHING) && method.find()) {
      message.set(0, method.group(1) + " has @Override, but no supertype has such a method now");
    }
    List<String> lines = new ArrayList<>(
        places.apply(broken).quote((int) Math.max(0, error.getPosition()), message.get(0)));
    message.stream().skip(1).map(line -> "  " + line).forEach(lines::add);
    return lines;
  }

  /** The symbols that a declaration lacks, such as {@code class Toy} or {@code method age()}. */
  private Stream<String> unresolved(Snippet snippet) {
    return snippet instanceof DeclarationSnippet declaration
        ? shell.unresolvedDependencies(declaration)
        : Stream.empty();
  }

  /** JShell goes on listing a type as missing from a {@code var} after the type is back. */
  private boolean isDeclaredType(String symbol) {
    return shell.types().anyMatch(type -> symbol.equals("class " + type.name()));
  }

  private static String text(Snippet snippet, long from, long to) {
    int end = (int) Math.max(0, Math.min(to, snippet.source().length()));
    return snippet.source().substring((int) Math.max(0, Math.min(from, end)), end);
  }

  private static boolean isIncomplete(Status status) {
    return status == Status.RECOVERABLE_DEFINED || status == Status.RECOVERABLE_NOT_DEFINED;
  }
}
