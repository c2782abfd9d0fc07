package dev.understudy.notebook;

import dev.understudy.notebook.internal.completion.Draft;
import dev.understudy.notebook.internal.completion.VisibleNames;
import dev.understudy.notebook.internal.source.JavaText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.SourceCodeAnalysis.Suggestion;

/**
 * The possible completions at a position in the source.
 *
 * @param texts the candidates without duplicates, with those of the expected type first
 * @param start the start of the text that a candidate replaces, in characters from the start of the
 *     source
 * @param end the end of that text
 */
public record Completions(List<String> texts, int start, int end) {
  /** Copies the list. */
  public Completions {
    texts = List.copyOf(texts);
  }

  /** JShell knows packages and the expected type. The draft knows the rest of the cell. */
  static Completions of(SourceCodeAnalysis analysis, Draft draft, String source, int cursor) {
    int end = Math.max(0, Math.min(cursor, source.length()));
    int start = JavaText.nameStart(source, end);
    Completions ofShell = ofShell(analysis, source, end);
    VisibleNames visible = draft.namesAt(source, start);
    Collection<String> ofDraft = visible.continuations(!source.startsWith("::", start - 2));
    if (ofDraft.isEmpty()) {
      return ofShell;
    }
    List<String> texts = new ArrayList<>(ofShell.texts());
    if (visible.place() == VisibleNames.Place.AFTER_DOT) {
      // A line above may have given the variable another type than the one that JShell knows.
      texts.removeIf(text -> !ofDraft.contains(text) && !SourceVersion.isKeyword(text));
    }
    Set<String> names = new HashSet<>(texts.stream().map(Completions::name).toList());
    for (String text : ofDraft) {
      if (text.startsWith(source.substring(start, end)) && !names.contains(name(text))) {
        texts.add(text);
      }
    }
    return new Completions(texts, start, end);
  }

  private static String name(String continuation) {
    return continuation.split("[(<]", 2)[0];
  }

  private static Completions ofShell(SourceCodeAnalysis analysis, String source, int end) {
    int snippetStart = lastSnippet(analysis, source.substring(0, end));
    int[] anchor = {end - snippetStart};
    List<Suggestion> found = analysis.completionSuggestions(
        source.substring(snippetStart, end), end - snippetStart, anchor);
    List<String> fitting = texts(found, true);
    List<String> others =
        texts(found, false).stream().filter(text -> !fitting.contains(text)).toList();
    List<String> all = Stream.concat(fitting.stream(), others.stream()).toList();
    return new Completions(all, found.isEmpty() ? end : snippetStart + anchor[0], end);
  }

  private static List<String> texts(List<Suggestion> found, boolean fitting) {
    return found.stream()
        .filter(suggestion -> suggestion.matchesType() == fitting)
        .map(Suggestion::continuation)
        .distinct()
        .toList();
  }

  /**
   * Finds the start of the snippet at the cursor, because JShell completes only within a single
   * snippet.
   */
  private static int lastSnippet(SourceCodeAnalysis analysis, String before) {
    String rest = before;
    CompletionInfo info = analysis.analyzeCompletion(rest);
    while (info.completeness().isComplete() && !info.remaining().isBlank()) {
      rest = info.remaining();
      info = analysis.analyzeCompletion(rest);
    }
    return before.length() - rest.length();
  }
}
