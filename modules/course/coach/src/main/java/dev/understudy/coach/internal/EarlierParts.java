package dev.understudy.coach.internal;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.ExerciseException;
import dev.understudy.coach.Foundation;
import dev.understudy.launch.internal.EditedJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The parts that an exercise can take from the learner's earlier ones. Its suite has ours, and
 * replaces one if it finds the class {@code parts/XPart.java} for the earlier class X. Only {@link
 * dev.understudy.coach.Judge#judgeWith} compiles those, so no mark depends on an earlier file.
 *
 * @param sources by the name of each part, the exercises that can supply it, the preferred one first
 * @param group the group of tests that uses the parts
 */
public record EarlierParts(Map<String, List<Exercise>> sources, String group) {

  /**
   * The learner's parts that can be used.
   *
   * @param faults why each other part that the learner has begun cannot
   */
  public record Usable(List<Foundation> files, List<String> faults) {}

  /** Copies the map. */
  public EarlierParts {
    sources = Collections.unmodifiableMap(new LinkedHashMap<>(sources));
  }

  /** Those of this exercise. Most have no sources, and an instructor may have left a source out. */
  public static EarlierParts of(Exercise exercise) {
    JsonNode facts = factsOf(exercise);
    Map<String, List<Exercise>> sources = new LinkedHashMap<>();
    if (facts.hasNonNull("parts")) {
      Catalogue siblings = new Catalogue(exercise.folder().resolveSibling(""));
      for (Map.Entry<String, JsonNode> part : facts.get("parts").properties()) {
        List<Exercise> found = new ArrayList<>();
        part.getValue().forEach(id -> siblings.find(id.asString("")).ifPresent(found::add));
        sources.put(part.getKey(), List.copyOf(found));
      }
    }
    return new EarlierParts(sources, facts.path("groupOfParts").asString(""));
  }

  /** The catalogue has checked this file. An exercise that is made in code has none. */
  static JsonNode factsOf(Exercise exercise) {
    Path file = exercise.folder().resolve("exercise.json");
    try {
      return Files.exists(file)
          ? EditedJson.read(file, ExerciseException::new).tree()
          : MissingNode.getInstance();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The learner's source, with its class open to a part or a finale that extends it. */
  public static String withoutFinal(Exercise exercise, String text) {
    return text.replaceAll("\\bfinal (?=(public )?class " + exercise.className() + "\\b)", "");
  }

  /** The exercises that can supply a part. */
  public List<Exercise> exercises() {
    return sources.values().stream().flatMap(List::stream).toList();
  }
}
