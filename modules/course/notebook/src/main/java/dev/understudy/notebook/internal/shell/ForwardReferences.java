package dev.understudy.notebook.internal.shell;

import dev.understudy.notebook.internal.source.JavaText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import jdk.jshell.DeclarationSnippet;
import jdk.jshell.ImportSnippet;
import jdk.jshell.JShell;
import jdk.jshell.Snippet.Kind;
import jdk.jshell.Snippet.Status;
import jdk.jshell.Snippet.SubKind;
import jdk.jshell.SnippetEvent;
import jdk.jshell.TypeDeclSnippet;
import jdk.jshell.VarSnippet;

/**
 * Lets a declaration wait for types of the notebook that have the names of imported ones.
 *
 * <p>JShell keeps a declaration whose only errors are unknown names, and compiles it again when those
 * are declared. That is how a sealed type and its subtypes get in one by one. But until a type
 * compiles, its name means the imported one, as {@code Error} does in {@code sealed interface Result
 * permits Ok, Error}, and JShell rejects the declaration. So it gets a second try, in which no
 * library has such a class.
 */
public final class ForwardReferences {
  private final JShell shell;
  private final CellParser parser;
  private final Libraries libraries;

  public ForwardReferences(JShell shell, CellParser parser, Libraries libraries) {
    this.shell = shell;
    this.parser = parser;
    this.libraries = libraries;
  }

  /**
   * Evaluates a snippet. Its own event is the first.
   *
   * @param rest the part of its cell that follows it
   */
  List<SnippetEvent> eval(String source, String rest) {
    List<SnippetEvent> events = new ArrayList<>(shell.eval(source));
    List<String> names = events.isEmpty() ? List.of() : awaited(events.getFirst(), rest);
    if (!names.isEmpty()) {
      names.forEach(name -> dropImportOf(name, events));
      List<SnippetEvent> again = libraries.without(names, shell, () -> shell.eval(source));
      events.set(0, again.getFirst());
      events.addAll(again.subList(1, again.size()));
    }
    if (!events.isEmpty()
        && events.getFirst().snippet() instanceof TypeDeclSnippet type
        && shell.status(type).isActive()) {
      dropImportOf(type.name(), events);
    }
    return events;
  }

  /** The compiler finds a type ambiguous that is both declared and imported by its name. */
  private void dropImportOf(String name, List<SnippetEvent> events) {
    for (ImportSnippet one : shell.imports().toList()) {
      if (one.subKind() == SubKind.SINGLE_TYPE_IMPORT_SUBKIND && one.name().equals(name)) {
        shell.drop(one).stream().skip(1).forEach(events::add);
      }
    }
  }

  /** The notebook's types that a rejected declaration names, and that do not compile yet. */
  private List<String> awaited(SnippetEvent event, String rest) {
    if (event.status() != Status.REJECTED
        || !(event.snippet() instanceof DeclarationSnippet rejected)
        || rejected instanceof VarSnippet) {
      return List.of();
    }
    List<String> words =
        List.of(JavaText.blanked(rejected.source()).split("\\P{javaJavaIdentifierPart}+"));
    Stream<String> later = parser.parts(rest).stream()
        .filter(part -> part.kind() == Kind.TYPE_DECL)
        .flatMap(part -> part.names().stream());
    return Stream.concat(later, shell.types().map(TypeDeclSnippet::name))
        .distinct()
        .filter(name -> words.contains(name) && !name.equals(rejected.name()) && !isDefined(name))
        .toList();
  }

  private boolean isDefined(String name) {
    return shell
        .types()
        .anyMatch(type -> type.name().equals(name) && shell.status(type).isDefined());
  }
}
