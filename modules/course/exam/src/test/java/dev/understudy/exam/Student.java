package dev.understudy.exam;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Solves a question from what its page says, by the definitions of the notebooks. It uses none of
 * our classes, and sees no answer.
 */
record Student(String page) {
  private static final List<String> NODES =
      List.of("athens", "byzantium", "cyrene", "delphi", "ephesus");

  String answer(String kind, String prompt) {
    return switch (kind) {
      case "restore" -> restore(numbers(prompt).get(0));
      case "history" ->
        yes(canOrder(all("from (\\d+) to (\\d+): (write )?(\\w+)", page), "nothing", prompt));
      case "failover" -> failover(prompt);
      case "quorum" -> quorum(numbers(prompt).get(0), numbers(prompt).get(1));
      case "election" ->
        election(
            prompt,
            Comparator.<List<Integer>, Integer>comparing(log -> log.get(log.size() - 1))
                .thenComparingInt(List::size));
      case "fence" -> fence(prompt.substring("Write ".length()));
      case "versions" -> yes(!knows(change(prompt.charAt(10)), change(prompt.charAt(4))));
      case "merge" -> merge(prompt);
      case "commit" -> commit(prompt);
      case "broadcast" -> broadcast(prompt);
      case "blast" -> "" + (prompt.startsWith("A change") ? rollout(prompt) : poison(prompt));
      default -> new Reckoner(page, prompt).answer(kind);
    };
  }

  private String restore(int mistake) {
    int best = 0;
    for (MatchResult full : all("full, night \\d+: (\\d+)", page)) {
      int reached = number(full, 1);
      for (MatchResult link : all("incremental, night \\d+: (\\d+)–(\\d+)", page)) {
        reached = number(link, 1) == reached + 1 ? number(link, 2) : reached;
      }
      best = number(full, 1) < mistake ? Math.max(best, Math.min(reached, mistake - 1)) : best;
    }
    return "" + best;
  }

  /** Tries every order that keeps real time. */
  private static boolean canOrder(List<MatchResult> left, String value, String results) {
    return left.isEmpty()
        || left.stream().anyMatch(next -> {
          boolean isWrite = next.group(3) != null;
          return left.stream().noneMatch(other -> number(other, 2) < number(next, 1))
              && (isWrite || results.contains(next.group(4) + " = " + value))
              && canOrder(
                  left.stream().filter(other -> !other.equals(next)).toList(),
                  isWrite ? next.group(4) : value,
                  results);
        });
  }

  private String failover(String prompt) {
    int copies = prompt.contains("no follower") ? 1 : prompt.contains("one follower") ? 2 : 3;
    List<Integer> lost = lane("athens").stream()
        .filter(
            write -> NODES.stream().filter(node -> lane(node).contains(write)).count() >= copies)
        .filter(write ->
            NODES.stream().filter(prompt::contains).noneMatch(node -> lane(node).contains(write)))
        .toList();
    return lost.isEmpty()
        ? "none"
        : lost.size() == 1 ? "only " + lost.get(0) : lost.get(0) + " to " + Collections.max(lost);
  }

  /** Tries all pairs of quorums, as sets of bits. */
  private String quorum(int r, int w) {
    int near = all("alice's side: ", page).size();
    int sets = 1 << (near + all("other side: ", page).size());
    boolean isSafe = IntStream.range(0, sets)
        .filter(read -> Integer.bitCount(read) == r)
        .allMatch(read -> IntStream.range(0, sets)
            .noneMatch(write -> Integer.bitCount(write) == w && (read & write) == 0));
    if (r <= near && w <= near) {
      return isSafe ? "both" : "only available";
    }
    return isSafe ? "only safe" : "neither";
  }

  String election(String prompt, Comparator<List<Integer>> rule) {
    MatchResult bid = all("Does (\\w+) win while (\\w+)", prompt).get(0);
    return yes(NODES.stream()
            .filter(node ->
                !node.equals(bid.group(2)) && rule.compare(lane(bid.group(1)), lane(node)) >= 0)
            .count()
        > 2);
  }

  private String fence(String write) {
    List<Integer> given =
        all("(\\d+)( ms|% of)", page).stream().map(found -> number(found, 1)).toList();
    int sent = first("athens, ms (\\d+): " + write);
    return words(Stream.of(
        (sent - given.get(0)) * given.get(3) >= 100 * given.get(2) ? "lease" : "",
        sent >= given.get(4) + given.get(5) ? "STONITH" : "",
        first("storage, ms (\\d+): " + write) > first("storage, ms (\\d+): N") ? "epoch" : ""));
  }

  private record Event(String node, int step, String label) {}

  private List<Event> changes() {
    return all("(\\w+), step (\\d+): ([^;\"]+)", page).stream()
        .map(found -> new Event(found.group(1), number(found, 2), found.group(3)))
        .toList();
  }

  private Event change(char label) {
    return changes().stream()
        .filter(event -> event.label().equals("" + label))
        .findFirst()
        .orElseThrow();
  }

  /** Whether a path of lanes and arrows leads from the early event to the late one. */
  private boolean knows(Event late, Event early) {
    Set<String> informed = new TreeSet<>(List.of(early.node()));
    for (MatchResult arrow : all("arrow from (\\w+), step (\\d+) to (\\w+)", page)) {
      if (informed.contains(arrow.group(1))
          && number(arrow, 2) > early.step()
          && number(arrow, 2) < late.step()) {
        informed.add(arrow.group(3));
      }
    }
    return early.step() < late.step() && informed.contains(late.node());
  }

  private String merge(String prompt) {
    List<Event> seen = new ArrayList<>(changes());
    NODES.stream()
        .filter(prompt::contains)
        .forEach(node -> seen.removeIf(event -> !knows(new Event(node, 13, ""), event)));
    return words(seen.stream()
        .filter(add -> add.label().startsWith("+"))
        .filter(add -> seen.stream()
            .noneMatch(removal -> removal.label().equals(add.label().replace('+', '−'))
                && (prompt.contains("two-phase") || knows(removal, add))))
        .map(add -> add.label().substring(1))
        .distinct()
        .sorted());
  }

  /** Plays the five rules of two-phase commit, up to the crash and after the restart. */
  private String commit(String prompt) {
    Map<String, String> cells = new TreeMap<>();
    all("(\\w+), transaction " + numbers(prompt).get(0) + ": ([^;\"]+)", page)
        .forEach(cell -> cells.put(cell.group(1), cell.group(2)));
    String stage = cells.remove("coordinator");
    Map<String, String> shards = new TreeMap<>();
    List<String> inbox = new ArrayList<>();
    cells.forEach((shard, vote) -> {
      shards.put(shard, vote.contains("yes") ? "prepared" : "aborts");
      if (!vote.startsWith("(")) {
        inbox.add(vote);
      }
    });
    List<String> disk = new ArrayList<>();
    if (!stage.equals("undecided")) {
      disk.add(Collections.frequency(inbox, "yes") == shards.size() ? "commits" : "aborts");
      shards.replace(stage, "prepared", disk.get(0));
    }
    disk.add(
        "aborts"); // the answer to an inquiry after the restart, unless there is an earlier one
    shards.replaceAll(
        (shard, state) -> state.equals("prepared") ? "waits, then " + disk.get(0) : state);
    return shards.get(prompt.substring(prompt.indexOf(": ") + 2));
  }

  /** Keeps a screen for each node, and then empties a hold-back queue as far as it can. */
  private String broadcast(String prompt) {
    Map<String, Set<String>> screens = new TreeMap<>();
    NODES.forEach(node -> screens.put(node, new TreeSet<>()));
    Map<String, Set<String>> queue = new TreeMap<>(); // what each post needs
    for (int step = 1; step <= 12; step++) {
      for (MatchResult post : all("(\\w+), step " + step + ": (\\w)", page)) {
        Set<String> needs = new TreeSet<>(screens.get(post.group(1)));
        needs.removeIf(other ->
            prompt.startsWith("FIFO") && !change(other.charAt(0)).node().equals(post.group(1)));
        queue.put(post.group(2), needs);
        screens.get(post.group(1)).add(post.group(2));
      }
      all("arrow from (\\w+), step " + step + " to (\\w+)", page)
          .forEach(arrow -> screens.get(arrow.group(2)).addAll(screens.get(arrow.group(1))));
    }
    all("\\b[A-H]\\b", prompt).forEach(missing -> queue.remove(missing.group()));
    Set<String> delivered = new TreeSet<>();
    for (int round = 0; round < queue.size(); round++) {
      queue.keySet().stream()
          .filter(post -> delivered.containsAll(queue.get(post)))
          .forEach(delivered::add);
    }
    return "" + delivered.size();
  }

  /** Lets the minutes pass until the first server fails. */
  private int rollout(String prompt) {
    List<Integer> failsAt = new ArrayList<>(); // of each server that has the change
    for (int minute = 0; !failsAt.contains(minute); minute++) {
      for (MatchResult wave : all("minute " + minute + ": (\\d+)", page)) {
        failsAt.addAll(
            Collections.nCopies(number(wave, 1), minute + numbers(prompt).get(0)));
      }
    }
    return failsAt.size();
  }

  /** Deals the customers out to all cells or shards, as sets of bits, and looks at each customer. */
  private long poison(String prompt) {
    int servers = first("of (\\d+) servers");
    int size = numbers(prompt).get(0);
    int[] places = prompt.startsWith("Cells")
        ? IntStream.range(0, servers / size)
            .map(cell -> ((1 << size) - 1) << (cell * size))
            .toArray()
        : IntStream.range(0, 1 << servers)
            .filter(set -> Integer.bitCount(set) == size)
            .toArray();
    return IntStream.range(0, first("(\\d+) customers"))
        .map(customer -> Integer.bitCount(places[customer % places.length] & places[1]))
        .filter(
            broken -> prompt.contains("not down") ? broken > 0 && broken < size : broken == size)
        .count();
  }

  private List<Integer> lane(String node) {
    return all(node + ", \\w+ \\d+: (\\d+)", page).stream()
        .map(found -> number(found, 1))
        .toList();
  }

  private int first(String pattern) {
    return number(all(pattern, page).get(0), 1);
  }

  private static String words(Stream<String> items) {
    List<String> some = items.filter(item -> !item.isEmpty()).toList();
    return List.of("none", "%s", "%s and %s", "%s, %s and %s")
        .get(some.size())
        .formatted(some.toArray());
  }

  private static String yes(boolean isYes) {
    return isYes ? "yes" : "no";
  }

  static List<Integer> numbers(String text) {
    return all("\\d+", text).stream().map(found -> number(found, 0)).toList();
  }

  static List<MatchResult> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }

  private static int number(MatchResult found, int group) {
    return Integer.parseInt(found.group(group));
  }
}
