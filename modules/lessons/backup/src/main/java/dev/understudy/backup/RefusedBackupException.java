package dev.understudy.backup;

/**
 * A backup is damaged or incomplete, or a restore is not possible at the given place. Nothing was
 * written. The message names the link or file, and says what was expected and what to do.
 */
public final class RefusedBackupException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isDamage;

  /** Says what is wrong; see {@link String#formatted}. */
  public RefusedBackupException(String message, Object... details) {
    this(false, message, details);
  }

  private RefusedBackupException(boolean isDamage, String message, Object... details) {
    super(message.formatted(details));
    this.isDamage = isDamage;
  }

  static RefusedBackupException damaged(String message, Object... details) {
    return new RefusedBackupException(true, message, details);
  }

  static RefusedBackupException altered(Link link, String why) {
    return damaged(
        "%s is altered: %s; copy it from another region, or restore to a point before it",
        link.id(), why);
  }

  /** The same refusal with a further clause, unless that is empty. */
  RefusedBackupException followedBy(String more) {
    return more.isEmpty()
        ? this
        : new RefusedBackupException(isDamage, "%s; %s", getMessage(), more);
  }

  /** True if the backup is damaged or incomplete, false if the request was wrong. */
  public boolean isDamage() {
    return isDamage;
  }
}
