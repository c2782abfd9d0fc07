package dev.understudy.museum;

import dev.understudy.museum.Incident.Harm;
import dev.understudy.museum.Incident.Telling;
import dev.understudy.recovery.FiveBackups;
import dev.understudy.recovery.Night;

/**
 * GitLab, 31 January 2017: the database is deleted, and its regular backups cannot be restored.
 *
 * <p>{@link FiveBackups} replays the night.
 */
final class GitLab2017 {
  static final Incident INCIDENT = new Incident(
      "gitlab-2017",
      2017,
      "An untested backup may be no backup at all",
      "GitLab, \"Postmortem of database outage of January 31\", 10 February 2017",
      "An engineer removed the data directory of the primary instead of that of its"
          + " replica. The daily dumps had failed unnoticed, and disk snapshots were not enabled"
          + " for the database. GitLab restored a copy that had been made by hand six hours"
          + " earlier. That took about 18 hours, and the changes of those six hours were lost.",
      "GitLab began to take snapshots every hour, and planned to monitor its backups, to"
          + " test restores automatically and to name an owner for them.",
      "The database has 256 KiB. The times at which load and people arrive, and the speeds"
          + " of the disks, are chosen to fit the report. The daily restore is our repair.",
      new Telling("no backup was ever restored", cluster -> harm(FiveBackups.asItWas(cluster))),
      new Telling(
          "every backup is restored once a day",
          cluster -> harm(FiveBackups.withVerifiedBackups(cluster))));

  private GitLab2017() {}

  private static Harm harm(Night night) {
    long failed = night.findings().stream()
        .takeWhile(finding -> !finding.mechanism().equals(night.savedBy()))
        .count();
    return new Harm(failed, night.findings().size(), "ways to restore the database failed");
  }
}
