package dev.understudy.coach;

import dev.understudy.launch.internal.PlainJson;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * A job for a {@link JudgeJvm}.
 *
 * @param folder the compiled classes
 * @param key a random word that begins each line of its {@link Testimony}
 * @param suite the test class
 * @param className the class under test
 * @param title the name of the exercise, for pictures
 * @param seeds the seeds to use; empty for the suite's own
 * @param secretSeeds the seeds to use in addition
 * @param groups the groups whose tests count; empty for all
 * @param skippedGroups the groups whose tests do not run
 * @param stopsAtFirst whether to stop after the first failed test
 * @param stopsEachGroup whether a group ends with its first failed test
 * @param explains whether a failing run with random faults is shrunk and drawn
 * @param asserts whether the {@code assert} statements of the class run
 * @param replay the {@link RunName} of the only run to play; empty for all
 * @param origin what the names of its runs carry
 * @param limitMillis the time limit, without waits for a free core
 * @param limitsEachRun whether that is for each run, and not for all tests together
 * @param isLast whether no other job follows; otherwise the JVM reports when it has finished this
 *     one
 */
record Order(
    String folder,
    String key,
    String suite,
    String className,
    String title,
    List<Long> seeds,
    List<Long> secretSeeds,
    Set<String> groups,
    Set<String> skippedGroups,
    boolean stopsAtFirst,
    boolean stopsEachGroup,
    boolean explains,
    boolean asserts,
    String replay,
    Origin origin,
    long limitMillis,
    boolean limitsEachRun,
    boolean isLast) {

  Path classes() {
    return Path.of(folder);
  }

  String line() {
    return PlainJson.MAPPER.writeValueAsString(this);
  }

  static Order read(String line) {
    return PlainJson.MAPPER.readValue(line, Order.class);
  }
}
