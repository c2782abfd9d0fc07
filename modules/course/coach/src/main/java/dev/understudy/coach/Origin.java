package dev.understudy.coach;

import java.util.Objects;

/**
 * What played a run. With the same origin, a replay must be the same run.
 *
 * @param version that of the course, such as 1.3.0
 * @param source the digest of the learner's files; "" if they were not at hand
 */
record Origin(String version, String source) {
  static final Origin WITHOUT_SOURCE = new Origin(ownVersion(), "");

  static Origin of(Exercise exercise, String text) {
    String all = text + exercise.foundation().map(Foundation::text).orElse("");
    return new Origin(ownVersion(), RunName.digest(all.replace("\r\n", "\n")));
  }

  /** Classes that are in no jar have the version 0. */
  private static String ownVersion() {
    return Objects.requireNonNullElse(Origin.class.getPackage().getImplementationVersion(), "0")
        .replaceFirst("[^\\d.].*", "");
  }

  /** Adds to the verdict of a replay what the learner must know about the origin of its line. */
  SuiteVerdict explain(SuiteVerdict replay, Origin reported) {
    if (!version.equals(reported.version)) {
      return replay.withWarning("this line is from version " + reported.version
          + " of the course, and version " + version + " may play another run for it");
    }
    if (replay.passed() && (source.isEmpty() || reported.source.isEmpty())) {
      return replay.withWarning("it is not known whether your file was edited since the report");
    }
    if (replay.passed() && equals(reported)) {
      return replay.withProblem("Nothing was edited since the report, but its failure does not"
          + " repeat. So the run depends on more than its seed: "
          + (replay.warnings().isEmpty()
              ? "look for static state, random numbers that are not from random(), the real"
                  + " clock, or the order of a hashed collection."
              : "see the warning above."));
    }
    return replay;
  }
}
