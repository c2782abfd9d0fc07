package dev.understudy.forms.internal;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.util.NameTransformer;

/**
 * Refuses a value that is not of its declared type, which an unchecked conversion can put into a list or
 * a map. Jackson does that for most types. But it would write any such {@code Boolean} as false, cut
 * off a {@code Byte} or the key of a map, and take the enum constant with the same ordinal. And it would
 * write anything as a {@code Character}, a {@code UUID} key or a record without components.
 */
public final class DeclaredTypes extends ValueSerializerModifier {
  /** The attribute of a writer that leaves this check out. */
  static final String UNCHECKED = "unchecked";

  private static final long serialVersionUID = 1;
  private static final List<Class<?>> SCALARS = List.of(Boolean.class, Byte.class, Character.class);

  DeclaredTypes() {}

  /** A sentence to follow the message of a writer that has met such a value; else "". */
  public static String adviceOn(JacksonException failure) {
    if (!(failure.getCause() instanceof ClassCastException)) {
      return "";
    }
    String place = failure.getPath().stream()
        .map(step -> step.getIndex() < 0 ? step.getPropertyName() : String.valueOf(step.getIndex()))
        .collect(Collectors.joining("/", "/", ""));
    return ". That is at " + place + ". If it comes from an unchecked conversion, such as that of"
        + " JsonArray.getList(), convert each element to the declared type";
  }

  @Override
  public ValueSerializer<?> modifySerializer(
      SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> usual) {
    Class<?> type = bean.getBeanClass() == boolean.class ? Boolean.class : bean.getBeanClass();
    boolean isEmptyRecord = type.isRecord() && type.getRecordComponents().length == 0;
    return SCALARS.contains(type) || type.isEnum() || isEmptyRecord
        ? new Checking(type, usual)
        : usual;
  }

  @Override
  public ValueSerializer<?> modifyKeySerializer(
      SerializationConfig config,
      JavaType key,
      BeanDescription.Supplier bean,
      ValueSerializer<?> usual) {
    return key.isEnumType() || key.isTypeOrSubTypeOf(Number.class) || key.hasRawClass(UUID.class)
        ? new Checking(key.getRawClass(), usual)
        : usual;
  }

  private static final class Checking extends ValueSerializer<Object> {
    private final Class<?> type;
    private final ValueSerializer<Object> usual;

    @SuppressWarnings("unchecked") // it gets only what it got without this class
    Checking(Class<?> type, ValueSerializer<?> usual) {
      this.type = type;
      this.usual = (ValueSerializer<Object>) usual;
    }

    @Override
    public void serialize(Object value, JsonGenerator to, SerializationContext context) {
      usual.serialize(checked(value, context), to, context);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator to, SerializationContext context, TypeSerializer names) {
      usual.serializeWithType(checked(value, context), to, context, names);
    }

    private Object checked(Object value, SerializationContext context) {
      return type.isInstance(value) || context.getAttribute(UNCHECKED) != null
          ? value
          : type.cast(value);
    }

    @Override
    public ValueSerializer<?> createContextual(SerializationContext context, BeanProperty field) {
      return new Checking(type, context.handlePrimaryContextualization(usual, field));
    }

    @Override
    public void resolve(SerializationContext context) {
      usual.resolve(context);
    }

    @Override
    public ValueSerializer<Object> unwrappingSerializer(NameTransformer names) {
      return usual.unwrappingSerializer(names);
    }
  }
}
