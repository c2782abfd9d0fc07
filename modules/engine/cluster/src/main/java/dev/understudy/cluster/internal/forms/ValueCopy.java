package dev.understudy.cluster.internal.forms;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the value that reading a value's JSON would give, at a fraction of the cost. It runs the same
 * accessors, constructors and codecs, on the same classes of collections, but writes and parses no text.
 * Only a part that it cannot be sure of, such as a record with a converting annotation, goes through
 * JSON. A part that comes back unchanged and is immutable is shared, so that it needs neither memory
 * nor a comparison.
 */
@SuppressWarnings("ReferenceEquality") // a copy that is the same object is unchanged
final class ValueCopy {
  /** Copies the values of one declared type. They are not null. */
  private interface Copier {
    Object copy(Object value) throws Exception;
  }

  /** A declared type, whose copier is made for its first value, because types may be recursive. */
  private final class Slot {
    private final JavaType type;
    private Copier copier;

    Slot(JavaType type) {
      this.type = type;
    }

    Copier copier() throws IOException {
      if (copier == null) {
        copier = copierOf(type);
      }
      return copier;
    }

    Object copy(Object value) throws Exception {
      return value == null ? null : copier().copy(value);
    }
  }

  private static final Copier SHARE = value -> value;
  private static final int MIN_DEFERRED = 1000; // elements

  private final JavaType root; // which no constructor gets
  private final RuleList rules;
  private final JsonMapper mapper;
  private final DeserializationContext context;
  private final Map<JavaType, Slot> slots = new LinkedHashMap<>();

  private ValueCopy(JavaType root, RuleList rules) {
    this.root = root;
    this.rules = rules;
    mapper = rules.mapper();
    context = ((DefaultDeserializationContext) mapper.getDeserializationContext())
        .createDummyInstance(mapper.getDeserializationConfig());
  }

  /** The copy; empty if the value is null or something throws. Then only its JSON can tell. */
  static Optional<Object> of(Object value, JavaType type, RuleList rules) {
    try {
      return Optional.ofNullable(new ValueCopy(type, rules).slotOf(type).copy(value));
    } catch (Exception unreadable) {
      return Optional.empty();
    }
  }

  private Slot slotOf(JavaType type) {
    return slots.computeIfAbsent(type, Slot::new);
  }

  private Copier copierOf(JavaType type) throws IOException {
    Class<?> raw = type.getRawClass();
    RuleList.Codec<?, ?> codec = rules.codecOf(raw);
    if (codec != null) {
      return codec.type() == raw ? ofCodec(codec) : throughJson(type);
    } else if (raw == JsonObject.class || raw == JsonArray.class) {
      return throughJson(type);
    } else if (raw.isArray()) {
      return ofArray(type);
    } else if (TypeForm.SCALARS.contains(raw)) {
      return SHARE;
    } else if (raw == Optional.class) {
      Slot content = slotOf(Containers.elementOf(type));
      return value -> Optional.ofNullable(content.copy(((Optional<?>) value).orElse(null)));
    } else if (type.isContainerType()) {
      return ofContainer(type);
    } else if (raw.isEnum()) {
      return JacksonAnnotations.mayAlter(raw) ? remembered(throughJson(type)) : SHARE;
    } else if (!JacksonAnnotations.convertNothing(raw)) {
      return throughJson(type);
    }
    return raw.isRecord() ? ofRecord(type) : ofCases(type);
  }

  private Copier throughJson(JavaType type) {
    ObjectWriter writer = mapper.writerFor(type);
    ObjectReader reader = mapper.readerFor(type);
    return value -> reader.readValue(writer.writeValueAsString(value));
  }

  private static Copier remembered(Copier ofConstants) {
    Map<Object, Object> copies = new LinkedHashMap<>();
    return constant -> {
      if (!copies.containsKey(constant)) {
        copies.put(constant, ofConstants.copy(constant));
      }
      return copies.get(constant);
    };
  }

  /** The library's own codecs are for immutable types, and lose nothing. */
  private Copier ofCodec(RuleList.Codec<?, ?> codec) {
    if (RuleList.DEFAULTS.codecs.contains(codec)) {
      return SHARE;
    }
    Slot stored = slotOf(mapper.constructType(codec.stored()));
    return value -> {
      Object form = stored.copy(codec.store(value));
      return form == null ? null : codec.load(form);
    };
  }

  private Copier ofCases(JavaType family) {
    Map<Class<?>, Slot> cases = new LinkedHashMap<>();
    return value -> {
      Class<?> type =
          value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
      return cases.computeIfAbsent(type, it -> slotOfCase(family, it)).copy(value);
    };
  }

  private Slot slotOfCase(JavaType family, Class<?> type) {
    return slotOf(mapper.getTypeFactory().constructSpecializedType(family, type, true));
  }

  /** Jackson says which constructor it would call, and with which accessors' results. */
  private Copier ofRecord(JavaType type) throws IOException {
    if (!(context.findNonContextualValueDeserializer(type) instanceof BeanDeserializer reader)
        || !reader.getValueInstantiator().canCreateFromObjectWith()
        || reader.getValueInstantiator().canCreateUsingDelegate()) {
      return throughJson(type);
    }
    Map<String, BeanPropertyWriter> written = new LinkedHashMap<>();
    mapper
        .getSerializerProviderInstance()
        .findValueSerializer(type)
        .properties()
        .forEachRemaining(field -> written.put(field.getName(), (BeanPropertyWriter) field));
    ValueInstantiator constructor = reader.getValueInstantiator();
    List<Argument> arguments = new ArrayList<>();
    for (SettableBeanProperty parameter : constructor.getFromObjectArguments(context.getConfig())) {
      BeanPropertyWriter accessor = written.get(parameter.getName());
      if (accessor == null
          ? !isWriteOnlyText(type, parameter)
          : !accessor.getType().equals(parameter.getType())) {
        return throughJson(type);
      }
      arguments.add(new Argument(accessor, slotOf(parameter.getType())));
    }
    if (arguments.stream().filter(it -> it.accessor() != null).count() < written.size()) {
      return throughJson(type);
    }
    boolean isWhole = written.size() == type.getRawClass().getRecordComponents().length;
    return value -> copyRecord(value, constructor, arguments, isWhole);
  }

  /** A string that is not written reads back as null, unless it is ignored: that is unreadable. */
  private static boolean isWriteOnlyText(JavaType type, SettableBeanProperty unwritten) {
    return unwritten.getType().hasRawClass(String.class)
        && JacksonAnnotations.isWriteOnly(unwritten.getAnnotation(JsonProperty.class))
        && JacksonAnnotations.storedAccessorsOf(type.getRawClass())
            .containsKey(unwritten.getName());
  }

  /** A parameter of a constructor. Its accessor is null if the field is not written. */
  private record Argument(BeanPropertyWriter accessor, Slot slot) {
    Object of(Object record) throws Exception {
      return accessor == null ? null : accessor.get(record);
    }
  }

  private Object copyRecord(
      Object value, ValueInstantiator constructor, List<Argument> arguments, boolean isWhole)
      throws Exception {
    Object[] fields = new Object[arguments.size()];
    boolean isUnchanged = isWhole;
    for (int i = 0; i < fields.length; i++) {
      Object field = arguments.get(i).of(value);
      fields[i] = arguments.get(i).slot().copy(field);
      isUnchanged &= fields[i] == field;
    }
    Object copy = constructor.createFromObjectWith(context, fields);
    for (int i = 0; isUnchanged && i < fields.length; i++) {
      Object field = arguments.get(i).of(copy);
      isUnchanged = field == fields[i]
          || (arguments.get(i).slot().type.isPrimitive() && field.equals(fields[i]));
    }
    return isUnchanged ? value : copy;
  }

  private Copier ofArray(JavaType type) {
    Class<?> component = type.getRawClass().getComponentType();
    Slot element = slotOf(type.getContentType());
    return value -> {
      int length = Array.getLength(value);
      Object copy = Array.newInstance(component, length);
      System.arraycopy(value, 0, copy, 0, length);
      for (int i = 0; copy instanceof Object[] elements && i < length; i++) {
        elements[i] = element.copy(elements[i]);
      }
      return copy;
    };
  }

  /** A container is never shared, because a constructor may change the one that it gets. */
  private Copier ofContainer(JavaType type) throws IOException {
    Copier inJson = throughJson(type);
    Class<?> read = mapper.readValue("[]", type).getClass();
    Optional<Constructor<?>> empty = Stream.of(read.getConstructors())
        .filter(it -> it.getParameterCount() == 0 && read.getName().startsWith("java."))
        .findFirst();
    if (empty.isEmpty()) {
      return inJson;
    }
    boolean keepsSize = keepsSize(type);
    Slot content = slotOf(type.getContentType());
    Slot key = type.isMapLikeType() ? slotOf(type.getKeyType()) : null;
    Copier whole = value -> key == null
        ? copyElements((Collection<?>) value, empty.get().newInstance(), content)
        : copyEntries((Map<?, ?>) value, empty.get().newInstance(), key, content);
    boolean canDefer = keepsSize && (type.isInterface() || type.equals(root));
    return value -> {
      if (rules.codecOf(value.getClass()) != null) {
        return inJson.copy(value);
      }
      Collection<?> elements = key == null ? (Collection<?>) value : ((Map<?, ?>) value).values();
      if (!canDefer || elements.size() < MIN_DEFERRED) {
        return whole.copy(value);
      }
      DeferredCopy deferred = new DeferredCopy(value, rules, () -> whole.copy(value));
      for (Object element : elements) {
        deferred.compare(element, content.copy(element));
      }
      return deferred.as(type.isInterface() ? type.getRawClass() : Collection.class);
    };
  }

  /** False if two keys or elements could become one in the copy. */
  private boolean keepsSize(JavaType type) throws IOException {
    JavaType key = type.isMapLikeType() ? type.getKeyType() : type.getContentType();
    return type.isTypeOrSubTypeOf(List.class) || (Containers.isName(key) && copierOf(key) == SHARE);
  }

  @SuppressWarnings("unchecked") // it is empty
  private static Object copyElements(Collection<?> elements, Object empty, Slot element)
      throws Exception {
    Collection<Object> copy = (Collection<Object>) empty;
    for (Object each : elements) {
      copy.add(element.copy(each));
    }
    checkSize(elements.size(), copy.size());
    return copy;
  }

  @SuppressWarnings("unchecked") // it is empty
  private static Object copyEntries(Map<?, ?> entries, Object empty, Slot key, Slot content)
      throws Exception {
    Map<Object, Object> copy = (Map<Object, Object>) empty;
    if (key.copier() == SHARE && copy instanceof TreeMap<?, ?>) {
      copy.putAll(entries); // needs no comparisons if they are sorted alike
      for (Map.Entry<Object, Object> entry : copy.entrySet()) {
        entry.setValue(content.copy(entry.getValue()));
      }
    } else {
      for (Map.Entry<?, ?> entry : entries.entrySet()) {
        copy.put(key.copy(entry.getKey()), content.copy(entry.getValue()));
      }
    }
    checkSize(entries.size(), copy.size());
    return copy;
  }

  private static void checkSize(int stored, int read) {
    if (read != stored) {
      throw new IllegalArgumentException("only " + read + " of " + stored + " elements are kept");
    }
  }
}
