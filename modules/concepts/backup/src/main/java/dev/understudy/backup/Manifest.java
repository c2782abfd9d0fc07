package dev.understudy.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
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
 * @param owner tells which copy of the store has made it; "" for the original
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
    List<Piece> pieces,
    @JsonInclude(Include.NON_EMPTY) String owner) {
  private static final String SCHEMA = "understudy-backup-1";

  /** Copies the list. */
  public Manifest {
    pieces = List.copyOf(pieces);
  }

  /** A link of the original store. */
  public Manifest(
      String id,
      Kind kind,
      String system,
      String parent,
      String parentSha256,
      Point from,
      Point to,
      Instant created,
      List<Piece> pieces) {
    this(id, kind, system, parent, parentSha256, from, to, created, pieces, "");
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
    return SealedJson.read(name, text, SCHEMA, Manifest.class, "owner");
  }
}
