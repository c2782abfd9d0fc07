package dev.understudy.coach.internal;

import dev.understudy.coach.Exercise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets one slip cost points once. If a function of the learner fails the group that tests it, the
 * other failed groups are graded again with ours in its place. The judge tells the suite so by a file
 * next to its class: the suite cannot try the function itself, since that may never return.
 */
public final class Substitutes {
  private static final String PREFIX = "ours-for-";

  private Substitutes() {}

  /** The groups of this exercise for whose function the suite has a substitute. */
  public static List<String> groupsOf(Exercise exercise) {
    List<String> groups = new ArrayList<>();
    EarlierParts.factsOf(exercise).path("substitutes").forEach(name -> groups.add(name.asString()));
    return groups;
  }

  /** Tells the suite in this folder to use our functions of these groups. */
  public static void request(List<String> groups, Path classes) throws IOException {
    for (String group : groups) {
      Files.createFile(classes.resolve(PREFIX + group));
    }
  }

  /** Whether this suite is to use our function of a group. */
  public static boolean isRequested(Class<?> suite, String group) {
    return suite.getClassLoader().getResource(PREFIX + group) != null;
  }
}
