package dev.understudy.notebook.internal.completion;

import dev.understudy.notebook.internal.source.JavaText;
import dev.understudy.notebook.internal.source.Javadocs;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.QualifiedNameable;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.ElementFilter;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.SourceCodeAnalysis.Documentation;

/**
 * Finds what Shift+Tab shows. The {@link Draft} says what a name means. JShell has the Javadoc of
 * the JDK; ours comes from {@link Javadocs}.
 */
public final class Inspection {
  /** {@code void Cluster.crash(String node)}, {@code Client(String to)} or {@code Mode.SYNC:Mode}. */
  private static final Pattern SIGNATURE =
      Pattern.compile("(?:[^(:]* )?(?<name>[\\w.]+)(?<parameters>\\(.*\\))?(?:[ :].*)?");

  private final SourceCodeAnalysis analysis;
  private final Draft draft;
  private final Javadocs javadocs = new Javadocs();

  public Inspection(SourceCodeAnalysis analysis, Draft draft) {
    this.analysis = analysis;
    this.draft = draft;
  }

  /** Describes the name that the cursor touches, or else the call that surrounds it. */
  public List<String> at(String source, int cursor) {
    int end = Math.max(0, Math.min(cursor, source.length()));
    while (end < source.length() && Character.isJavaIdentifierPart(source.charAt(end))) {
      end++;
    }
    String before = source.substring(0, end);
    String inCall = before.endsWith(")") ? before.substring(0, end - 1) : before;
    Stream<Integer> calls =
        JavaText.openBrackets(inCall).stream().filter(open -> source.charAt(open) == '(');
    return Stream.concat(Stream.of(before.endsWith(".") ? end - 1 : end), calls)
        .map(nameEnd -> named(source, nameEnd))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElseGet(() -> askShell(lastSnippet(before.substring(0, before.lastIndexOf('(') + 1))));
  }

  /** Describes the name that ends at this position. */
  private List<String> named(String source, int end) {
    int start = JavaText.nameStart(source, end);
    String name = source.substring(start, end);
    if (!SourceVersion.isIdentifier(name)) {
      return List.of();
    }
    List<Element> meanings = draft.namesAt(source, start).elements().stream()
        .filter(element -> element.getSimpleName().contentEquals(name))
        .toList();
    List<ExecutableElement> methods = ElementFilter.methodsIn(meanings);
    Element other =
        meanings.stream().filter(one -> !methods.contains(one)).findFirst().orElse(null);
    if (!methods.isEmpty() && (other == null || source.startsWith("(", end))) {
      return ofMethods(methods);
    }
    if (other instanceof VariableElement variable && !isInJdk(variable)) {
      String signature = simple(qualifiedName(variable) + ":" + variable.asType());
      return List.of(withJavadoc(signature, qualifiedName(variable), null));
    }
    String code = lastSnippet(source.substring(0, end));
    List<String> found = askShell(code + "(", code);
    if (found.isEmpty() && other != null) { // its import or its declaration has not run yet
      String full = (source.startsWith("new ", start - 4) ? "new " : "") + qualifiedName(other);
      found = askShell(full + "(", full);
      return found.isEmpty() ? List.of(simple(qualifiedName(other))) : found;
    }
    return found;
  }

  private List<String> ofMethods(List<ExecutableElement> overloads) {
    Map<String, List<String>> answers = new HashMap<>();
    Set<String> texts = new LinkedHashSet<>();
    for (ExecutableElement method : overloads) {
      String call = method.getModifiers().contains(Modifier.STATIC)
          ? qualifiedName(method) + "("
          : "((" + method.getEnclosingElement() + ") null)." + method.getSimpleName() + "(";
      List<String> found =
          isInJdk(method) ? answers.computeIfAbsent(call, this::askShell) : List.of();
      texts.addAll(found.isEmpty() ? List.of(ofMethod(method)) : found);
    }
    return List.copyOf(texts);
  }

  private String ofMethod(ExecutableElement method) {
    String parameters = method.getParameters().stream()
        .map(parameter -> simple(parameter.asType() + " " + parameter.getSimpleName()))
        .collect(Collectors.joining(", ", "(", ")"));
    if (method.isVarArgs()) {
      parameters = parameters.replaceFirst("\\[](?= \\w+\\)$)", "...");
    }
    String name = qualifiedName(method);
    return withJavadoc(simple(method.getReturnType() + " " + name) + parameters, name, parameters);
  }

  private String withJavadoc(String signature, String name, String parameters) {
    return signature + javadocs.of(name, parameters).map(text -> "\n" + text).orElse("");
  }

  private static String qualifiedName(Element element) {
    return element.getEnclosingElement() instanceof QualifiedNameable owner
            && !owner.getQualifiedName().isEmpty()
        ? owner.getQualifiedName() + "." + element.getSimpleName()
        : element.getSimpleName().toString();
  }

  private static boolean isInJdk(Element element) {
    return qualifiedName(element).matches("(javax?|jdk)\\..*");
  }

  /** Leaves out packages, and the classes that the draft wraps around a cell. */
  private static String simple(String text) {
    return text.replaceAll("(?<![\\w$])[a-z$]\\w*\\.(?!\\.)", "");
  }

  /** What JShell says about the end of the first code that it knows. */
  private List<String> askShell(String... codes) {
    return Stream.of(codes)
        .map(text -> analysis.documentation(text, text.length(), true))
        .filter(found -> !found.isEmpty())
        .limit(1)
        .flatMap(List::stream)
        .map(this::describe)
        .distinct()
        .toList();
  }

  private String lastSnippet(String code) {
    CompletionInfo first = analysis.analyzeCompletion(code);
    boolean hasMore = first.completeness().isComplete() && !first.remaining().isBlank();
    return hasMore ? lastSnippet(first.remaining()) : code;
  }

  private String describe(Documentation found) {
    // JDK 25 lists the components of a record even in the signatures of its members.
    String signature = found.signature().replaceAll("\\([^()]*\\)(?=[.(])", "");
    return signature
        + Optional.ofNullable(found.javadoc())
            .or(() -> ownJavadoc(signature))
            .map(text -> "\n" + text)
            .orElse("");
  }

  private Optional<String> ownJavadoc(String signature) {
    Matcher parts = SIGNATURE.matcher(Javadocs.withoutTypeArguments(signature));
    return parts.matches()
        ? javadocs.of(qualified(parts.group("name")), parts.group("parameters"))
        : Optional.empty();
  }

  /** JShell omits the package of an imported class, except in the signature of that class itself. */
  private String qualified(String name) {
    String first = name.split("\\.")[0];
    return analysis.documentation(first, first.length(), false).stream()
        .map(type -> type.signature().split("[<(]")[0] + name.substring(first.length()))
        .findFirst()
        .orElse(name);
  }
}
