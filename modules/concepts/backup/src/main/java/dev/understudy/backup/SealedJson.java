package dev.understudy.backup;

import dev.understudy.launch.internal.EditedText;
import dev.understudy.launch.internal.PlainJson;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes records as JSON whose last field is the SHA-256 of everything before it, so that a damaged
 * text is refused. This does not detect forgery, because anybody who can change the text can also
 * calculate the hash.
 */
final class SealedJson {
  private static final String LINE = "\n";
  private static final String INDENT = "  ";
  private static final JsonMapper MAPPER = PlainJson.builder()
      .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
      .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
      .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
      .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
      .build();
  private static final ObjectWriter WRITER = MAPPER
      .writer()
      .with(new DefaultPrettyPrinter()
          .withObjectIndenter(new DefaultIndenter(INDENT, LINE))
          .withArrayIndenter(new DefaultIndenter(INDENT, LINE)));

  private SealedJson() {}

  /** Writes a record; the first field names the schema. */
  static Buffer write(String schema, Record fields) {
    ObjectNode node = MAPPER.createObjectNode().put("schema", schema);
    node.setAll(MAPPER.<ObjectNode>valueToTree(fields));
    String text = WRITER.writeValueAsString(node);
    String body = text.substring(0, text.length() - (LINE + "}").length());
    return Buffer.buffer(body + seal(body));
  }

  /**
   * Reads a record that {@link #write} has written.
   *
   * @param name the name of the file, for messages
   * @param optional the texts that are "" if they are missing
   * @throws RefusedBackupException if the text has changed since, or has another schema
   */
  static <T extends Record> T read(
      String name, Buffer bytes, String schema, Class<T> type, String... optional) {
    String text = bytes.toString(StandardCharsets.UTF_8);
    String body = text.substring(0, Math.max(0, text.length() - seal("").length()));
    if (!Buffer.buffer(body + seal(body)).equals(bytes)) {
      throw RefusedBackupException.damaged(
          "%s is altered: it does not match the checksum at its end", name);
    }
    try {
      JsonNode node = MAPPER.readTree(text);
      String found = node.path("schema").asString("");
      if (!found.equals(schema)) {
        throw RefusedBackupException.damaged(
            "%s has the schema \"%s\"; this version reads \"%s\"", name, found, schema);
      }
      for (String field : optional) {
        ((ObjectNode) node).put(field, node.path(field).asString(""));
      }
      return MAPPER.treeToValue(node, type);
    } catch (JacksonException wrong) {
      throw RefusedBackupException.damaged(
          "%s cannot be read: %s", name, EditedText.jsonProblem(wrong.getOriginalMessage()));
    }
  }

  private static String seal(String body) {
    String sha256 = Sha256.of(Buffer.buffer(body));
    return "," + LINE + INDENT + "\"sha256\" : \"" + sha256 + "\"" + LINE + "}" + LINE;
  }
}
