package dev.understudy.cluster.internal.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import java.io.IOException;
import java.util.function.BiFunction;
import java.util.function.Function;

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
      private static final long serialVersionUID = 1;

      @Override
      public void serialize(T outcome, JsonGenerator to, SerializerProvider provider)
          throws IOException {
        Cause cause = ((Outcome<?>) outcome).cause();
        to.writeStartObject();
        to.writeStringField("reason", reason.apply(outcome));
        if (cause != Cause.OTHER && provider.getAttribute(OutcomeJson.class) != null) {
          provider.defaultSerializeField(CAUSE, cause, to);
        }
        to.writeEndObject();
      }
    });
    module.addDeserializer(type, new StdScalarDeserializer<T>(type) {
      private static final long serialVersionUID = 1;

      @Override
      public T deserialize(JsonParser from, DeserializationContext context) throws IOException {
        JsonNode json = context.readTree(from);
        JsonNode cause = json instanceof ObjectNode fields ? fields.remove(CAUSE) : null;
        return create.apply(
            cause == null ? Cause.OTHER : context.readTreeAsValue(cause, Cause.class),
            context.readTreeAsValue(json, WithoutCause.class).reason());
      }
    });
  }
}
