package dev.understudy.display.internal.markup;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Cuts declarations out of the source file that the build puts into the jar of a class. */
public final class SourceCode {
  private final String text;
  private final Trees trees;
  private final CompilationUnitTree file;

  private SourceCode(String text) throws IOException {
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
    trees = Trees.instance(task);
    file = task.parse().iterator().next();
  }

  /** The members with these names, each with its Javadoc; without names, the whole class. */
  public static String of(Class<?> type, List<String> names) {
    String path = type.getNestHost().getName().replace('.', '/') + ".java";
    try (InputStream in = type.getResourceAsStream("/META-INF/sources/" + path)) {
      if (in == null || type.getCanonicalName() == null) {
        throw new IllegalArgumentException("the source of '" + type.getSimpleName()
            + "' is not available: name a class of the course's modules, such as RaftNode");
      }
      SourceCode source = new SourceCode(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      ClassTree declared = source.declarationOf(type);
      return names.isEmpty()
          ? source.textOf(declared)
          : names.stream()
              .flatMap(name -> named(declared.getMembers(), name, type).stream())
              .map(source::textOf)
              .collect(Collectors.joining("\n\n"));
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot read " + path, failed);
    }
  }

  private ClassTree declarationOf(Class<?> type) {
    Class<?> outer = type.getDeclaringClass();
    List<? extends Tree> siblings =
        outer == null ? file.getTypeDecls() : declarationOf(outer).getMembers();
    return (ClassTree) named(siblings, type.getSimpleName(), type).get(0);
  }

  private static List<? extends Tree> named(
      List<? extends Tree> members, String name, Class<?> owner) {
    List<? extends Tree> found =
        members.stream().filter(member -> nameOf(member).equals(name)).toList();
    if (found.isEmpty()) {
      String known = members.stream()
          .map(SourceCode::nameOf)
          .filter(other -> other.matches("\\w+"))
          .distinct()
          .sorted()
          .collect(Collectors.joining(", "));
      throw new IllegalArgumentException(
          owner.getSimpleName() + " declares no '" + name + "': choose from " + known);
    }
    return found;
  }

  private static String nameOf(Tree member) {
    if (member instanceof MethodTree method) {
      return method.getName().toString();
    } else if (member instanceof VariableTree field) {
      return field.getName().toString();
    }
    return member instanceof ClassTree nested ? nested.getSimpleName().toString() : "";
  }

  /** Whole lines, so that a comment at the end of the last one is included. */
  private String textOf(Tree declaration) {
    int start = (int) trees.getSourcePositions().getStartPosition(file, declaration);
    int end = (int) trees.getSourcePositions().getEndPosition(file, declaration);
    if (trees.getDocComment(trees.getPath(file, declaration)) != null) {
      start = text.lastIndexOf("/**", start);
    }
    int endOfLine = (text + "\n").indexOf('\n', Math.max(start, end));
    return text.substring(text.lastIndexOf('\n', start) + 1, endOfLine)
        .stripTrailing()
        .stripIndent();
  }
}
