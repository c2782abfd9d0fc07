package dev.understudy.zoo;

import dev.understudy.backup.BackupTwin;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.zoo.backup.BackupChaos;
import dev.understudy.zoo.backup.BackupStep;
import dev.understudy.zoo.backup.BackupTwins.AnyName;
import dev.understudy.zoo.backup.BackupTwins.AnyPlace;
import dev.understudy.zoo.backup.BackupTwins.ChecksumsSuffice;
import dev.understudy.zoo.backup.BackupTwins.DeletedByAge;
import dev.understudy.zoo.backup.BackupTwins.HoldLetGo;
import dev.understudy.zoo.backup.BackupTwins.LastLinkForgotten;
import dev.understudy.zoo.backup.BackupTwins.MissingLinkSkipped;
import dev.understudy.zoo.backup.BackupTwins.ParentsDeletedFirst;
import dev.understudy.zoo.backup.BackupTwins.WholeLinksOnly;
import java.util.EnumMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The twins of backups and restores. */
final class BackupExhibits {
  private static final Lives.Kind<BackupStep> KIND = new Lives.Kind<>(
      BackupStep.class, BackupStep::draw, BackupStep::words, BackupStep::simpler, new TreeMap<>());

  static {
    KIND.promises().put("B1", "a restore returns exactly what was backed up");
    KIND.promises()
        .put("B2", "a chain with a missing backup is refused, and the message names that backup");
    KIND.promises().put("B3", "a restore to a time holds exactly the commits up to it");
    KIND.promises().put("B4", "a backup under load is a prefix of the order of commits");
    KIND.promises().put("B5", "retention keeps only backups that can be restored");
    KIND.promises().put("B6", "a backup counts as verified only after a restore that was opened");
    KIND.promises().put("B7", "a restore writes only into its own empty folder");
  }

  private BackupExhibits() {}

  static List<Exhibit> all() {
    return List.of(
        backup("Z18", MissingLinkSkipped::new, "B2")
            .does("restores from an older backup when the parent of an incremental one is missing")
            .needs("lost link", "pg_combinebackup"),
        backup("backup-1", LastLinkForgotten::new, "B1")
            .does("checks the newest backup of a chain, but does not restore it")
            .needs("", ""),
        backup("backup-2", WholeLinksOnly::new, "B3")
            .does("restores whole backups when it is asked for a point in time")
            .needs("", ""),
        backup("backup-3", HoldLetGo::new, "B4")
            .does("lets the store delete files that the backup has yet to copy")
            .needs("snapshot while a backup is made", ""),
        backup("backup-4", DeletedByAge::new, "B5")
            .does("deletes by age, and keeps only the newest increment")
            .needs("", ""),
        backup("backup-5", ParentsDeletedFirst::new, "B5")
            .does("deletes a backup before the increments that need it")
            .needs("power cut while old backups are deleted", ""),
        backup("backup-6", ChecksumsSuffice::new, "B6")
            .does("calls a backup verified when only its checksums were checked")
            .needs("rot of the source", "GitLab, January 2017"),
        backup("backup-7", AnyPlace::new, "B7")
            .does("does not check whether the target folder is empty")
            .needs("", ""),
        backup("backup-8", AnyName::new, "B7")
            .does("writes any file name that a manifest contains")
            .needs("forged manifest", ""));
  }

  static Subject sound() {
    return backup("backup", () -> new BackupTwin() {});
  }

  private static ExhibitEntry backup(String number, Supplier<BackupTwin> twin, String breaks) {
    return new ExhibitEntry(number, twin.get(), breaks)
        .subjects(name -> backup(name, twin), sound());
  }

  private static Lives<BackupStep> backup(String name, Supplier<BackupTwin> twin) {
    return new Lives<>(name, KIND, () -> {
      BackupChaos chaos = new BackupChaos(twin.get(), new EnumMap<>(BackupChaos.Seen.class));
      return new Lives.Life<>(chaos::step, () -> {});
    });
  }
}
