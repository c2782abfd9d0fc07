package dev.understudy.backup;

import java.util.Optional;

/**
 * A backup is damaged or incomplete, or a restore is not possible at the given place. Nothing was
 * written. The message names the link or file, and says what was expected and what to do.
 */
public final class RefusedBackupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isDamage;
  private final String alteredLink; // its id, or null
  private final String clockDoubt; // or null
  private final String gap; // or null

  /** Says what is wrong; see {@link String#formatted}. */
  public RefusedBackupException(String message, Object... details) {
    this(false, null, null, message.formatted(details));
  }

  private RefusedBackupException(
      boolean isDamage, String alteredLink, String clockDoubt, String message) {
    this(isDamage, alteredLink, clockDoubt, null, message);
  }

  private RefusedBackupException(
      boolean isDamage, String alteredLink, String clockDoubt, String gap, String message) {
    super(message);
    this.gap = gap;
    this.isDamage = isDamage;
    this.alteredLink = alteredLink;
    this.clockDoubt = clockDoubt;
  }

  static RefusedBackupException damaged(String message, Object... details) {
    return new RefusedBackupException(true, null, null, message.formatted(details));
  }

  static RefusedBackupException altered(Link link, String why) {
    String message =
        "%s is altered: %s; copy it from another region, or restore to a point before it";
    return new RefusedBackupException(true, link.id(), null, message.formatted(link.id(), why));
  }

  /** The parent is null for a full link, whose log continues a snapshot. */
  static RefusedBackupException doesNotContinue(
      Link parent, Point from, String why, boolean isLogDeleted) {
    String keep = ". So that the store keeps its log for the next backup, call"
        + " store.backedUpTo(link.manifest().to().lsn()) after each full or incremental one";
    String gap = "%s ends with %s, and the log of the store does not continue from there: %s"
        .formatted(parent == null ? "the snapshot" : parent.id(), from, why);
    String advice = parent == null ? "" : "; make a full backup" + (isLogDeleted ? keep : "");
    return new RefusedBackupException(false, null, null, gap, gap + advice);
  }

  static RefusedBackupException wrongClock(String message, Object... details) {
    String doubt = message.formatted(details);
    String advice = ". Name the write instead: toIndex(N) or --to-index N restores the first N"
        + " records, and ./lab backup list shows the records of each backup";
    return new RefusedBackupException(false, null, doubt, doubt + advice);
  }

  /** The same refusal with a further clause, unless that is empty. */
  RefusedBackupException followedBy(String more) {
    return more.isEmpty()
        ? this
        : new RefusedBackupException(isDamage, null, clockDoubt, getMessage() + "; " + more);
  }

  /** The id of the link whose bytes do not match its manifest, if that is the reason. */
  Optional<String> alteredLink() {
    return Optional.ofNullable(alteredLink);
  }

  /** If the log of the store does not continue a backup: the evidence, without the advice. */
  Optional<String> gap() {
    return Optional.ofNullable(gap);
  }

  /** If a wrong clock has left a time in doubt: the evidence, without the advice. */
  public Optional<String> clockDoubt() {
    return Optional.ofNullable(clockDoubt);
  }

  /** True if the backup is damaged or incomplete, false if the request was wrong. */
  public boolean isDamage() {
    return isDamage;
  }
}
