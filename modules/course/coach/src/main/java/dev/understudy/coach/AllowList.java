package dev.understudy.coach;

import dev.understudy.launch.internal.Resources;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** The types and members that a submission may use. The resource {@code allowed.txt} lists them. */
final class AllowList {
  private static final List<Rule> RULES = read();

  /**
   * One line of the list.
   *
   * @param members empty if the line is about whole types
   */
  private record Rule(
      boolean allows, Predicate<String> types, Optional<Predicate<String>> members) {
    static Rule parse(String line) {
      String[] words = line.split(":? +", 3);
      if (words.length < 2 || !List.of("allow", "except").contains(words[0])) {
        throw new ExerciseException(
            "allowed.txt has the line '" + line + "': expected allow or except, and a type");
      }
      return new Rule(
          words[0].equals("allow"),
          glob(words[1]),
          Stream.of(words)
              .skip(2)
              .findFirst()
              .map(names -> glob("{" + names.replaceAll(" +", ",") + "}")));
    }

    boolean isAbout(TypeElement type) {
      return types.test(type.getQualifiedName().toString())
          || (members.isEmpty()
              && type.getEnclosingElement() instanceof TypeElement outer
              && isAbout(outer));
    }

    boolean isAbout(List<String> namesOfMember) {
      return members.map(listed -> namesOfMember.stream().anyMatch(listed)).orElse(true);
    }
  }

  private AllowList() {}

  /** Whether a submission may name this type. It may still be refused some of the members. */
  static boolean hasType(TypeElement type) {
    return allow(rulesFor(type).filter(rule -> rule.allows() || rule.members().isEmpty()));
  }

  /** Whether this method, constructor or field is listed, whatever types it takes and returns. */
  static boolean hasMember(Element member) {
    List<String> names = names(member);
    return allow(
        rulesFor((TypeElement) member.getEnclosingElement()).filter(rule -> rule.isAbout(names)));
  }

  private static Stream<Rule> rulesFor(TypeElement type) {
    return RULES.stream().filter(rule -> rule.isAbout(type));
  }

  private static boolean allow(Stream<Rule> matching) {
    return matching.map(Rule::allows).reduce(Boolean::logicalAnd).orElse(false);
  }

  /** {@code format} and {@code format(String)}. An array counts as its elements. */
  private static List<String> names(Element member) {
    String name = member.getKind() == ElementKind.CONSTRUCTOR
        ? "new"
        : member.getSimpleName().toString();
    if (member instanceof ExecutableElement method && !method.getParameters().isEmpty()) {
      String first = method.getParameters().get(0).asType().toString();
      return List.of(
          name, name + "(" + first.replaceAll("<.*>|\\[]|\\.{3}|\\w+\\.(?=\\w)", "") + ")");
    }
    return List.of(name);
  }

  private static Predicate<String> glob(String text) {
    String regex = text.replaceAll("[.()]", "\\\\$0")
        .replace("**", ".#")
        .replace("*", "[^.(]*")
        .replace('#', '*')
        .replace('{', '(')
        .replace(',', '|')
        .replace('}', ')');
    return Pattern.compile(regex).asMatchPredicate();
  }

  private static List<Rule> read() {
    return Resources.text(AllowList.class, "allowed.txt")
        .replaceAll("#.*", "")
        .replaceAll("\\R +", " ")
        .lines()
        .filter(line -> !line.isBlank())
        .map(line -> Rule.parse(line.strip()))
        .toList();
  }
}
