package dev.understudy.replication.standby;

import java.util.Comparator;

/**
 * How recently a replica has heard from the leader, and how far away the leader is. A leader counts
 * its beats. Every other replica learns its label only from its upstream, one step deeper. So
 * labels get worse along every chain from the leader, and no downstream has a better label than its
 * upstream.
 *
 * @param epoch the leader's epoch
 * @param ledFrom the end of the leader's log when it began to lead, which identifies its
 *     incarnation
 * @param beat counts the leader's beats in that incarnation
 * @param depth the number of steps to the leader
 */
public record Label(long epoch, long ledFrom, long beat, int depth) {
  /** The label of a replica that has not heard from a leader: the worst one. */
  public static final Label NONE = new Label(0, 0, 0, 0);

  private static final Comparator<Label> BY_BEAT = Comparator.comparingLong(Label::epoch)
      .thenComparingLong(Label::ledFrom)
      .thenComparingLong(Label::beat);

  /** Whether this label is of a later beat than the other. */
  public boolean isFresherThan(Label other) {
    return BY_BEAT.compare(this, other) > 0;
  }

  /** Whether this label is of a later beat, or of the same one and nearer to the leader. */
  public boolean isBetterThan(Label other) {
    int order = BY_BEAT.compare(this, other);
    return order > 0 || order == 0 && depth < other.depth;
  }

  /** The label of a replica that follows one with this label. */
  public Label deeper() {
    return new Label(epoch, ledFrom, beat, depth + 1);
  }

  /** A label some beats later and at the leader, which is better than all before. */
  public Label ahead(int beats) {
    return new Label(epoch, ledFrom, beat + beats, 0);
  }

  /** Whether it came from a leader. */
  public boolean isKnown() {
    return epoch > 0;
  }

  @Override
  public String toString() {
    return epoch + "." + ledFrom + "." + beat + "/" + depth;
  }
}
