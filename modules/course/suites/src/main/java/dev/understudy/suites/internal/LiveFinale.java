package dev.understudy.suites.internal;

import dev.understudy.coach.Exercise;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/** Plays the stories of an exercise, and publishes what was seen and a picture of each. */
@Tag(Exercise.FINALE)
@TestMethodOrder(OrderAnnotation.class)
public abstract class LiveFinale {
  /** The stories with the learner's class, each for a cluster of its own. */
  protected abstract List<LiveStory> stories();

  /** Comes first, because here a failure costs no waiting, and the judge finds an endless loop. */
  @Test
  @Order(1)
  @DisplayName("the rehearsal in virtual time")
  protected void rehearsal(TestReporter reporter) {
    stories().forEach(story -> story.rehearse(reporter));
  }

  /** A story that fails is told and drawn as far as it got. */
  @Test
  @Order(9)
  @DisplayName("the run on event loops")
  protected void onEventLoops(TestReporter reporter) {
    stories().forEach(story -> story.playOnEventLoops(reporter));
  }
}
