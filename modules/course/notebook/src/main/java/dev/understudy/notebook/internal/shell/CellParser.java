package dev.understudy.notebook.internal.shell;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import dev.understudy.notebook.internal.source.Imports;
import dev.understudy.notebook.internal.source.JavaText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.DiagnosticCollector;
import javax.tools.DiagnosticListener;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;
import jdk.jshell.Snippet.Kind;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;

/**
 * Reads cells that have not run. JShell cannot: it takes {@code var a = b();} for an error until
 * {@code b} is declared.
 */
public final class CellParser implements AutoCloseable {
  private static final Pattern IMPORT = Pattern.compile("\\s*import\\s+(?:static\\s+)?([^\\s;]+)");
  private static final String VAR_AS_FIELD = "compiler.err.restricted.type.not.allowed.here";
  private static final String WRAPPER = "class $Part {";

  /**
   * A snippet of a cell.
   *
   * @param names what it declares; for an import, the qualified name, which may end in {@code *}
   */
  public record Part(String source, Kind kind, List<String> names) {
    /** Methods have names of their own: a variable {@code run} does not provide {@code run()}. */
    public boolean provides(String name, boolean isMethod) {
      return kind == Kind.IMPORT
          ? Imports.provides(names.get(0), name)
          : names.contains(name) && isMethod == (kind == Kind.METHOD);
    }
  }

  private final SourceCodeAnalysis analysis;
  private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
  private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);

  public CellParser(SourceCodeAnalysis analysis) {
    this.analysis = analysis;
  }

  /** Lets later compilations see this jar. */
  public void addToClassPath(Path jar) {
    List<Path> all = new ArrayList<>();
    files.getLocationAsPaths(StandardLocation.CLASS_PATH).forEach(all::add);
    all.add(jar);
    try {
      files.setLocationFromPaths(StandardLocation.CLASS_PATH, all);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** The snippets of a cell, in order. The last one may be unfinished. */
  public List<Part> parts(String cell) {
    List<Part> parts = new ArrayList<>();
    String rest = JarsMagic.in(0, cell).java();
    while (!rest.isBlank()) {
      CompletionInfo next = analysis.analyzeCompletion(rest);
      int end =
          rest.length() - (next.completeness().isComplete() ? next.remaining().length() : 0);
      parts.add(part(rest.substring(0, end)));
      rest = rest.substring(end);
    }
    return parts;
  }

  /** A compilation with the class path of the cells, which goes on after errors. */
  public JavacTask task(String code, DiagnosticListener<JavaFileObject> errors) {
    List<String> options = List.of("-proc:none", "-parameters", "-XDshould-stop.at=ATTR");
    return (JavacTask) compiler.getTask(
        Writer.nullWriter(), files, errors, options, null, List.of(JavaText.file(code)));
  }

  private Part part(String source) {
    Matcher imported = IMPORT.matcher(JavaText.blanked(source));
    if (imported.lookingAt()) {
      return new Part(source, Kind.IMPORT, List.of(imported.group(1)));
    }
    List<String> variables = new ArrayList<>();
    for (Tree member : asMembers(source)) {
      if (member instanceof ClassTree type) {
        return new Part(source, Kind.TYPE_DECL, List.of(type.getSimpleName().toString()));
      } else if (member instanceof MethodTree method) {
        return new Part(source, Kind.METHOD, List.of(method.getName().toString()));
      } else if (member instanceof VariableTree variable) {
        variables.add(variable.getName().toString());
      }
    }
    return new Part(source, variables.isEmpty() ? Kind.STATEMENT : Kind.VAR, variables);
  }

  /** A snippet is a declaration if its head could stand in a class. Its body may have errors. */
  private List<? extends Tree> asMembers(String source) {
    DiagnosticCollector<JavaFileObject> errors = new DiagnosticCollector<>();
    int headEnd =
        WRAPPER.length() + JavaText.blanked(source).split("[{=;]", 2)[0].length();
    try {
      Tree wrapper = task(WRAPPER + source + "\n;}", errors)
          .parse()
          .iterator()
          .next()
          .getTypeDecls()
          .get(0);
      boolean declares = errors.getDiagnostics().stream()
          .allMatch(error -> error.getPosition() > headEnd || error.getCode().equals(VAR_AS_FIELD));
      return declares ? ((ClassTree) wrapper).getMembers() : List.of();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void close() {
    try {
      files.close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
