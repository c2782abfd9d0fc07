package dev.understudy.notebook.internal.source;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** The Javadoc of the course's classes as plain text, read from the sources in their jars. */
public final class Javadocs {
  private static final Pattern TOP_LEVEL_CLASS = Pattern.compile("([a-z]\\w*\\.)+[A-Z]\\w*");

  private final Set<String> classesRead = new HashSet<>();

  /** By qualified name; for a method or a constructor, with the types of its parameters. */
  private final Map<String, String> comments = new HashMap<>();

  /**
   * The comment of a declaration. A constructor without one gets that of its class.
   *
   * @param parameters as in {@code (String node, int times)}; null for a class or a field
   */
  public Optional<String> of(String name, String parameters) {
    Matcher owner = TOP_LEVEL_CLASS.matcher(name);
    if (owner.lookingAt() && classesRead.add(owner.group())) {
      read("/META-INF/sources/" + owner.group().replace('.', '/') + ".java");
    }
    String key = parameters == null ? name : name + types(parameters);
    return Optional.ofNullable(comments.getOrDefault(key, comments.get(name))).map(Javadocs::plain);
  }

  private void read(String resource) {
    try (InputStream in = Javadocs.class.getResourceAsStream(resource)) {
      if (in != null) {
        parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void parse(String source) throws IOException {
    JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler()
        .getTask(null, null, null, List.of("-proc:none"), null, List.of(JavaText.file(source)));
    for (CompilationUnitTree unit : task.parse()) {
      for (Tree type : unit.getTypeDecls()) {
        collect(
            Trees.instance(task),
            TreePath.getPath(unit, type),
            unit.getPackageName().toString());
      }
    }
  }

  private void collect(Trees trees, TreePath path, String owner) {
    String comment = trees.getDocComment(path);
    if (path.getLeaf() instanceof ClassTree type) {
      String name = owner + "." + type.getSimpleName();
      comments.put(name, comment);
      type.getMembers().forEach(member -> collect(trees, new TreePath(path, member), name));
    } else if (comment != null && path.getLeaf() instanceof MethodTree method) {
      String name = method.getReturnType() == null ? owner : owner + "." + method.getName();
      comments.put(name + types("(" + method.getParameters() + ")"), comment);
    } else if (path.getLeaf() instanceof VariableTree field) {
      comments.put(owner + "." + field.getName(), comment);
    }
  }

  /** {@code (List,int)} for {@code (java.util.List<String> nodes, int times)}; names may be missing. */
  private static String types(String parameters) {
    return withoutTypeArguments(parameters).replaceAll("\\w+\\.(?=\\w)|(?<!,) \\w+(?=[,)])| ", "");
  }

  public static String withoutTypeArguments(String text) {
    String outer = text.replaceAll("<[^<>]*>", "");
    return outer.equals(text) ? text.strip() : withoutTypeArguments(outer);
  }

  private static String plain(String comment) {
    return comment
        .replaceAll("(?s)<pre>\\{@code(.*?)}</pre>", "$1")
        .replaceAll("\\{@(?:link\\s+#|\\w+\\s+)([^}]*)}", "$1")
        .replaceAll("</?(p|pre|ul|ol|em|b|i|h2)>", "")
        .replace("<li>", "- ")
        .replaceAll("(?m)^ ", "")
        .strip();
  }
}
