package dev.understudy.coach;

import java.util.Optional;

/**
 * The class of an earlier exercise, which the class of a later one extends.
 *
 * @param exercise the earlier exercise
 * @param shownAs the name of its file in messages
 * @param given its source; empty for whatever the learner's file holds when it is compiled
 */
public record Foundation(Exercise exercise, String shownAs, Optional<String> given) {
  /** The learner's own work on this exercise. */
  static Foundation learners(Exercise exercise) {
    String file = "exercises/" + exercise.id() + "/yours/" + exercise.className() + ".java";
    return new Foundation(
        exercise,
        exercise.isInCourse() ? file : exercise.learnersFile().toString(),
        Optional.empty());
  }

  String text() {
    return given.orElseGet(exercise::learnersText);
  }
}
