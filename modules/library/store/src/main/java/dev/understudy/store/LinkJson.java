package dev.understudy.store;

import dev.understudy.backup.Manifest;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The form in which answers describe a backup. */
public final class LinkJson {
  private LinkJson() {}

  /** A link as JSON. */
  public static ObjectNode of(Manifest manifest) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("id", manifest.id())
        .put("kind", manifest.kind().word())
        .put("system", manifest.system())
        .put("parent", manifest.parent())
        .put("fromLsn", manifest.from().lsn())
        .put("toLsn", manifest.to().lsn())
        .put("toTime", manifest.to().time().toString())
        .put("created", manifest.created().toString())
        .put("bytes", manifest.bytes());
  }
}
