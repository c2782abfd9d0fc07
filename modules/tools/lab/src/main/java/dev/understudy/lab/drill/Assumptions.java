package dev.understudy.lab.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What a drill assumes and does not measure, although it decides the figures. */
final class Assumptions {
  private final List<String> sentences = new ArrayList<>();
  private final Map<String, Long> millis = new TreeMap<>(); // by the name of its field in JSON

  Assumptions add(String sentence) {
    sentences.add(sentence);
    return this;
  }

  Assumptions add(String field, Duration time, String sentence) {
    millis.put(field, time.toMillis());
    return add(sentence);
  }

  /** A line for each, without a final line break. */
  String text() {
    return "ASSUME " + String.join("\n       ", sentences);
  }

  /** Adds the field {@code assumptions}, and one for each time. */
  void addTo(ObjectNode answer) {
    ArrayNode all = answer.putArray("assumptions");
    sentences.forEach(all::add);
    millis.forEach(answer::put);
  }
}
