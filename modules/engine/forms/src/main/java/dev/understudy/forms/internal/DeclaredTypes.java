package dev.understudy.forms.internal;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.ResolvableSerializer;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Refuses a value that is not of its declared type, which an unchecked conversion can put into a list or
 * a map. Jackson does that for most types. But it would write any such {@code Boolean} as false, cut
 * off a {@code Byte} or the key of a map, and take the enum constant with the same ordinal. And it would
 * write anything as a {@code Character}, a {@code UUID} key or a record without components.
 */
public final class DeclaredTypes extends BeanSerializerModifier {
  /** The attribute of a writer that leaves this check out. */
  static final String UNCHECKED = "unchecked";

  private static final long serialVersionUID = 1;
  private static final List<Class<?>> SCALARS = List.of(Boolean.class, Byte.class, Character.class);

  DeclaredTypes() {}

  /** A sentence to follow the message of a writer that has met such a value; else "". */
  public static String adviceOn(IOException failure) {
    if (!(failure instanceof JsonMappingException mapping)
        || !(failure.getCause() instanceof ClassCastException)) {
      return "";
    }
    String place = mapping.getPath().stream()
        .map(step -> step.getIndex() < 0 ? step.getFieldName() : String.valueOf(step.getIndex()))
        .collect(Collectors.joining("/", "/", ""));
    return ". That is at " + place + ". If it comes from an unchecked conversion, such as that of"
        + " JsonArray.getList(), convert each element to the declared type";
  }

  @Override
  public JsonSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription bean, JsonSerializer<?> usual) {
    Class<?> type = bean.getBeanClass() == boolean.class ? Boolean.class : bean.getBeanClass();
    boolean isEmptyRecord = type.isRecord() && type.getRecordComponents().length == 0;
    return SCALARS.contains(type) || type.isEnum() || isEmptyRecord
        ? new Checking(type, usual)
        : usual;
  }

  @Override
  public JsonSerializer<?> modifyKeySerializer(
      SerializationConfig config, JavaType key, BeanDescription bean, JsonSerializer<?> usual) {
    return key.isEnumType() || key.isTypeOrSubTypeOf(Number.class) || key.hasRawClass(UUID.class)
        ? new Checking(key.getRawClass(), usual)
        : usual;
  }

  private static final class Checking extends JsonSerializer<Object>
      implements ContextualSerializer, ResolvableSerializer {
    private final Class<?> type;
    private final JsonSerializer<Object> usual;

    @SuppressWarnings("unchecked") // it gets only what it got without this class
    Checking(Class<?> type, JsonSerializer<?> usual) {
      this.type = type;
      this.usual = (JsonSerializer<Object>) usual;
    }

    @Override
    public void serialize(Object value, JsonGenerator to, SerializerProvider provider)
        throws IOException {
      usual.serialize(checked(value, provider), to, provider);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator to, SerializerProvider provider, TypeSerializer names)
        throws IOException {
      usual.serializeWithType(checked(value, provider), to, provider, names);
    }

    private Object checked(Object value, SerializerProvider provider) {
      return type.isInstance(value) || provider.getAttribute(UNCHECKED) != null
          ? value
          : type.cast(value);
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty field)
        throws JsonMappingException {
      return new Checking(type, provider.handlePrimaryContextualization(usual, field));
    }

    @Override
    public void resolve(SerializerProvider provider) throws JsonMappingException {
      if (usual instanceof ResolvableSerializer unresolved) {
        unresolved.resolve(provider);
      }
    }

    @Override
    public JsonSerializer<Object> unwrappingSerializer(NameTransformer names) {
      return usual.unwrappingSerializer(names);
    }
  }
}
