package dev.understudy.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/** Turns HTTP requests into commands of the key-value store, and outcomes into status codes. */
final class KeyValueRoutes {
  static final int MOST_KEY_BYTES = 1 << 10;

  /** As JSON. With the name of its client, a command has to fit in a request between processes. */
  static final int MOST_COMMAND_BYTES = 31 << 10;

  private static final String CAS_BODY =
      "the body must be {\"expected\": TEXT or null, \"value\": TEXT}";
  private static final JsonMapper STRICT = JsonMapper.builder()
      .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
      .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
      .build();

  private final RecordCodec codec = new RecordCodec();
  private final Function<Command, Future<Outcome<String>>> store;

  KeyValueRoutes(Function<Command, Future<Outcome<String>>> store) {
    this.store = store;
  }

  void addTo(GuardedServer server) {
    server
        .on("GET", "/kv/*", this::onGet)
        .on(
            "PUT",
            "/kv/*",
            exchange -> write(exchange, new Command.Put(key(exchange), body(exchange))))
        .on("DELETE", "/kv/*", exchange -> write(exchange, new Command.Delete(key(exchange))))
        .on("POST", "/cas/*", this::onCompareAndSet);
  }

  private void onGet(Exchange exchange) {
    execute(exchange, new Command.Get(key(exchange)), value -> {
      if (value == null) {
        exchange.refuse(404, "there is no such key");
      } else {
        exchange.send(200, value);
      }
    });
  }

  private void write(Exchange exchange, Command command) {
    execute(exchange, command, previous -> exchange.send(200, JsonObject.of("previous", previous)));
  }

  private void onCompareAndSet(Exchange exchange) {
    Command.CompareAndSet command = compareAndSet(key(exchange), body(exchange));
    execute(exchange, command, found -> {
      if (Objects.equals(found, command.expected())) {
        exchange.send(200, JsonObject.of("previous", found));
      } else {
        exchange.send(
            409, JsonObject.of("refused", "the value is not as expected", "found", found));
      }
    });
  }

  private void execute(Exchange exchange, Command command, Consumer<String> onResult) {
    int bytes = codec.encode(command, Command.class).length();
    if (bytes > MOST_COMMAND_BYTES) {
      exchange.refuse(
          413,
          "key and values have " + bytes + " bytes as JSON, and may have " + MOST_COMMAND_BYTES
              + ": split the value");
      return;
    }
    store.apply(command).otherwise(bug -> Outcome.unknown(bug.toString())).onSuccess(outcome -> {
      if (outcome instanceof Outcome.Ok<String> ok) {
        onResult.accept(ok.value());
      } else if (outcome instanceof Outcome.Fail<String> fail) {
        exchange.refuse(503, fail.reason());
      } else if (outcome instanceof Outcome.Unknown<String> unknown) {
        exchange.send(504, JsonObject.of("unknown", unknown.reason()));
      }
    });
  }

  private static Command.CompareAndSet compareAndSet(String key, String body) {
    try {
      JsonNode json = STRICT.readTree(body.replaceFirst("^\uFEFF", ""));
      JsonNode expected = json.path("expected");
      JsonNode value = json.path("value");
      if (json.size() == 2 && isText(value) && (expected.isNull() || isText(expected))) {
        return new Command.CompareAndSet(key, expected.textValue(), value.textValue());
      }
      throw new IllegalArgumentException(CAS_BODY);
    } catch (JsonProcessingException noJson) {
      throw new IllegalArgumentException(CAS_BODY, noJson);
    }
  }

  /** JSON can spell half a surrogate pair, which UTF-8 cannot store. */
  private static boolean isText(JsonNode value) {
    return value.isTextual() && UTF_8.newEncoder().canEncode(value.textValue());
  }

  /** The path after its first segment. Only percent signs are decoded, so "a+b//c" stays as it is. */
  private static String key(Exchange exchange) {
    if (exchange.request().query() != null) {
      // To ignore "?expected=x" would turn an intended condition into an unconditional write.
      throw new IllegalArgumentException("this route has no parameters: write ? in a key as %3F");
    }
    String path = exchange.request().path();
    String typed = path.substring(path.indexOf('/', 1) + 1).replace("+", "%2B");
    if (typed.replaceAll("%\\p{XDigit}{2}", "").contains("%")) {
      throw new IllegalArgumentException("write % in a key as %25");
    }
    byte[] key = URLDecoder.decode(typed, ISO_8859_1).getBytes(ISO_8859_1);
    if (key.length < 1 || key.length > MOST_KEY_BYTES) {
      throw new IllegalArgumentException(
          "the key has " + key.length + " bytes: give one of 1 to " + MOST_KEY_BYTES);
    }
    return text("key", key);
  }

  private static String body(Exchange exchange) {
    return text("body", exchange.body().getBytes());
  }

  private static String text(String what, byte[] bytes) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException wrong) {
      throw new IllegalArgumentException(
          "the " + what + " is not UTF-8: convert text to it, and other data to Base64", wrong);
    }
  }
}
