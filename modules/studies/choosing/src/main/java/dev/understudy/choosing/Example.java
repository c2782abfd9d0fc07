package dev.understudy.choosing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
    try (InputStream file = Example.class.getResourceAsStream(word() + ".json")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .replace("LAST WEEK", today.minusWeeks(1).toString());
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  /** The same description, parsed. */
  public Design design(LocalDate today) {
    return Design.read(json(today).getBytes(StandardCharsets.UTF_8));
  }
}
