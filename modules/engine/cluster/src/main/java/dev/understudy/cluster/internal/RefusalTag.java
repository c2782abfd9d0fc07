package dev.understudy.cluster.internal;

import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;

/**
 * Carries a cause from a member to its client. {@link Rejected} has no field for it, and clients of
 * 1.6.0 would refuse a new one. So a tag precedes the reason, and the client takes it off.
 */
public enum RefusalTag {
  NO_ROOM(Cause.NO_ROOM, "understudy:no-room "),
  CONTEXT(Cause.CONTEXT_REFUSED, "understudy:context ");

  private final Cause cause;
  private final String tag;

  RefusalTag(Cause cause, String tag) {
    this.cause = cause;
    this.tag = tag;
  }

  /** The text for a {@link Rejected}. */
  public String before(String reason) {
    return tag + reason;
  }

  /** Only the beginning of the text counts, because the rest may quote a user. */
  public static Outcome.Fail<String> outcomeOf(Rejected rejected) {
    String text = rejected.reason();
    for (RefusalTag each : values()) {
      if (text != null && text.startsWith(each.tag)) {
        return new Outcome.Fail<>(each.cause, text.substring(each.tag.length()));
      }
    }
    return new Outcome.Fail<>(Cause.REJECTED, text);
  }
}
