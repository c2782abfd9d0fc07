package dev.understudy.store;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.TableDump;
import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The requests that an open store answers, for commands in the same process or in another one. */
final class StoreVerbs {
  static final String PUT = "/put";
  static final String GET = "/get";
  static final String BACKUP = "/backup";
  static final String RESTORE_ROWS = "/restore-rows";

  /** The longest key, in bytes of UTF-8. */
  static final int MOST_KEY_BYTES = 1 << 10;

  private static final String SCHEMA = "understudy-store-answer-1";
  private static final String CLIENT = "lab";

  private final OpenStore open;

  StoreVerbs(OpenStore open) {
    this.open = open;
  }

  /** The verbs by their path. */
  Map<String, StoreEndpoint.Verb> all() {
    Map<String, StoreEndpoint.Verb> verbs = new TreeMap<>();
    verbs.put(PUT, (body, asker) -> put(text(body, "key"), text(body, "value")));
    verbs.put(GET, (body, asker) -> get(text(body, "key")));
    verbs.put(BACKUP, new BackupVerb(open));
    verbs.put(RESTORE_ROWS, (body, asker) -> restoreRows(body));
    return verbs;
  }

  private Future<ObjectNode> put(String key, String value) {
    check(key, value);
    return open.put(CLIENT, key, value)
        .map(done -> answer().put("key", key).put("lastLsn", open.store().lastLsn()));
  }

  private Future<ObjectNode> get(String key) {
    return Future.succeededFuture(
        answer().put("key", key).put("value", open.store().get(key)));
  }

  private Future<ObjectNode> restoreRows(JsonNode body) {
    Set<String> keys = new TreeSet<>();
    body.path("keys").forEach(key -> keys.add(key.asString("")));
    Path from = Path.of(text(body, "from"));
    return TableDump.in(DirectoryTarget.in(open.vertx(), from))
        .restore(text(body, "dump"), open.store(), key -> keys.isEmpty() || keys.contains(key))
        .map(changed ->
            answer().put("changed", changed).put("lastLsn", open.store().lastLsn()));
  }

  /** Refuses keys and values that are empty or too long. */
  static void check(String key, String value) {
    int keyBytes = key.getBytes(StandardCharsets.UTF_8).length;
    int valueBytes = value.getBytes(StandardCharsets.UTF_8).length;
    if (keyBytes < 1 || keyBytes > MOST_KEY_BYTES) {
      throw StoreException.refused(
          "the key has " + keyBytes + " bytes: give one of 1 to " + MOST_KEY_BYTES);
    }
    if (valueBytes > StoreAccess.MOST_VALUE_BYTES) {
      throw StoreException.refused("the value has " + valueBytes + " bytes: give one of at most "
          + StoreAccess.MOST_VALUE_BYTES + ", or several");
    }
  }

  private static String text(JsonNode body, String name) {
    JsonNode text = body.path(name);
    if (!text.isString()) {
      throw StoreException.refused("the request has no text '" + name + "'");
    }
    return text.asString("");
  }

  private static ObjectNode answer() {
    return JsonNodeFactory.instance.objectNode().put("schema", SCHEMA);
  }
}
