package dev.understudy.backup;

import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.List;

/**
 * The result of a restore. It counts only for exactly these links: if one of them changes, it
 * proves nothing.
 *
 * @param id the id of the restored link
 * @param links the hashes of all necessary manifests, the full one first
 * @param at when it was restored, by the clock of the node that verified it
 * @param records the number of the last record in the restored store
 * @param stateHash the hash of the restored store
 * @param millis how long it took to restore and open the store
 */
public record Verified(
    String id, List<String> links, Instant at, long records, long stateHash, long millis) {
  private static final String SCHEMA = "understudy-verified-1";

  /** Copies the list. */
  public Verified {
    links = List.copyOf(links);
  }

  /** The same in a file, where the hash is written in hexadecimal digits. */
  private record Stored(
      String id, List<String> links, Instant at, long records, String stateHash, long millis) {}

  Buffer write() {
    return SealedJson.write(
        SCHEMA, new Stored(id, links, at, records, "%016x".formatted(stateHash), millis));
  }

  /**
   * Reads a result.
   *
   * @param name the name of its file, for messages
   * @throws RefusedBackupException if it has changed since it was written
   */
  static Verified read(String name, Buffer text) {
    Stored stored = SealedJson.read(name, text, SCHEMA, Stored.class);
    return new Verified(
        stored.id,
        stored.links,
        stored.at,
        stored.records,
        Long.parseUnsignedLong(stored.stateHash, 16),
        stored.millis);
  }
}
