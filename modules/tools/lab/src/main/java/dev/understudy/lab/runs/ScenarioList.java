package dev.understudy.lab.runs;

import dev.understudy.cluster.Scenario;
import dev.understudy.lab.cli.Choices;
import dev.understudy.zoo.Lesson;
import dev.understudy.zoo.Lessons;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists scenarios by concept. Each line begins with a name, so that scripts can read it. */
final class ScenarioList {
  private final Map<String, String> concepts = new LinkedHashMap<>(); // by scenario

  ScenarioList() {
    for (Lesson lesson : Lessons.all()) {
      lesson.scenarios().forEach(scenario -> concepts.put(scenario.name(), lesson.name()));
    }
  }

  /** Those with this word in their name, concept or moral. */
  List<Scenario> matching(List<Scenario> scenarios, String word) {
    Keyword keyword = new Keyword(word);
    return scenarios.stream()
        .filter(one -> keyword.isIn(one.name() + " " + concept(one) + " " + one.moral()))
        .toList();
  }

  String text(List<Scenario> scenarios) {
    int width = scenarios.stream().mapToInt(one -> concept(one).length()).max().orElse(0) + 2;
    return new Choices<>("scenario", "", scenarios, Scenario::name)
        .table(one -> concept(one)
            + " ".repeat(width - concept(one).length())
            + one.moral()
            + (one.whyVirtualTime().isPresent() ? " [virtual time only]" : ""));
  }

  ObjectNode json(List<Scenario> scenarios, ObjectNode object) {
    ArrayNode entries = object.putArray("scenarios");
    for (Scenario scenario : scenarios) {
      ObjectNode entry = entries
          .addObject()
          .put("name", scenario.name())
          .put("moral", scenario.moral())
          .put("concept", concept(scenario));
      scenario.whyVirtualTime().ifPresent(reason -> entry.put("whyVirtualTime", reason));
    }
    return object;
  }

  private String concept(Scenario scenario) {
    return concepts.getOrDefault(scenario.name(), "other");
  }
}
