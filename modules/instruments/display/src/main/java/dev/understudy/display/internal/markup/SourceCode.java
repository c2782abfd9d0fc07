package dev.understudy.display.internal.markup;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Cuts declarations out of the source file of a class. */
public final class SourceCode {
  private static final Pattern MARKDOWN = Pattern.compile("(?m)(?:^[ \\t]*///.*\\R)++");

  private final Class<?> type;
  private final String text;
  private final DocTrees trees;
  private final CompilationUnitTree file;

  private SourceCode(Class<?> type, String text) throws IOException {
    this.type = type;
    this.text = text;
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new IllegalStateException("this Java has no compiler to read sources with: use a JDK");
    }
    JavaFileObject source =
        new SimpleJavaFileObject(URI.create("string:///Source.java"), JavaFileObject.Kind.SOURCE) {
          @Override
          public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
          }
        };
    JavacTask task = (JavacTask)
        compiler.getTask(null, null, null, List.of("-proc:none"), null, List.of(source));
    trees = DocTrees.instance(task);
    file = task.parse().iterator().next();
  }

  /**
   * The members with these names, each with its Javadoc; without names, the whole class. A comment
   * names their file. The members of a sealed superclass count as the class's own, as in {@code Cluster}.
   */
  public static String of(Class<?> type, List<String> names) {
    SourceCode own = read(type);
    if (names.isEmpty()) {
      return own.heading() + own.textOf(own.declarationOf(type));
    }
    List<SourceCode> sources = Stream.concat(
            Stream.of(own), sealedSuperclasses(type).map(SourceCode::read))
        .toList();
    StringJoiner shown = new StringJoiner("\n\n");
    String lastHeading = "";
    for (String name : names) {
      SourceCode source = declaring(name, sources);
      shown.add(
          (source.heading().equals(lastHeading) ? "" : source.heading()) + source.textOf(name));
      lastHeading = source.heading();
    }
    return shown.toString();
  }

  private static Stream<Class<?>> sealedSuperclasses(Class<?> type) {
    return Stream.iterate(
        type.getSuperclass(), parent -> parent != null && parent.isSealed(), Class::getSuperclass);
  }

  private static SourceCode read(Class<?> type) {
    String file = type.getNestHost().getSimpleName() + ".java";
    try {
      String text = SourceFinder.textOf(type)
          .filter(_ -> type.getCanonicalName() != null)
          .orElseThrow(() -> new IllegalArgumentException("the source of '" + type.getSimpleName()
              + "' is not available: name a class of the course's modules, such as RaftNode, or put "
              + file + " next to its class file or its jar"));
      return new SourceCode(type, text);
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot read " + file, failed);
    }
  }

  /** The first of these sources that has a member with this name. */
  private static SourceCode declaring(String name, List<SourceCode> sources) {
    for (SourceCode source : sources) {
      if (source.members().map(SourceCode::nameOf).anyMatch(name::equals)) {
        return source;
      }
    }
    String known = sources.stream()
        .flatMap(SourceCode::members)
        .map(SourceCode::nameOf)
        .filter(other -> other.matches("\\w+"))
        .distinct()
        .sorted()
        .collect(Collectors.joining(", "));
    throw new IllegalArgumentException(
        sources.get(0).type.getSimpleName() + " declares no '" + name + "': choose from " + known);
  }

  private String heading() {
    return "// " + type.getNestHost().getSimpleName() + ".java\n";
  }

  private Stream<Tree> members() {
    return List.<Tree>copyOf(declarationOf(type).getMembers()).stream();
  }

  private ClassTree declarationOf(Class<?> nested) {
    Class<?> outer = nested.getDeclaringClass();
    List<? extends Tree> siblings =
        outer == null ? file.getTypeDecls() : declarationOf(outer).getMembers();
    return (ClassTree) siblings.stream()
        .filter(sibling -> nameOf(sibling).equals(nested.getSimpleName()))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the source that was found declares no "
            + nested.getSimpleName() + ": build the class again from it"));
  }

  private static String nameOf(Tree member) {
    if (member instanceof MethodTree method) {
      return method.getName().toString();
    } else if (member instanceof VariableTree field) {
      return field.getName().toString();
    }
    return member instanceof ClassTree nested ? nested.getSimpleName().toString() : "";
  }

  /** All members with this name. */
  private String textOf(String name) {
    return members()
        .filter(member -> nameOf(member).equals(name))
        .map(this::textOf)
        .collect(Collectors.joining("\n\n"));
  }

  /** Whole lines, so that a comment at the end of the last one is included. */
  private String textOf(Tree declaration) {
    int start = (int) trees.getSourcePositions().getStartPosition(file, declaration);
    int end = (int) trees.getSourcePositions().getEndPosition(file, declaration);
    start = switch (trees.getDocCommentKind(trees.getPath(file, declaration))) {
      case TRADITIONAL -> text.lastIndexOf("/**", start);
      case END_OF_LINE -> startOfMarkdownBefore(start);
      case null -> start;
    };
    int endOfLine = (text + "\n").indexOf('\n', Math.max(start, end));
    return text.substring(text.lastIndexOf('\n', start) + 1, endOfLine)
        .stripTrailing()
        .stripIndent();
  }

  /** The first of the lines with {@code ///} that come last before this position. */
  private int startOfMarkdownBefore(int position) {
    return MARKDOWN
        .matcher(text)
        .region(0, position)
        .results()
        .toList()
        .getLast()
        .start();
  }
}
