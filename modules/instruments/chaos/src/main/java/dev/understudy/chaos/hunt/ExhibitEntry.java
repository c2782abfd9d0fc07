package dev.understudy.chaos.hunt;

import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Swarm;
import java.util.function.Function;

/**
 * Creates an {@link Exhibit} in a few lines: {@code new Entry("raft-1", new MyTwin(), "RF7")
 * .subjects(…).does("…").needs("…", "…")}.
 */
public final class ExhibitEntry {
  private final String number;
  private final String twin;
  private final String invariant;
  private Subject broken;
  private Subject sound;
  private Exhibit.Draw draw = Swarm::draw;
  private String variant = "";

  /**
   * Begins with the number of the exhibit, an instance of the twin, and the number of the promise
   * that it breaks.
   */
  public ExhibitEntry(String number, Object twin, String invariant) {
    this.number = number;
    this.twin = twin.getClass().getSimpleName();
    this.invariant = invariant;
  }

  /**
   * Sets how to create a subject with the twin under a given name, and the subject with the correct
   * class.
   */
  public ExhibitEntry subjects(Function<String, Subject> newBroken, Subject newSound) {
    broken = newBroken.apply(Exhibit.subjectName(number));
    sound = newSound;
    return this;
  }

  /** Sets how schedules are drawn, if not by {@code Swarm}. */
  public ExhibitEntry drawnBy(Exhibit.Draw newDraw) {
    draw = newDraw;
    return this;
  }

  /** Describes how the twin differs from the correct class. */
  public ExhibitEntry does(String words) {
    variant = words;
    return this;
  }

  /** Describes the necessary fault, and where the mistake really happened. Either may be "". */
  public Exhibit needs(String fault, String source) {
    return new Exhibit(number, twin, variant, invariant, fault, source, broken, sound, draw);
  }
}
