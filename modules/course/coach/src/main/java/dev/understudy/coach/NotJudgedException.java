package dev.understudy.coach;

/** The judge itself has failed, as when its JVM does not start. That says nothing about the class. */
public final class NotJudgedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  NotJudgedException(String shownAs, String problem) {
    super("the judge failed outside the tests of " + shownAs + ", so grade it again: " + problem);
  }
}
