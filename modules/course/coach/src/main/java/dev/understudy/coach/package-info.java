/**
 * Start here: {@link Exercise}, then {@link Judge}. This package creates exercises from their
 * solutions, and checks what learners write.
 *
 * <p>The author of an exercise writes its solution and marks the parts that the learner has to
 * write. The learner's stub is the solution without these parts, and a {@link Mutant} is the
 * solution with one mistake, so the three cannot diverge. The same suite judges all of them: an
 * abstract JUnit class that gets the class under test from a factory, and runs it in virtual time
 * with several seeds by means of {@link Trial}.
 *
 * <p>A {@code Judge} compiles the class in this JVM and runs the suite in another one, so code that
 * loops, ends its JVM or prints endlessly does no harm. A test counts as passed only if its success
 * was reported.
 */
package dev.understudy.coach;
