package dev.understudy.notebook;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.jshell.SourceCodeAnalysis;
import jdk.jshell.SourceCodeAnalysis.CompletionInfo;
import jdk.jshell.SourceCodeAnalysis.Documentation;

/**
 * Finds what Shift+Tab shows. JShell knows all signatures, but only the Javadoc of the JDK; ours
 * comes from {@link Javadocs}.
 */
final class Inspection {
  /** {@code void Cluster.crash(String node)}, {@code Client(String to)} or {@code Mode.SYNC:Mode}. */
  private static final Pattern SIGNATURE =
      Pattern.compile("(?:[^(:]* )?(?<name>[\\w.]+)(?<parameters>\\(.*\\))?(?:[ :].*)?");

  private final SourceCodeAnalysis analysis;
  private final Javadocs javadocs = new Javadocs();

  Inspection(SourceCodeAnalysis analysis) {
    this.analysis = analysis;
  }

  /** Describes the name that the cursor touches, or else the call that surrounds it. */
  List<String> at(String source, int cursor) {
    int end = Math.max(0, Math.min(cursor, source.length()));
    while (end < source.length() && Character.isJavaIdentifierPart(source.charAt(end))) {
      end++;
    }
    String code = lastSnippet(source.substring(0, end));
    return Stream.of(code + "(", code, code.substring(0, code.lastIndexOf('(') + 1))
        .flatMap(text -> Stream.of(text, withThis(text)))
        .distinct()
        .map(text -> analysis.documentation(text, text.length(), true))
        .filter(found -> !found.isEmpty())
        .limit(1)
        .flatMap(List::stream)
        .map(this::describe)
        .distinct()
        .toList();
  }

  /** JShell finds an inherited method, such as {@code send} in a node, only after {@code this}. */
  private static String withThis(String code) {
    return code.replaceFirst("(?<![.\\w])\\w+\\($", "this.$0");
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
