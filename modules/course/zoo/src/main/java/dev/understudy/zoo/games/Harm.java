package dev.understudy.zoo.games;

/** The ways in which a game can break a promise. Of several at once, a verdict names the first. */
public enum Harm {
  /** Two nodes lead in one term or, without terms, at one time. */
  TWO_LEADERS,
  /** A replaced leader has overwritten a checkpoint of its successor. */
  OVERWRITE,
  /** An acknowledged write is gone. */
  LOST_WRITE,
  /** A read has missed a write that is not lost. */
  STALE_READ
}
