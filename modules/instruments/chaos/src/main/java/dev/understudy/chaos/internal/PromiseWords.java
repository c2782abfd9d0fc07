package dev.understudy.chaos.internal;

/** Words of the sentence that reports a broken promise, which the coach looks for. */
public final class PromiseWords {
  /** Precedes the promise, which is in quotes. */
  public static final String WE_PROMISED = "We promised ";

  /** Precedes what was found instead. */
  public static final String BUT = ", but ";

  private PromiseWords() {}
}
