package dev.understudy.standby;

import java.util.Locale;

/**
 * How much is lost at once, for a store with a home region, a standby abroad and backups elsewhere.
 */
public enum Disaster {
  /** The leader's machine with its disk. An in-sync member at home takes over. */
  DISK(StandbyKind.HOT),

  /**
   * All machines of the home region. The standby abroad takes over, after a person has decided so.
   */
  REGION(StandbyKind.WARM),

  /** Both regions. A machine is restored from the backups. */
  EVERYTHING(StandbyKind.COLD);

  private final StandbyKind helper;

  Disaster(StandbyKind helper) {
    this.helper = helper;
  }

  /** The kind of standby that takes over. */
  public StandbyKind helper() {
    return helper;
  }

  /** The disaster in words: {@code region}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
