package dev.understudy.projects.backups;

import java.time.Duration;

/** The numbers and the names of the promises in the project's README. */
final class Contract {
  static final String REAL_STATES = "only real states";
  static final String DURABLE = "a crash loses nothing";
  static final String RPO = "RPO 60 s";
  static final String RTO = "RTO 5 min";
  static final String ANY_MINUTE = "any minute of the last day";
  static final String BUDGET = "the budget";
  static final String REPAIR = "rot is repaired within 12 hours";
  static final String NO_STATIC_STATE = "no static state";

  static final Duration SAFE_AFTER = Duration.ofSeconds(60);
  static final Duration RESTORE_LIMIT = Duration.ofMinutes(5);
  static final Duration ANSWER_LIMIT = Duration.ofSeconds(1);
  static final Duration DOWNTIME = Duration.ofSeconds(15);
  static final Duration READ_INTERVAL = Duration.ofSeconds(5);
  static final Duration MISHAP_GAP = Duration.ofMinutes(2);
  static final Duration REPAIR_LIMIT = Duration.ofHours(12);
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration DAY = Duration.ofDays(1);

  static final int MAX_KEYS = 100;
  static final int MAX_KEY_BYTES = 100;
  static final int ENTRY_BYTES = 1_000;
  static final int MAX_CHANGES_PER_WRITE = 25;
  static final int MAX_CHANGES_PER_HOUR = 30;
  static final int MAX_CHANGES_PER_DAY = 100;
  static final int MAX_VAULT_BYTES = 300_000;
  static final int MAX_OBJECT_BYTES = 32_000;
  static final int MAX_REQUESTS_PER_DAY = 20_000;

  private Contract() {}
}
