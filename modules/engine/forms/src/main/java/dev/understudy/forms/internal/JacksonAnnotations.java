package dev.understudy.forms.internal;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedClassResolver;

/** The Jackson annotations on an application's types, which also decide what is stored. */
final class JacksonAnnotations {
  /**
   * A field of a record that no annotation declares as not stored.
   *
   * @param place its name for people, as {@code User.hash}
   * @param name its name in JSON
   * @param hidden the fields of its value that it declares as not stored
   */
  record StoredField(String place, String name, Method accessor, List<String> hidden) {
    Object of(Object owner) {
      return call(accessor, owner);
    }
  }

  private static final ClassValue<List<StoredField>> STORED_FIELDS = new ClassValue<>() {
    @Override
    protected List<StoredField> computeValue(Class<?> type) {
      return findStoredFields(type);
    }
  };

  /** These never make a field that is compared read back as another value. */
  private static final List<Class<?>> HARMLESS =
      List.of(JsonAlias.class, JsonIgnore.class, JsonInclude.class, JsonPropertyOrder.class);

  private static final ClassValue<Boolean> MAY_ALTER = new ClassValue<>() {
    @Override
    protected Boolean computeValue(Class<?> type) {
      return !notHarmless(type).isEmpty();
    }
  };

  private JacksonAnnotations() {}

  /** Each annotation of a type and its interfaces with its place, unless it only gives a name. */
  static SortedSet<String> on(Class<?> type) {
    SortedSet<String> found = new TreeSet<>();
    forEach(
        type,
        (note, place) -> found.add("@" + note.annotationType().getSimpleName() + " on " + place));
    return found;
  }

  /** The application's own annotations on a type that stand for several of Jackson. */
  static Stream<Class<?>> bundlesOn(Class<?> type) {
    List<Class<?>> found = new ArrayList<>();
    forEach(type, (note, _) -> found.add(note.annotationType()));
    return found.stream()
        .filter(kind -> kind != type && kind.isAnnotationPresent(JacksonAnnotationsInside.class));
  }

  /** True if an annotation of this type may be why one of its values reads back as another. */
  static boolean mayAlter(Class<?> type) {
    return MAY_ALTER.get(type);
  }

  private static List<Annotation> notHarmless(Class<?> type) {
    List<Annotation> found = new ArrayList<>();
    forEach(type, (note, place) -> found.add(note));
    found.removeIf(note -> HARMLESS.contains(note.annotationType())
        || (note instanceof JsonIgnoreProperties ignored && ignored.value().length == 0));
    return found;
  }

  private static void forEach(Class<?> type, BiConsumer<Annotation, String> found) {
    String name = type.getSimpleName();
    collect(type, name, found);
    for (Field field : type.getDeclaredFields()) {
      collect(field, name + "." + field.getName(), found);
    }
    List<Executable> code = new ArrayList<>(List.of(type.getDeclaredMethods()));
    code.addAll(List.of(type.getDeclaredConstructors()));
    for (Executable each : code) {
      collect(each, each instanceof Constructor<?> ? name : name + "." + each.getName(), found);
      for (Parameter parameter : each.getParameters()) {
        collect(parameter, name + "." + parameter.getName(), found);
      }
    }
    Stream.of(type.getInterfaces()).forEach(parent -> forEach(parent, found));
  }

  /** A sentence to add to Jackson's complaint about a field of an annotated record, or no text. */
  static String adviceOn(JacksonException failure) {
    if (!(failure instanceof MismatchedInputException mismatch)) {
      return "";
    }
    String advice = "";
    for (JacksonException.Reference step : mismatch.getPath()) { // the innermost comes last
      if (step.from() instanceof Class<?> type && type.isRecord()) {
        advice = on(type).isEmpty() ? "" : adviceOn(type, step.getPropertyName());
      }
    }
    return advice;
  }

  private static String adviceOn(Class<?> type, String field) {
    String name = type.getSimpleName();
    boolean isLeftOut = !storedAccessorsOf(type).containsKey(field)
        && Stream.of(type.getRecordComponents())
            .map(TypeForm::nameOf)
            .anyMatch(it -> it.equals(field));
    String wayOut = isLeftOut
        ? "To store the field, remove the annotation. If its value may be lost, give " + name
            + " a @JsonCreator constructor without it, with @JsonProperty(\"NAME\") on each parameter"
        : "Remove the annotation that converts the field, and use another record for your web API";
    return ". " + name + "." + field + " cannot be read with " + String.join(", ", on(type)) + ". "
        + wayOut;
  }

  private static void collect(
      AnnotatedElement element, String place, BiConsumer<Annotation, String> found) {
    for (Annotation note : element.getAnnotations()) {
      Class<?> kind = note.annotationType();
      boolean isOfJackson = kind.isAnnotationPresent(JacksonAnnotation.class)
          || kind.isAnnotationPresent(JacksonAnnotationsInside.class);
      if (isOfJackson && !givesOnlyName(note)) {
        found.accept(note, place);
      }
    }
  }

  private static boolean givesOnlyName(Annotation note) {
    return note instanceof JsonProperty
        && Stream.of(JsonProperty.class.getDeclaredMethods())
            .filter(setting -> setting.getDefaultValue() != null)
            .filter(setting -> !setting.getName().equals("value"))
            .allMatch(
                setting -> Objects.deepEquals(setting.getDefaultValue(), call(setting, note)));
  }

  static List<StoredField> storedFieldsOf(Class<?> type) {
    return STORED_FIELDS.get(type);
  }

  static Map<String, Method> storedAccessorsOf(Class<?> type) {
    Map<String, Method> accessors = new LinkedHashMap<>();
    storedFieldsOf(type).forEach(field -> accessors.put(field.name(), field.accessor()));
    return accessors;
  }

  private static List<StoredField> findStoredFields(Class<?> type) {
    AnnotatedClass owner = withInherited(type);
    JsonIncludeProperties only = owner.getAnnotation(JsonIncludeProperties.class);
    List<StoredField> stored = new ArrayList<>();
    for (RecordComponent field : StoredComponents.of(type)) {
      String name = TypeForm.nameOf(field);
      Annotated accessor = owner.findMethod(field.getName(), new Class<?>[0]);
      JsonIgnoreType onType = withInherited(field.getType()).getAnnotation(JsonIgnoreType.class);
      boolean isIgnored = isIgnored(accessor)
          || StreamSupport.stream(owner.fields().spliterator(), false)
              .anyMatch(it -> it.getName().equals(field.getName()) && isIgnored(it))
          || hiddenBy(owner).contains(name)
          || (only != null && !List.of(only.value()).contains(name))
          || (onType != null && onType.value());
      if (!isIgnored) {
        Method method = field.getAccessor();
        method.setAccessible(true);
        String place = type.getSimpleName() + "." + field.getName();
        stored.add(new StoredField(place, name, method, hiddenBy(accessor)));
      }
    }
    return List.copyOf(stored);
  }

  private static boolean isIgnored(Annotated member) {
    JsonIgnore note = member.getAnnotation(JsonIgnore.class);
    return note != null && note.value();
  }

  /** A field that may still be read or written is only hidden from the web. */
  private static List<String> hiddenBy(Annotated element) {
    JsonIgnoreProperties note = element.getAnnotation(JsonIgnoreProperties.class);
    return note == null || note.allowGetters() || note.allowSetters()
        ? List.of()
        : List.of(note.value());
  }

  private static AnnotatedClass withInherited(Class<?> type) {
    SerializationConfig config = ValueJson.PLAIN.serializationConfig();
    return AnnotatedClassResolver.resolve(config, config.constructType(type), config);
  }

  private static Object call(Method getter, Object owner) {
    try {
      return getter.invoke(owner);
    } catch (ReflectiveOperationException thrown) {
      throw new IllegalArgumentException("cannot call " + getter, thrown);
    }
  }
}
