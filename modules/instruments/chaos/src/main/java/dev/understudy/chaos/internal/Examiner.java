package dev.understudy.chaos.internal;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Violation;
import dev.understudy.cluster.Cluster;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Plays the runs of a search that is a test of an exercise. The judge of exercises chooses the
 * seeds, adds its secret ones, and gives each run a name by which it can be replayed. Each method
 * throws for the first run that fails.
 */
public interface Examiner {
  /** JUnit stands between the judge and a search, so no parameter can carry it. */
  ThreadLocal<Examiner> OF_THREAD = new ThreadLocal<>();

  /** A subject that words the report of a failure itself. */
  interface Reporting {
    /** Says how the shrunk version of a whole schedule has broken a promise. */
    String report(Schedule whole, Schedule shrunk, Violation violation);
  }

  /** False while it plays a run: a search inside a story is an ordinary one. */
  boolean isFree();

  void playStory(int seeds, Consumer<Cluster> story);

  void playSchedules(int seeds, Subject subject, LongFunction<Schedule> draw);

  void playStoryline(Storyline<?> storyline, int runs);
}
