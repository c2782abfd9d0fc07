package dev.understudy.backup;

import java.time.Clock;

/** Backups with all rules; a broken twin overrides one of them. */
public interface BackupTwin extends BackupRules {

  /** The backups in a target under these rules. */
  default Backups backups(BackupTarget target, Clock clock) {
    return Backups.of(target, clock, this);
  }

  /** A restore under these rules. */
  default Restore restore(BackupTarget target) {
    return Restore.from(target, this);
  }

  /** A verification under these rules. */
  default Verification verification(BackupTarget target, Clock clock) {
    return Verification.of(target, clock, this);
  }
}
