package dev.understudy.forms.internal;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.util.ClassUtil;

/** The JSON of a type, described without its classes. Describing a type also checks it. */
final class TypeForm {
  enum Kind {
    SCALAR,
    ENUM,
    LIST,
    MAP,
    RECORD,
    SEALED,
    STORED_AS,
    ANNOTATED
  }

  /**
   * One type. A number is the position of another part.
   *
   * @param members its fields, cases or constants, or its element under the empty name
   * @param old the types from which it can be upgraded
   * @param dropped the fields that a rule lets go
   */
  record Part(
      Kind kind,
      String name,
      SortedMap<String, Integer> members,
      List<Integer> old,
      List<String> dropped) {}

  private static final String NONE_DROPPED = ",\"dropped\":[]";

  static final List<Class<?>> SCALARS = List.of(
      String.class,
      Boolean.class,
      Character.class,
      Byte.class,
      Short.class,
      Integer.class,
      Long.class,
      Float.class,
      Double.class,
      boolean.class,
      char.class,
      byte.class,
      short.class,
      int.class,
      long.class,
      float.class,
      double.class,
      byte[].class,
      char[].class,
      BigInteger.class,
      BigDecimal.class,
      UUID.class,
      Duration.class,
      Instant.class,
      LocalDate.class,
      Void.class,
      JsonObject.class,
      JsonArray.class);

  private static final List<String> HARMLESS = List.of(
      "JsonProperty",
      "JsonPropertyOrder",
      "JsonCreator",
      "JsonIgnore",
      "JsonIgnoreProperties",
      "JsonInclude");

  /** The type itself is the first. */
  final List<Part> parts = new ArrayList<>();

  /** Null in the form of another process. */
  final RuleList rules;

  /** The names of types that have the same fields, and that an upgrade tells apart. */
  final List<String> twins;

  /** True if a field or constant is stored under another name than it has in Java. */
  boolean hasOtherNames;

  private final List<JavaType> types = new ArrayList<>();
  private final Map<Integer, FormCodec<Object>> codecs = new TreeMap<>(); // of upgraded parts
  private final String text;

  /** Throws an {@link IllegalArgumentException} that names the field which cannot be read back. */
  TypeForm(JavaType type, String place, RuleList rules) {
    this.rules = rules;
    twins = List.of();
    add(type, place);
    text = ValueJson.text(parts);
  }

  private TypeForm(String form) {
    String whole = form.replaceAll("(\"old\":\\[[\\d,]*])}", "$1" + NONE_DROPPED + "}");
    parts.addAll(List.of(ValueJson.PLAIN.readValue(whole, Part[].class)));
    rules = null;
    twins = List.of();
    text = form;
  }

  TypeForm(TypeForm same, List<String> twins) {
    parts.addAll(same.parts);
    types.addAll(same.types);
    rules = same.rules;
    text = same.text;
    this.twins = twins;
  }

  static TypeForm parse(String form) {
    try {
      return new TypeForm(form);
    } catch (JacksonException cause) {
      throw ValueJson.refusal("not the form of a type", cause);
    }
  }

  @Override
  public String toString() {
    return text;
  }

  /** This form as release 1.0.0 of this library wrote it, which did not tell a list from a set. */
  String coarse() {
    return text.replace(NONE_DROPPED, "").replaceAll("(\"(LIST|MAP)\",\"name\":\")\\w+", "$1");
  }

  static boolean isCoarse(String form) {
    return !form.contains("\"dropped\":[");
  }

  /** This form for a text that it wrote itself, which no upgrade is meant for. */
  TypeForm withoutUpgrades() {
    return parse(text.replaceAll("\"old\":\\[[\\d,]*]", "\"old\":[]"));
  }

  boolean isNumbered() {
    return rules != null && rules.release() > 0;
  }

  boolean has(Class<?> type) {
    return types.stream().anyMatch(own -> boxed(own.getRawClass()) == boxed(type));
  }

  Stream<FormPart> all() {
    return IntStream.range(0, parts.size()).mapToObj(at -> new FormPart(this, at));
  }

  /** The annotations that may change the JSON of this part; none in the form of another process. */
  List<String> annotationsOf(int part) {
    return rules == null ? List.of() : annotationsOf(types.get(part).getRawClass());
  }

  /** The Jackson annotations on today's types, except on those that a codec writes. */
  List<String> annotations() {
    return current().stream()
        .filter(at -> parts.get(at).kind() != Kind.SCALAR && parts.get(at).kind() != Kind.STORED_AS)
        .<Class<?>>map(at -> types.get(at).getRawClass())
        .filter(type -> !type.getName().startsWith("java."))
        .flatMap(type -> JacksonAnnotations.on(type).stream())
        .distinct()
        .toList();
  }

  /** The parts that are no mere old types. */
  List<Integer> current() {
    return reachable(0, part -> part.members().values());
  }

  List<Integer> reachable(int first, Function<Part, Collection<Integer>> next) {
    List<Integer> found = new ArrayList<>(List.of(first));
    for (int i = 0; i < found.size(); i++) {
      next.apply(parts.get(found.get(i))).stream()
          .distinct()
          .filter(at -> !found.contains(at))
          .toList()
          .forEach(found::add);
    }
    return found;
  }

  /** The parts that {@code TypeRules.assuming} names. */
  List<Integer> assumed() {
    return IntStream.range(0, types.size())
        .filter(at -> rules
            .every(RuleList.Assumed.class)
            .anyMatch(it -> types.get(at).hasRawClass(it.type())))
        .boxed()
        .toList();
  }

  Fitting.Fit fit(Object json) {
    return new Fitting(this).fit(0, json);
  }

  /** Runs the application's conversion from an old part to a part of today. It may return JSON. */
  Object upgrade(int old, int part, Object json, UnaryOperator<Object> ifJson) {
    RuleList.Upgrade<?> upgrade =
        upgradesOf(types.get(part)).get(parts.get(part).old().indexOf(old));
    JavaType type;
    Object result;
    try {
      Object value = convert(upgrade, ValueJson.text(json));
      type = boxed(upgrade.type()).isInstance(value) ? types.get(part) : null;
      String written = rules.mapper().writerFor(type).writeValueAsString(value);
      if (type != null) {
        codecOf(part).checkIfAnnotated(value, written);
      }
      result = ValueJson.tree(written);
    } catch (RuntimeException thrown) {
      throw new IllegalArgumentException(
          "the upgrade to " + parts.get(part).name() + " failed with " + thrown, thrown);
    }
    return type == null && result != null ? ifJson.apply(result) : result;
  }

  private synchronized FormCodec<Object> codecOf(int part) {
    return codecs.computeIfAbsent(
        part, at -> new FormCodec<>(factory -> types.get(at), parts.get(at).name(), rules));
  }

  /** The JSON as today's type writes it, or the reason why that cannot read it. */
  Object canonical(int part, Object json) {
    try {
      Object value = rules.mapper().readValue(ValueJson.text(json), types.get(part));
      return ValueJson.tree(rules.mapper().writerFor(types.get(part)).writeValueAsString(value));
    } catch (JacksonException unreadable) {
      return unreadable;
    }
  }

  private <O> Object convert(RuleList.Upgrade<O> upgrade, String json) {
    return upgrade.convert().apply(rules.mapper().readValue(json, upgrade.old()));
  }

  private List<RuleList.Upgrade<?>> upgradesOf(JavaType type) {
    return rules
        .upgrades()
        .filter(upgrade ->
            boxed(type.getRawClass()) == boxed(upgrade.type()) && !type.hasRawClass(upgrade.old()))
        .toList();
  }

  private static Class<?> boxed(Class<?> type) {
    return type.isPrimitive() ? ClassUtil.wrapperType(type) : type;
  }

  private static String nameOf(JavaType type, Kind kind) {
    if (kind != Kind.LIST || type.hasRawClass(Optional.class)) {
      return kind == Kind.MAP ? "Map" : type.getRawClass().getSimpleName();
    }
    return type.isTypeOrSubTypeOf(Set.class) ? "Set" : "List";
  }

  private int add(JavaType type, String place) {
    if (!types.contains(type)) {
      Kind kind = kindOf(type, place);
      List<String> dropped = rules
          .every(RuleList.Dropped.class)
          .filter(rule -> type.hasRawClass(rule.type()))
          .map(RuleList.Dropped::field)
          .sorted()
          .toList();
      Part part = new Part(kind, nameOf(type, kind), new TreeMap<>(), new ArrayList<>(), dropped);
      types.add(type);
      parts.add(part);
      part.members().putAll(membersOf(type, kind, place));
      for (RuleList.Upgrade<?> upgrade : upgradesOf(type)) {
        part.old().add(add(typeOf(upgrade.old()), "the old form of " + place));
      }
    }
    return types.indexOf(type);
  }

  private Kind kindOf(JavaType type, String place) {
    Class<?> raw = type.getRawClass();
    RuleList.Codec<?, ?> codec = rules.codecOf(raw);
    if (codec != null && codec.type() == raw) {
      return Kind.STORED_AS;
    }
    Jackson2Annotations.refuseOn(raw);
    if (SCALARS.contains(raw)) {
      return Kind.SCALAR;
    } else if (raw.isEnum() && codec == null) {
      return Kind.ENUM;
    } else if (raw.isRecord() && codec == null) {
      return annotationsOf(raw).isEmpty() ? Kind.RECORD : Kind.ANNOTATED;
    } else if (type.isContainerType() || raw == Optional.class) {
      return type.isMapLikeType() ? Kind.MAP : Kind.LIST;
    } else if (raw.isSealed() && raw.isInterface()) {
      return Kind.SEALED;
    }
    throw new IllegalArgumentException(Advice.unlisted(place, raw));
  }

  private Map<String, Integer> membersOf(JavaType type, Kind kind, String place) {
    Class<?> raw = type.getRawClass();
    Map<String, Integer> members = new LinkedHashMap<>();
    switch (kind) {
      case SCALAR -> {}
      case STORED_AS ->
        members.put("", add(typeOf(rules.codecOf(raw).stored()), "the stored form of " + place));
      case ENUM -> {
        for (Object constant : raw.getEnumConstants()) {
          members.put(rules.nameOf(constant), 0);
          hasOtherNames |= !rules.nameOf(constant).equals(((Enum<?>) constant).name());
        }
      }
      case LIST, MAP -> {
        if (kind == Kind.MAP) {
          add(type.getKeyType(), "a key of " + place);
          add(type.getContentType(), "an element of " + place);
        }
        members.put("", add(Containers.elementOf(type), "an element of " + place));
        checkContainer(type, place);
      }
      case RECORD, ANNOTATED -> {
        for (RecordComponent field : sorted(StoredComponents.of(raw), RecordComponent::getName)) {
          JavaType fieldType = ValueJson.PLAIN
              .getTypeFactory()
              .resolveMemberType(field.getGenericType(), type.getBindings());
          members.put(nameOf(field), add(fieldType, raw.getSimpleName() + "." + field.getName()));
          hasOtherNames |= !nameOf(field).equals(field.getName());
        }
      }
      case SEALED -> addCases(type, raw, members);
    }
    return members;
  }

  /** JSON tells the cases of a sealed interface apart by their simple names. */
  private void addCases(JavaType family, Class<?> branch, Map<String, Integer> cases) {
    for (Class<?> permitted : sorted(branch.getPermittedSubclasses(), Class::getSimpleName)) {
      if (permitted.isSealed() && permitted.isInterface()) {
        addCases(family, permitted, cases);
        continue;
      }
      JavaType type = permitted.getTypeParameters().length == 0
          ? typeOf(permitted)
          : ValueJson.PLAIN.getTypeFactory().constructSpecializedType(family, permitted, true);
      int part = add(type, "a case of " + branch.getSimpleName());
      Integer namesake = cases.put(permitted.getSimpleName(), part);
      if (namesake != null && namesake != part) {
        throw new IllegalArgumentException(permitted.getName() + " and "
            + types.get(namesake).getRawClass().getName() + " have the same name: rename one");
      }
    }
  }

  private void checkContainer(JavaType type, String place) {
    Class<?> raw = type.getRawClass();
    JavaType key = type.isMapLikeType() ? type.getKeyType() : Containers.elementOf(type);
    String problem = null;
    if (type.isMapLikeType() && key.isArrayType()) {
      problem = "has arrays as keys, which equal no copy: use lists";
    } else if (Stream.of(SortedMap.class, SortedSet.class, PriorityQueue.class)
            .anyMatch(type::isTypeOrSubTypeOf)
        && !isComparable(key.getRawClass())) {
      problem = "is sorted, and a comparator is not stored: make " + key.toCanonical()
          + " Comparable, or declare a List, Set or Map";
    } else if (!raw.getName().startsWith("java.") && hasOwnState(raw)) {
      problem = "has fields next to its elements, which would be lost: use a record";
    } else if (!raw.isArray()
        && !List.of(List.class, Map.class).contains(raw)
        && !canCreate(type)) {
      problem = "cannot be created when it is read: declare a List, Set or Map";
    }
    if (problem != null) {
      throw new IllegalArgumentException(place + ", a " + raw.getName() + ", " + problem);
    }
  }

  private boolean canCreate(JavaType type) {
    try {
      return rules.mapper().readValue("[]", type) != null;
    } catch (JacksonException noConstructor) {
      return false;
    }
  }

  private static boolean hasOwnState(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .anyMatch(field ->
            (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL | Modifier.TRANSIENT)) == 0);
  }

  private static boolean isComparable(Class<?> type) {
    return Comparable.class.isAssignableFrom(type)
        || (type.isSealed()
            && Stream.of(type.getPermittedSubclasses()).allMatch(TypeForm::isComparable));
  }

  /** Only Jackson knows the JSON of a record whose annotations change it. */
  private static List<String> annotationsOf(Class<?> type) {
    return Stream.<AnnotatedElement[]>of(
            new Class<?>[] {type}, type.getDeclaredMethods(), type.getDeclaredConstructors())
        .flatMap(Stream::of)
        .flatMap(element -> Stream.of(element.getAnnotations()))
        .filter(note -> note.annotationType().isAnnotationPresent(JacksonAnnotation.class))
        .map(note -> note.annotationType().getSimpleName())
        .filter(name -> !HARMLESS.contains(name))
        .distinct()
        .toList();
  }

  static String nameOf(RecordComponent field) {
    JsonProperty note = field.getAccessor().getAnnotation(JsonProperty.class);
    return note == null || note.value().isEmpty() ? field.getName() : note.value();
  }

  /** The order of declarations does not change a form. */
  private static <E> List<E> sorted(E[] all, Function<E, String> name) {
    return Arrays.stream(all).sorted(Comparator.comparing(name)).toList();
  }

  private static JavaType typeOf(Class<?> type) {
    return ValueJson.PLAIN.constructType(type);
  }
}
