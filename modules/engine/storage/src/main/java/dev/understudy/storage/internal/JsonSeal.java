package dev.understudy.storage.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.zip.CRC32C;

/** The checksum of a small JSON file: a last field, with the CRC32C of all the others. */
public final class JsonSeal {
  private static final String FIELD = "crc32c";

  private JsonSeal() {}

  /** This JSON object with its checksum. */
  public static Buffer sealed(Buffer json) {
    JsonObject content = new JsonObject(json);
    content.remove(FIELD);
    CRC32C crc = new CRC32C();
    crc.update(content.toBuffer().getBytes());
    return content.put(FIELD, "%08x".formatted(crc.getValue())).toBuffer();
  }

  /** The content without its checksum, which earlier releases did not write. Refuses damage. */
  public static JsonObject opened(byte[] file) {
    try {
      JsonObject content = new JsonObject(Buffer.buffer(file));
      Buffer found = content.toBuffer();
      if (content.remove(FIELD) != null && !sealed(found).equals(found)) {
        throw new IllegalArgumentException("it does not match its checksum");
      }
      return content;
    } catch (DecodeException notJson) {
      String place =
          notJson.getCause() instanceof JsonProcessingException it && it.getLocation() != null
              ? " (see " + it.getLocation().offsetDescription() + ")"
              : "";
      throw new IllegalArgumentException("it is no JSON object" + place, notJson);
    }
  }
}
