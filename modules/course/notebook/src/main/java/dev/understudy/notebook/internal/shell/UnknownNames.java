package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.internal.shell.CellParser.Part;
import dev.understudy.notebook.internal.source.Imports;
import dev.understudy.notebook.internal.source.JavaText;
import dev.understudy.notebook.internal.source.OtherCells;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.Diag;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.Snippet.Kind;

/** Says what to do about a name that the compiler does not know: run a cell, or add an import. */
public final class UnknownNames {
  private static final String UNKNOWN_SYMBOL = "compiler.err.cant.resolve";
  private static final String UNKNOWN_PACKAGE = "compiler.err.doesnt.exist";
  private static final Pattern CLASS_NAME =
      Pattern.compile("(?<![.\\w])[A-Z]\\w*(?=\\.|::)|(?<=\\bnew )[A-Z]\\w*");
  private static final int MAX_QUOTED = 100;

  private record Name(String text, boolean isMethod) {}

  /** The snippet that provides a name, and the index of its cell. */
  private record Origin(int cell, Part part) {}

  private final JShell shell;
  private final CellParser parser;
  private final Imports imports = new Imports();

  public UnknownNames(JShell shell, CellParser parser) {
    this.shell = shell;
    this.parser = parser;
  }

  /** The lines to add to the error of these snippets; none if they lack no name. */
  List<String> advice(List<? extends Snippet> failed, String cell, OtherCells others) {
    Set<Name> names = new LinkedHashSet<>();
    failed.forEach(snippet -> collect(snippet, names));
    if (!names.isEmpty()) {
      names.addAll(unimported(cell));
    }
    names.removeIf(name -> declarations(name).findAny().isPresent());
    Map<Integer, List<Part>> parsed = new HashMap<>();
    Map<Origin, List<String>> origins = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    for (Name name : names) {
      Optional<Origin> origin = origin(name, others, parsed);
      origin.ifPresent(
          one -> origins.computeIfAbsent(one, key -> new ArrayList<>()).add(name.text()));
      if (origin.isEmpty()) {
        lines.addAll(importAdvice(name.text()));
      }
    }
    origins.forEach((origin, provided) -> lines.addAll(whereabouts(origin, provided, others)));
    origins.keySet().stream().map(origin -> remedy(origin, others)).distinct().forEach(lines::add);
    if (lines.isEmpty() && !names.isEmpty() && !others.isComplete()) {
      lines.add("Check the spelling of %s. If a cell above declares it, %s."
          .formatted(names.iterator().next().text(), others.runAbove()));
    }
    return lines;
  }

  /** A cell stops at its first error. These are the classes that its other statements lack. */
  private List<Name> unimported(String cell) {
    List<Part> parts = parser.parts(cell);
    return parts.stream()
        .map(part -> JavaText.blanked(part.source()))
        .filter(code -> !code.contains("{")) // a block may declare or inherit the name
        .flatMap(code -> CLASS_NAME.matcher(code).results().map(MatchResult::group))
        .distinct()
        .filter(name -> !Imports.provides("java.lang.*", name))
        .filter(name -> shell.imports().noneMatch(one -> Imports.provides(one.fullname(), name)))
        .filter(name -> parts.stream().noneMatch(part -> part.provides(name, false)))
        .map(name -> new Name(name, false))
        .toList();
  }

  /** Adds what a snippet lacks, and what the declarations lack for which it waits. */
  private void collect(Snippet snippet, Set<Name> names) {
    List<Name> lacking = new ArrayList<>();
    if (snippet.kind() != Kind.IMPORT) {
      shell.diagnostics(snippet).forEach(error -> name(error, snippet).ifPresent(lacking::add));
    }
    if (snippet instanceof DeclarationSnippet declaration) {
      shell
          .unresolvedDependencies(declaration) // "class Toy", "variable toy" or "method age(int)"
          .map(symbol -> new Name(symbol.replaceAll("^\\w+ |[(.].*", ""), symbol.contains("(")))
          .forEach(lacking::add);
    }
    for (Name name : lacking) {
      if (SourceVersion.isName(name.text()) && names.add(name)) {
        declarations(name).forEach(waiting -> collect(waiting, names));
      }
    }
  }

  /** In {@code a.b.c()} the compiler takes an unknown {@code a} for a package. */
  private static Optional<Name> name(Diag error, Snippet snippet) {
    int start = (int) error.getStartPosition();
    int end = (int) Math.min(error.getEndPosition(), snippet.source().length());
    String text = start < 0 || start > end ? "" : snippet.source().substring(start, end);
    if (error.getCode().equals(UNKNOWN_PACKAGE)) {
      return Optional.of(new Name(text.split("\\.", 2)[0].strip(), false));
    }
    return error.getCode().startsWith(UNKNOWN_SYMBOL) && SourceVersion.isIdentifier(text)
        ? Optional.of(new Name(text, error.getCode().contains(".args")))
        : Optional.empty();
  }

  private Stream<Snippet> declarations(Name name) {
    return shell
        .snippets()
        .filter(snippet -> snippet instanceof DeclarationSnippet one
            && shell.status(one).isActive()
            && one.name().equals(name.text())
            && name.isMethod() == (one.kind() == Kind.METHOD));
  }

  private Optional<Origin> origin(Name name, OtherCells others, Map<Integer, List<Part>> parsed) {
    for (int index : others.nearestFirst()) {
      String source = others.cells().get(index).source();
      if (source.contains(name.text()) || source.contains(".*")) {
        for (Part part : parsed.computeIfAbsent(index, key -> parser.parts(source))) {
          if (part.provides(name.text(), name.isMethod())) {
            return Optional.of(new Origin(index, part));
          }
        }
      }
    }
    return Optional.empty();
  }

  private List<String> importAdvice(String name) {
    List<String> found = imports.of(name);
    if (found.isEmpty()) {
      return found;
    }
    String need = name + (found.size() == 1 ? " needs an import:" : " needs one of these imports:");
    return Stream.concat(Stream.of(need), found.stream().map(line -> "  " + line))
        .toList();
  }

  private static List<String> whereabouts(Origin origin, List<String> names, OtherCells others) {
    String source = origin.part().source();
    int start = source.length() - JavaText.blanked(source).stripLeading().length();
    String line = source.substring(start).lines().findFirst().orElseThrow();
    String side = origin.cell() < others.current() ? " above," : " below,";
    return List.of(
        "%s %s %s%s in %s:"
            .formatted(
                String.join(", ", names),
                names.size() == 1 ? "is" : "are",
                origin.part().kind() == Kind.IMPORT ? "imported" : "declared",
                others.current() < 0 ? "" : side,
                others.cells().get(origin.cell()).label()),
        "  " + (line.length() > MAX_QUOTED ? line.substring(0, MAX_QUOTED) + "…" : line));
  }

  private static String remedy(Origin origin, OtherCells others) {
    if (others.current() < 0) {
      return "Run that code first. If it is above this cell, " + others.runAbove() + ".";
    }
    return origin.cell() < others.current()
        ? "The cells above must run first: " + others.runAbove() + "."
        : "Run the cell below first, or move its code above this cell.";
  }
}
