package dev.understudy.cluster.internal.codec;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;

/**
 * Writes a JsonObject as {@code {"map":{...}}} and a JsonArray as {@code {"list":[...]}}, which Jackson
 * reads through their getters. Inside, everything is as Vert.x would write it.
 */
final class VertxJson extends ValueSerializer<Object> {
  static boolean isOne(Object value) {
    return value instanceof JsonObject || value instanceof JsonArray;
  }

  /** The same JSON in new maps and lists. As in Vert.x, a time, an enum and bytes are texts. */
  static Object plain(Object value) {
    if (value instanceof JsonObject object) {
      Map<String, Object> fields = new LinkedHashMap<>();
      object.forEach(field -> fields.put(field.getKey(), plain(field.getValue())));
      return fields;
    } else if (value instanceof JsonArray array) {
      List<Object> elements = new ArrayList<>();
      array.forEach(element -> elements.add(plain(element)));
      return elements;
    }
    return value;
  }

  @Override
  public void serialize(Object json, JsonGenerator to, SerializationContext context) {
    to.writeStartObject();
    context.defaultSerializeProperty(json instanceof JsonObject ? "map" : "list", plain(json), to);
    to.writeEndObject();
  }
}
