package dev.understudy.choosing;

import dev.understudy.launch.internal.Resources;
import java.time.LocalDate;

/** Descriptions to copy and change. */
public enum Example {
  /** A typical first design, which breaks most rules of the review. */
  FIRST_DRAFT,
  /** An outage of a minute at most, and no loss: three sites, a quorum, automatic failover. */
  PAYMENTS,
  /** Five minutes of outage and of loss: an asynchronous standby, and a person on call. */
  SHOP,
  /** An hour of outage and a day of loss: one machine, and two backups a day elsewhere. */
  ANALYTICS;

  /** Its name on the command line. */
  public String word() {
    return Fields.word(this);
  }

  /** The description, with tests of failover and restore a week before {@code today}. */
  public String json(LocalDate today) {
    return Resources.text(Example.class, word() + ".json")
        .replace("LAST WEEK", today.minusWeeks(1).toString());
  }
}
