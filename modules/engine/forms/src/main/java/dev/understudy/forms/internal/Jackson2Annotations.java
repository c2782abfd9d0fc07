package dev.understudy.forms.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.Annotation;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses the annotations of Jackson 2's databind, such as its {@code JsonSerialize}. Jackson 3 ignores
 * them, so a value would be stored and read in another form than before. This reads class files,
 * because reflection hides an annotation whose jar is not on the class path.
 */
final class Jackson2Annotations {
  private static final String OLD = "com.fasterxml.jackson.databind.annotation";
  private static final String NEW = "tools.jackson.databind.annotation";

  private static final ClassValue<Optional<String>> REFUSAL = new ClassValue<>() {
    @Override
    protected Optional<String> computeValue(Class<?> type) {
      return type.getClassLoader() == null
          ? Optional.empty()
          : refusalsIn(type)
              .findFirst()
              .or(() -> sourcesOf(type).flatMap(source -> get(source).stream()).findFirst());
    }
  };

  private Jackson2Annotations() {}

  /** Throws an {@link IllegalArgumentException} if one has no twin of Jackson 3 next to it. */
  static void refuseOn(Class<?> type) {
    REFUSAL.get(type).ifPresent(why -> {
      throw new IllegalArgumentException(why);
    });
  }

  /** The types from which a class gets further annotations. */
  private static Stream<Class<?>> sourcesOf(Class<?> type) {
    return Stream.of(
            Stream.<Class<?>>ofNullable(type.getSuperclass()),
            Stream.of(type.getInterfaces()),
            JacksonAnnotations.bundlesOn(type))
        .flatMap(types -> types);
  }

  private static Stream<String> refusalsIn(Class<?> type) {
    byte[] bytes = classFileOf(type);
    if (!new String(bytes, StandardCharsets.ISO_8859_1).contains(OLD.replace('.', '/'))) {
      return Stream.empty();
    }
    ClassModel file = ClassFile.of().parse(bytes);
    String name = type.getSimpleName();
    return Stream.of(
            refusals(name, annotationsOn(file)),
            file.fields().stream()
                .flatMap(field -> refusals(name + "." + field.fieldName(), annotationsOn(field))),
            file.methods().stream().flatMap(method -> refusalsOn(name, method)))
        .flatMap(refusals -> refusals);
  }

  private static Stream<String> refusalsOn(String owner, MethodModel method) {
    String place = method.methodName().equalsString("<init>")
        ? "a constructor of " + owner
        : owner + "." + method.methodName();
    Stream<List<Annotation>> onParameters =
        method.findAttribute(Attributes.runtimeVisibleParameterAnnotations()).stream()
            .flatMap(attribute -> attribute.parameterAnnotations().stream());
    return Stream.concat(Stream.of(annotationsOn(method)), onParameters)
        .flatMap(annotations -> refusals(place, annotations));
  }

  private static List<Annotation> annotationsOn(AttributedElement element) {
    return element
        .findAttribute(Attributes.runtimeVisibleAnnotations())
        .map(attribute -> attribute.annotations())
        .orElse(List.of());
  }

  private static Stream<String> refusals(String place, List<Annotation> annotations) {
    List<String> twins = namesOf(annotations, NEW).toList();
    return namesOf(annotations, OLD)
        .filter(name -> !twins.contains(name))
        .map(name -> "@" + name + " on " + place
            + " is that of Jackson 2. Understudy uses Jackson 3,"
            + " which would ignore it and store another form: replace it with " + NEW + "." + name
            + ", or put that next to it");
  }

  private static Stream<String> namesOf(List<Annotation> annotations, String inPackage) {
    return annotations.stream()
        .map(Annotation::classSymbol)
        .filter(type -> type.packageName().equals(inPackage))
        .map(type -> type.displayName());
  }

  private static byte[] classFileOf(Class<?> type) {
    try (InputStream file =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return file == null ? new byte[0] : file.readAllBytes();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
