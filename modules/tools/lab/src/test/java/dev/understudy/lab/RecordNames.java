package dev.understudy.lab;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.ReferencedClassObject;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The names under which records travel and are stored. A line has the module, the name with that of the
 * enclosing class, the sealed family if there is one, and the components. A record may change its package.
 */
final class RecordNames {
  /** The calls to which a node names a message, an answer or a stored record. */
  private static final Pattern NAMING_CALL =
      Pattern.compile("of|on|replace|answers|membersOnly|expect|ask|load\\w*|openLog\\w*");

  /** What never runs next to another release, and keeps no folder. */
  private static final Pattern COURSE = Pattern.compile("dev\\.understudy\\.((zoo|suites|exam|coach"
      + "|experiments|playground|drills|museum|systems|standby|recovery|choosing|lab|benchmarks|chaos"
      + "|explorer|display|testkit|projects)|.*\\.(suite|scenario|\\w+Scenarios))\\b.*");

  private RecordNames() {}

  /** The lines of the records that nodes handle or load, and of those inside them. */
  static List<String> inUse(JavaClasses classes) {
    Set<JavaClass> found = new LinkedHashSet<>();
    classes.stream()
        .filter(type -> !COURSE.matcher(type.getName()).matches())
        .flatMap(type -> type.getCodeUnits().stream())
        .filter(RecordNames::namesRecords)
        .flatMap(code -> code.getReferencedClassObjects().stream())
        .map(ReferencedClassObject::getValue)
        .forEach(type -> addWithParts(type, found));
    return lines(found.stream()).distinct().sorted().toList();
  }

  /** The lines of these classes, as far as they are records. */
  static Stream<String> lines(Stream<JavaClass> classes) {
    return classes.filter(JavaClass::isRecord).map(type -> line(type.reflect()));
  }

  /** True if a line of today has the name and all components of a released one. */
  static boolean keeps(String today, String released) {
    String name = released.substring(0, released.indexOf(':') + 1);
    return today.startsWith(name) && words(today).containsAll(words(released));
  }

  private static List<String> words(String line) {
    return List.of(line.substring(line.indexOf(':')).split(" ", -1));
  }

  private static boolean namesRecords(JavaCodeUnit code) {
    return code.getMethodCallsFromSelf().stream()
        .anyMatch(call -> NAMING_CALL.matcher(call.getName()).matches()
            && call.getTargetOwner().getPackageName().startsWith("dev.understudy")
            && call.getTarget().getRawParameterTypes().stream()
                .anyMatch(type -> type.getBaseComponentType().isEquivalentTo(Class.class)));
  }

  private static void addWithParts(JavaClass type, Set<JavaClass> found) {
    if (type.getPackageName().startsWith("dev.understudy")
        && (type.isRecord() || type.reflect().isSealed())
        && found.add(type)) {
      type.getSubclasses().forEach(member -> addWithParts(member, found));
      type.getRawInterfaces().forEach(family -> addWithParts(family, found));
      type.getFields().stream()
          .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
          .map(JavaField::getAllInvolvedRawTypes)
          .forEach(parts -> parts.forEach(part -> addWithParts(part, found)));
    }
  }

  private static String line(Class<?> type) {
    Class<?> family = familyOf(type);
    String module = type.getPackageName().split("\\.", -1)[2];
    String name = module + " " + nameOf(type) + (family == type ? "" : " of " + nameOf(family));
    return Arrays.stream(type.getRecordComponents())
        .map(RecordComponent::getName)
        .reduce(name + ":", (line, component) -> line + " " + component);
  }

  private static Class<?> familyOf(Class<?> type) {
    return Arrays.stream(type.getInterfaces())
        .filter(Class::isSealed)
        .findFirst()
        .<Class<?>>map(RecordNames::familyOf)
        .orElse(type);
  }

  private static String nameOf(Class<?> type) {
    return type.getName().substring(type.getName().lastIndexOf('.') + 1);
  }
}
