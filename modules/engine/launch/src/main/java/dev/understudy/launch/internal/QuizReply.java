package dev.understudy.launch.internal;

/** Writes and reads the replies of a quiz, which a notebook has only as the output of a cell. */
public final class QuizReply {
  private static final String RIGHT = "right";
  private static final String UNANSWERED = "write your answer first";

  private QuizReply() {}

  public static String right(String because) {
    return RIGHT + ": " + because;
  }

  public static boolean isRight(String reply) {
    return reply.startsWith(RIGHT);
  }

  public static String unanswered() {
    return UNANSWERED;
  }

  public static boolean isUnanswered(String reply) {
    return UNANSWERED.equals(reply);
  }
}
