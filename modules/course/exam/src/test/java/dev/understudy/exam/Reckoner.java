package dev.understudy.exam;

import static dev.understudy.exam.Student.all;
import static dev.understudy.exam.Student.numbers;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A {@link Student} for the kinds that ask for numbers: it calculates, and runs no node. */
record Reckoner(String page, String prompt) {
  private static final List<String> NODES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus", "faiyum", "gortyn");

  String answer(String kind) {
    return switch (kind) {
      case "availability" -> "" + availability();
      case "recovery" -> "" + recovery();
      case "detection" -> detection();
      case "bully" -> bully();
      case "takeover" -> takeover();
      default -> throw new AssertionError("no student knows " + kind);
    };
  }

  private double availability() {
    if (prompt.startsWith("Another")) {
      double up = numbers(prompt).get(0) / 100.0;
      return (up + (1 - up) * up) * numbers(prompt).get(1);
    }
    int needed = prompt.startsWith("One server") ? 1 : 2;
    IntPredicate isDown = hour -> marks("rack", "x").contains(hour)
        || NODES.stream()
                .limit(3)
                .filter(node -> !marks(node, "x").contains(hour))
                .count()
            < needed;
    double down = (double) IntStream.rangeClosed(1, 20).filter(isDown).count();
    if (prompt.contains("MTTR")) {
      return down
          / (double) IntStream.rangeClosed(1, 20)
              .filter(isDown)
              .filter(hour -> !isDown.test(hour + 1))
              .count();
    }
    return prompt.contains("SLO")
        ? (100 - find("is ([\\d.]+) %", prompt)) / 100 * find("(\\d+) days", prompt) * 24 - down
        : 100 - 5 * down;
  }

  private int recovery() {
    int failure = event("F");
    boolean isCrash = prompt.startsWith("Crash");
    List<Integer> writes = marks("alice", "w");
    List<Integer> lost = writes.stream()
        .filter(at -> at > event("S") && at < event(isCrash ? "F" : "R"))
        .toList();
    if (prompt.contains("RTO")) {
      return writes.stream()
              .filter(at -> at > event(isCrash ? "P" : "R"))
              .toList()
              .get(0)
          - failure;
    }
    return prompt.contains("RPO")
        ? (isCrash ? failure : Collections.max(lost)) - lost.get(0)
        : lost.size();
  }

  private int event(String letter) {
    return marks("event", letter).get(0);
  }

  private String detection() {
    List<String> named = NODES.stream().filter(prompt::contains).toList();
    List<List<Integer>> heard = (named.isEmpty() ? NODES.subList(1, 4) : named)
        .stream().map(observer -> marks(observer, "h")).toList();
    if (prompt.contains("shortest")) {
      List<Integer> one = heard.get(0);
      return IntStream.range(1, one.size())
              .map(i -> one.get(i) - one.get(i - 1))
              .max()
              .orElseThrow()
          + ".5 s";
    }
    double timeout = find("of ([\\d.]+) s", prompt);
    if (prompt.contains("How long")) {
      return ""
          + (heard.stream().map(Collections::max).sorted().toList().get(heard.size() / 2)
              + timeout
              - 19);
    }
    IntPredicate isAlarm = tenth -> heard.stream()
            .filter(one ->
                one.stream().noneMatch(at -> 10 * at <= tenth && tenth <= 10 * (at + timeout)))
            .count()
        > heard.size() / 2;
    return ""
        + IntStream.rangeClosed(1, 190)
            .filter(isAlarm)
            .filter(tenth -> !isAlarm.test(tenth - 1))
            .count();
  }

  private String bully() {
    List<String> alive =
        NODES.stream().filter(node -> page.contains("state, " + node + ": up")).toList();
    if (prompt.contains("Election")) {
      return "" + alive.stream().mapToInt(node -> 6 - NODES.indexOf(node)).sum();
    }
    if (prompt.contains("Answer")) {
      return "" + alive.size() * (alive.size() - 1) / 2;
    }
    if (prompt.startsWith("When")) {
      return "" + 2 * find("waits (\\d+) ms", page);
    }
    String named = NODES.stream().filter(prompt::contains).findFirst().orElseThrow();
    Stream<String> rivals = prompt.contains("splits")
        ? alive.stream()
            .filter(node -> page.contains(node + ": left") == page.contains(named + ": left"))
        : Stream.concat(alive.stream(), Stream.of(named));
    return rivals.max(Comparator.naturalOrder()).orElseThrow();
  }

  private String takeover() {
    double ordered = Stream.of("X", "Y", "Z")
        .filter(observer -> !prompt.contains(observer))
        .map(observer -> find(observer + "(?: suspects it)? from second (\\d+)", page))
        .sorted()
        .toList()
        .get(1);
    double never = Double.POSITIVE_INFINITY;
    double power = prompt.contains("power") ? never : ordered + find("confirms (\\d+) s", page);
    double lease =
        prompt.contains("lease") ? never : Math.max(ordered, find("is at second (\\d+)", page));
    double fenced = prompt.startsWith("Both") ? Math.max(power, lease) : Math.min(power, lease);
    if (prompt.contains("How long")) {
      return "" + fenced;
    }
    List<String> answering =
        NODES.subList(1, 5).stream().filter(node -> !prompt.contains(node)).toList();
    return Double.isInfinite(fenced) || answering.size() < 3
        ? "nobody"
        : Collections.max(
            answering, Comparator.comparingInt(node -> marks(node, "\\d").size()));
  }

  /** The columns in which a row of the picture has this mark. */
  private List<Integer> marks(String row, String mark) {
    return all(row + ", \\w+ (\\d+): " + mark, page).stream()
        .map(found -> Integer.valueOf(found.group(1)))
        .toList();
  }

  private static double find(String pattern, String text) {
    return Double.parseDouble(all(pattern, text).get(0).group(1));
  }
}
