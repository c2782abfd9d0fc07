package dev.understudy.sim.internal;

/** Writes and rewords the message of a run that an exception of a verticle has ended. */
public final class VerticleFailure {
  private static final String OPENING = "a verticle failed: ";

  private VerticleFailure() {}

  public static String of(Throwable thrown) {
    return (thrown instanceof IllegalStateException ? OPENING : opening(thrown.getClass()))
        + thrown.getMessage();
  }

  /** The message with another opening, or with none if the exception explains itself. */
  public static String reworded(String message, String opening, Class<?> selfExplaining) {
    return message.replace(opening(selfExplaining), "").replace(OPENING, opening);
  }

  private static String opening(Class<?> thrown) {
    return OPENING + thrown.getName() + ": ";
  }
}
