package dev.understudy.backup;

import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.List;

/**
 * Describes one backup, a <em>link</em> of a chain: which log records it covers, which files hold
 * them, and which link it builds on. It is written last, so a link without a manifest does not exist.
 * It contains the hash of its parent's manifest, so a link notices when that one has changed.
 *
 * @param id the name of the link in its target
 * @param system the id of the store
 * @param parent the id of the link that this one builds on; null for a full one
 * @param parentSha256 the hash of the parent's manifest as it is stored; null for a full one
 * @param from where its log begins: at its snapshot, or at the end of its parent
 * @param to its last commit
 * @param created when it was created, by the clock of the node that made it
 * @param pieces its data, in order
 */
public record Manifest(
    String id,
    Kind kind,
    String system,
    String parent,
    String parentSha256,
    Point from,
    Point to,
    Instant created,
    List<Piece> pieces) {
  private static final String SCHEMA = "understudy-backup-1";

  /** Copies the list. */
  public Manifest {
    pieces = List.copyOf(pieces);
  }

  /** The total size of its pieces. */
  public long bytes() {
    return pieces.stream().mapToLong(Piece::bytes).sum();
  }

  /** The last piece of the log, or null if there is none. */
  Piece lastLogPiece() {
    return logPieces().stream().reduce((older, newer) -> newer).orElse(null);
  }

  List<Piece> logPieces() {
    return pieces.stream().filter(piece -> FileNames.isSegment(piece.file())).toList();
  }

  Buffer write() {
    return SealedJson.write(SCHEMA, this);
  }

  /**
   * Reads a manifest.
   *
   * @param name the name of its file, for messages
   * @throws RefusedBackupException if it has changed since it was written
   */
  static Manifest read(String name, Buffer text) {
    return SealedJson.read(name, text, SCHEMA, Manifest.class);
  }
}
