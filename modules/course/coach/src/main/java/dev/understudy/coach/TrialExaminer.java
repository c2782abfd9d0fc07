package dev.understudy.coach;

import dev.understudy.chaos.Chaos;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.internal.Examiner;
import dev.understudy.cluster.Cluster;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Plays the searches of {@link Chaos} in a suite as calls of {@link Trial}. */
record TrialExaminer(Search search) implements Examiner {
  @Override
  public boolean isFree() {
    return search.running().isEmpty();
  }

  @Override
  public void playStory(int seeds, Consumer<Cluster> story) {
    Trial.withSeeds(seeds, story::accept);
  }

  @Override
  public void playSchedules(int seeds, Subject subject, LongFunction<Schedule> draw) {
    Trial.underChaos(seeds, subject, draw);
  }

  @Override
  public void playStoryline(Storyline<?> storyline, int runs) {
    Trial.along(storyline, runs);
  }
}
