package dev.understudy.cluster.internal.codec;

import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import java.util.function.BiFunction;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/**
 * The JSON of an {@link Outcome} that is not ok. It has its cause on a node's disk, and nowhere else.
 * A missing cause is {@link Cause#OTHER}.
 */
final class OutcomeJson {
  private static final String CAUSE = "cause";

  private record WithoutCause(String reason) {}

  private OutcomeJson() {}

  static SimpleModule module() {
    SimpleModule module = new SimpleModule("outcomes");
    add(module, Outcome.Fail.class, fail -> fail.reason(), Outcome.Fail::new);
    add(module, Outcome.Unknown.class, unknown -> unknown.reason(), Outcome.Unknown::new);
    return module;
  }

  static ObjectWriter withCauses(ObjectWriter writer) {
    return writer.withAttribute(OutcomeJson.class, true);
  }

  private static <T> void add(
      SimpleModule module,
      Class<T> type,
      Function<T, String> reason,
      BiFunction<Cause, String, T> create) {
    module.addSerializer(type, new StdScalarSerializer<T>(type) {
      @Override
      public void serialize(T outcome, JsonGenerator to, SerializationContext context) {
        Cause cause = ((Outcome<?>) outcome).cause();
        to.writeStartObject();
        to.writeStringProperty("reason", reason.apply(outcome));
        if (cause != Cause.OTHER && context.getAttribute(OutcomeJson.class) != null) {
          context.defaultSerializeProperty(CAUSE, cause, to);
        }
        to.writeEndObject();
      }
    });
    module.addDeserializer(type, new StdScalarDeserializer<T>(type) {
      @Override
      public T deserialize(JsonParser from, DeserializationContext context) {
        JsonNode json = context.readTree(from);
        JsonNode cause = json instanceof ObjectNode fields ? fields.remove(CAUSE) : null;
        return create.apply(
            cause == null ? Cause.OTHER : context.readTreeAsValue(cause, Cause.class),
            context.readTreeAsValue(json, WithoutCause.class).reason());
      }
    });
  }
}
