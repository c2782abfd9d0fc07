package dev.understudy.forms.internal;

import dev.understudy.launch.internal.PlainJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import tools.jackson.core.Base64Variants;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.impl.UnsupportedTypeSerializer;

/**
 * Writes the content of a JsonObject or a JsonArray. Their own {@code encode} would not do: its text
 * depends on the application's Jackson and its settings.
 */
final class JsonValues {
  private static final JsonMapper AS_VERTX = PlainJson.builder()
      .defaultBase64Variant(Base64Variants.MODIFIED_FOR_URL)
      .addModule(Months.module())
      .addModule(new SimpleModule()
          .addSerializer(ValueJson.writer(JsonObject.class, JsonObject::getMap))
          .addSerializer(ValueJson.writer(JsonArray.class, JsonArray::getList))
          .addSerializer(ValueJson.writer(Buffer.class, Buffer::getBytes))
          .addSerializer(ValueJson.writer(Instant.class, Instant::toString))
          .setSerializerModifier(new NoTimes()))
      .build();

  private JsonValues() {}

  /** As maps, lists and scalars. */
  static Object treeOf(Object objectOrArray) {
    return ValueJson.tree(AS_VERTX.writeValueAsString(objectOrArray));
  }

  /** Jackson would turn a date into a list of numbers, which nobody reads as a date again. */
  private static final class NoTimes extends ValueSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public ValueSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> usual) {
      Class<?> type = bean.getBeanClass();
      boolean isLost = type.getName().matches("java\\.(time\\.|util\\.Optional).*");
      return isLost && type != Instant.class && !type.isEnum()
          ? new UnsupportedTypeSerializer(
              bean.getType(),
              "a " + type.getSimpleName() + " is no JSON value: put it in as a text")
          : usual;
    }
  }
}
