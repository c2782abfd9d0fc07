package dev.understudy.storage.internal;

import dev.understudy.launch.internal.EditedJson;
import dev.understudy.launch.internal.EditedText;
import dev.understudy.launch.internal.PlainJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.CharacterCodingException;
import java.util.zip.CRC32C;
import tools.jackson.databind.JsonNode;

/** The checksum of a small JSON file: a last field, with the CRC32C of all the others. */
public final class JsonSeal {
  private static final String FIELD = "crc32c";

  private JsonSeal() {}

  /** This JSON object with its checksum. */
  public static Buffer sealed(Buffer json) {
    JsonObject content = new JsonObject(json);
    content.remove(FIELD);
    CRC32C crc = new CRC32C();
    crc.update(bytesOf(content).getBytes());
    return bytesOf(content.put(FIELD, "%08x".formatted(crc.getValue())));
  }

  /** Not by Vert.x, whose bytes depend on the application's Jackson and its settings. */
  private static Buffer bytesOf(JsonObject parsed) {
    return Buffer.buffer(PlainJson.MAPPER.writeValueAsBytes(parsed.getMap()));
  }

  /** The content without its checksum, which earlier releases did not write. Refuses damage. */
  public static JsonObject opened(byte[] file) {
    EditedJson json = json(file);
    JsonNode tree = json.tree();
    if (!tree.isObject()) {
      throw json.wrong("", "it is no JSON object");
    }
    JsonObject content = new JsonObject(tree.toString());
    Buffer found = bytesOf(content);
    if (content.remove(FIELD) != null && !sealed(found).equals(found)) {
      throw new IllegalArgumentException("it does not match its checksum");
    }
    return content;
  }

  /** The file as its editor sees it, with lines. An operator may edit it without the checksum. */
  public static EditedJson json(byte[] file) {
    try {
      return new EditedJson(
          EditedText.decode(file),
          (line, problem) -> new IllegalArgumentException("line " + line + ": " + problem));
    } catch (CharacterCodingException other) {
      throw new IllegalArgumentException("it is not text in UTF-8", other);
    }
  }
}
