package dev.understudy.backup;

import static dev.understudy.backup.internal.RememberedStore.result;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Changes manifests, and gives them a correct checksum. */
public final class ForgedLink {
  private ForgedLink() {}

  /** Changes the date of a link, and so the hash that its child has recorded. */
  public static void madeAt(BackupTarget target, String id, Instant created) {
    Manifest was = manifest(target, id);
    publish(target, was, was.parent(), was.parentSha256(), created, was.pieces());
  }

  /** Gives a link another parent, which does not end where the link begins. */
  public static void standingOn(BackupTarget target, String id, String parent) {
    Manifest was = manifest(target, id);
    Link other = Contents.of(target).link(parent).orElseThrow();
    publish(target, was, parent, other.sha256(), was.created(), was.pieces());
  }

  /** Takes the owner out of a link, as in those of release 2.0.0. */
  public static void withoutOwner(BackupTarget target, String id) {
    Manifest was = manifest(target, id);
    Manifest forged = new Manifest(
        id,
        was.kind(),
        was.system(),
        was.parent(),
        was.parentSha256(),
        was.from(),
        was.to(),
        was.created(),
        was.pieces());
    result(target.publish(FileNames.manifest(id), forged.write()));
  }

  /** Changes where a link claims to begin and to end. */
  public static void between(
      BackupTarget target, String id, UnaryOperator<Point> from, UnaryOperator<Point> to) {
    Manifest was = manifest(target, id);
    Manifest forged = new Manifest(
        id,
        was.kind(),
        was.system(),
        was.parent(),
        was.parentSha256(),
        from.apply(was.from()),
        to.apply(was.to()),
        was.created(),
        was.pieces(),
        was.owner());
    result(target.publish(FileNames.manifest(id), forged.write()));
  }

  /** Adds a copy of the last piece of a link, for a file with this name. */
  public static void withPiece(BackupTarget target, String id, String file) {
    Manifest was = manifest(target, id);
    List<Piece> pieces = new ArrayList<>(was.pieces());
    Piece last = pieces.getLast();
    String copy = FileNames.piece(id, file);
    result(target.publish(copy, Contents.whole(target, FileNames.piece(id, last.file()))));
    pieces.add(new Piece(file, 0, last.bytes(), last.sha256()));
    withPieces(target, id, pieces);
  }

  static void withPieces(BackupTarget target, String id, List<Piece> pieces) {
    Manifest was = manifest(target, id);
    publish(target, was, was.parent(), was.parentSha256(), was.created(), pieces);
  }

  private static Manifest manifest(BackupTarget target, String id) {
    return Contents.of(target).link(id).orElseThrow().manifest();
  }

  private static void publish(
      BackupTarget target,
      Manifest was,
      String parent,
      String parentSha256,
      Instant created,
      List<Piece> pieces) {
    Manifest forged = new Manifest(
        was.id(),
        was.kind(),
        was.system(),
        parent,
        parentSha256,
        was.from(),
        was.to(),
        created,
        pieces,
        was.owner());
    result(target.publish(FileNames.manifest(was.id()), forged.write()));
  }
}
