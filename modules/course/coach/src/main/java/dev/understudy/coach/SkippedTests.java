package dev.understudy.coach;

import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Group;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.commons.annotation.Testable;

/** Finds the tests of a learner that JUnit or jqwik left out, often without a word. */
final class SkippedTests {
  /** A test that did not run or does not count, and the reason or the remedy. */
  record Skipped(String name, String why) {
    String text() {
      return name + ": " + why;
    }
  }

  private SkippedTests() {}

  /** The name and the remedy of each test in this class and its nested ones that did not run. */
  static List<Skipped> in(Class<?> tests, Set<Method> ran) {
    return Stream.of(tests.getNestMembers())
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> !method.isSynthetic())
        .filter(method -> isAnnotated(method, Testable.class) || looksLikeProperty(method))
        .filter(test -> !ran.contains(test))
        .map(test -> new Skipped(test.getName(), remedy(test)))
        .sorted(Comparator.comparing(Skipped::text))
        .toList();
  }

  private static boolean looksLikeProperty(Method method) {
    return MixUps.takesSamples(method) && !isAnnotated(method, Provide.class);
  }

  private static String remedy(Method test) {
    if (!isAnnotated(test, Testable.class)) {
      return "add @Property";
    }
    boolean isProperty = isAnnotated(test, Property.class);
    var disabled = isProperty ? net.jqwik.api.Disabled.class : Disabled.class;
    var inner = isProperty ? Group.class : Nested.class;
    int hiding = test.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC);
    if (hiding != 0) {
      return "remove \"" + Modifier.toString(hiding) + "\"";
    }
    if (isAnnotated(test, disabled)) {
      return "remove @Disabled";
    }
    if (isProperty && !MixUps.ofJunit(test).isEmpty()) {
      return "jqwik skips a property that has an annotation of JUnit: remove "
          + String.join(" and ", MixUps.ofJunit(test));
    }
    if (!isProperty
        && test.getReturnType() != void.class
        && !isAnnotated(test, TestFactory.class)) {
      return MixUps.takesSamples(test)
          ? "JUnit knows no @ForAll: replace its annotation by @Property"
          : "make it void, and assert its result";
    }
    for (Class<?> type = test.getDeclaringClass(); type != null; type = type.getEnclosingClass()) {
      String named = " the class " + type.getSimpleName();
      int modifiers = type.getModifiers();
      hiding = modifiers & (Modifier.PRIVATE | Modifier.ABSTRACT);
      if (hiding != 0) {
        return "remove \"" + Modifier.toString(hiding) + "\" from" + named;
      }
      if (isAnnotated(type, disabled)) {
        return "remove @Disabled from" + named;
      }
      if (type.isMemberClass() && !Modifier.isStatic(modifiers) && !isAnnotated(type, inner)) {
        return "move it from" + named + " to one with @" + inner.getName();
      }
    }
    return "check its assumptions and annotations";
  }
}
