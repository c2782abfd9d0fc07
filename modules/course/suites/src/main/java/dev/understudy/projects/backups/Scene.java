package dev.understudy.projects.backups;

/** A kind of trouble. {@link Stage} plays it. */
enum Scene {
  NOTHING(0),
  CRASH(1),
  CRASH_IN_A_WRITE(1),
  LOSS(2),
  LOSS_WHEN_SAFE(2),
  LOSS_IN_A_STREAM(2),
  LOSS_AFTER_A_CRASH(2),
  RECALLS(3),
  RECALLS_AFTER_A_PRUNING(4),
  IDLE_DAY(4),
  EMPTY_DAY(0),
  MISHAP_IN_AN_UPLOAD(5),
  MISHAP_IN_A_RESTORE(5),
  MISHAP_IN_A_PRUNING(5),
  HOURS_OF_MISHAPS(5),
  HOURS_OF_LATE_REQUESTS(5),
  LOSS_BEFORE_A_RETRY(5),
  BLOW_IN_A_RESTORE(6),
  BLOW_IN_A_PRUNING(6),
  BLOW_IN_AN_UPLOAD(6),
  CRASH_AFTER_PRUNINGS(6),
  CRASH_IN_BACKGROUND_WORK(6),
  LARGEST_WRITES(0),
  WRITE_IN_A_CHECK(0),
  ROT(7),
  ROT_AND_HOURLY_CRASHES(7),
  ROT_AND_LOST_GETS(7),
  ROT_AND_LOST_PUTS(7),
  ROT_AND_CRASHES_AT_GETS(7),
  ROT_AND_CRASHES_AT_PUTS(7),
  ROT_OF_THE_NEWEST(0),
  BAD_DELETE(8),
  /** Ends the run, because the store need not come back. */
  ROT_AND_EARLY_LOSS(0);

  /** The first level that draws it; 0 if {@link Level} gives it a fixed place. */
  final int level;

  Scene(int level) {
    this.level = level;
  }
}
