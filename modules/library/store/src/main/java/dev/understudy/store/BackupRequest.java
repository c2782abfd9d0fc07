package dev.understudy.store;

import dev.understudy.backup.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request for a backup, as sent to the process that has the store open.
 *
 * @param to the target
 * @param kind the kind of the link; empty if that process chooses it
 * @param copyTo a target in another region, to which all links are copied afterwards
 * @param tables if not empty, the rows of these tables are dumped instead of making a link
 * @param takesOver true if the store is a restored copy that replaces the owner of the target
 */
public record BackupRequest(
    Path to, Optional<Kind> kind, Optional<Path> copyTo, List<String> tables, boolean takesOver) {
  /** Makes the paths absolute, because the other process may have another working directory. */
  public BackupRequest {
    to = to.toAbsolutePath().normalize();
    copyTo = copyTo.map(path -> path.toAbsolutePath().normalize());
    tables = List.copyOf(tables);
    if (copyTo.filter(to::equals).isPresent()) {
      throw StoreException.refused("--copy-to is the folder of --to: give one far away from it");
    }
    if (!tables.isEmpty() && (kind.isPresent() || copyTo.isPresent())) {
      throw StoreException.refused(
          "--table writes down rows, of which there is no --kind and no --copy-to:"
              + " leave them out");
    }
    if (takesOver && (!tables.isEmpty() || kind.orElse(Kind.FULL) != Kind.FULL)) {
      throw StoreException.refused("--take-over makes a full backup: leave out --kind and --table");
    }
  }

  /** Refuses a target inside the folder that is backed up. */
  public void checkIsOutside(Path folder) {
    for (Path target : List.of(to, copyTo.orElse(to))) {
      if (target.startsWith(folder.toAbsolutePath().normalize())) {
        throw StoreException.refused(
            target + " lies in the folder of the store: what destroys the one would"
                + " destroy the other; give a place elsewhere");
      }
    }
  }

  /** Reads a request from JSON. */
  static BackupRequest of(JsonNode body) {
    if (!body.path("to").isString()) {
      throw StoreException.refused("the request names no target");
    }
    List<String> tables = new ArrayList<>();
    body.path("tables").forEach(table -> tables.add(table.asString("")));
    return new BackupRequest(
        Path.of(body.path("to").asString("")),
        body.hasNonNull("kind")
            ? Optional.of(kind(body.path("kind").asString("")))
            : Optional.empty(),
        Optional.ofNullable(body.path("copyTo").stringValue(null)).map(Path::of),
        tables,
        body.path("takesOver").asBoolean(false));
  }

  /** The kind with this name. */
  public static Kind kind(String typed) {
    return Stream.of(Kind.values())
        .filter(kind -> kind.word().equals(typed))
        .findFirst()
        .orElseThrow(() -> StoreException.refused("there is no kind '" + typed + "', only "
            + String.join(", ", Stream.of(Kind.values()).map(Kind::word).toList())));
  }

  /** The request as JSON. */
  ObjectNode json() {
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("to", to.toString());
    kind.ifPresent(one -> body.put("kind", one.word()));
    copyTo.ifPresent(path -> body.put("copyTo", path.toString()));
    tables.forEach(body.withArrayProperty("tables")::add);
    return body.put("takesOver", takesOver);
  }
}
