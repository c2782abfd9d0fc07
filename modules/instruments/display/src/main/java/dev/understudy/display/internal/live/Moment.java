package dev.understudy.display.internal.live;

import dev.understudy.cluster.internal.live.Notice;
import dev.understudy.display.internal.live.Story.News;
import dev.understudy.display.internal.markup.Text;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of one frame of a live picture, which the drawing and the text form share.
 *
 * @param isCut whether all messages from one node to another are lost
 * @param isLast whether the cluster is closed, so that the frame sums up the whole run
 */
public record Moment(
    Story story, List<String> members, BiPredicate<String, String> isCut, boolean isLast) {
  static final int MAX_NODES = 7;
  static final int MAX_SERVICES = 6;

  /** The members, and the other nodes to which something has happened, without the services. */
  List<String> cast() {
    return story.nodes.keySet().stream()
        .filter(name -> members.contains(name) || story.nodes.get(name).hasChanged())
        .filter(name -> !isService(name))
        .toList();
  }

  List<String> drawn() {
    return cast().stream().limit(MAX_NODES).toList();
  }

  /** The fences and storages that are drawn. */
  List<String> services() {
    return story.nodes.keySet().stream()
        .filter(this::isService)
        .limit(MAX_SERVICES)
        .toList();
  }

  /** The nodes with a row in the strip of time. A service gets one when something happens to it. */
  List<String> rows() {
    Stream<String> eventful =
        services().stream().filter(name -> story.nodes.get(name).hasChanged());
    return Stream.concat(drawn().stream(), eventful).toList();
  }

  /** The drawn nodes in groups that reach only themselves; one group if the cuts are not that clean. */
  List<List<String>> sides() {
    List<String> all = drawn();
    Set<List<String>> sides = new LinkedHashSet<>();
    for (String name : all) {
      List<String> side = new ArrayList<>(all);
      side.removeAll(unreached(name, all));
      sides.add(side);
    }
    boolean overlap = sides.stream().mapToInt(List::size).sum() != all.size();
    return overlap ? List.of(all) : List.copyOf(sides);
  }

  Optional<LogBar> log(String name) {
    return Optional.ofNullable(story.nodes.get(name).glance)
        .filter(glance -> glance.log() != null)
        .map(glance -> LogBar.of(glance, story.glances()));
  }

  /** A node's values. Those that other nodes do not share are bad news. */
  List<News> values(String name) {
    return story.copies.shown().stream()
        .filter(copies -> copies.values.containsKey(name))
        .map(copies -> line(copies.at(name), copies.differ))
        .toList();
  }

  /** The writes that a storage has refused or that have overwritten newer ones, or "". */
  String writes(String name) {
    String counts = story.nodes.get(name).marks.writes();
    return counts.isEmpty() || !story.lacksMessages() ? counts : "≥ " + counts;
  }

  /** A line about the nodes that are not drawn, or "". */
  String undrawn() {
    List<String> others = new ArrayList<>(story.nodes.keySet());
    others.removeAll(drawn());
    others.removeAll(services());
    return others.isEmpty() ? "" : "not drawn: " + String.join(", ", others);
  }

  public String clock() {
    return (isLast ? "closed at " : "at ") + time(story.now());
  }

  static String time(long nanos) {
    return Story.seconds(nanos < 95_000_000 ? 0 : nanos);
  }

  News headline() {
    List<String> leaders = story.leaders();
    if (leaders.size() > 1) {
      return line(leaders.size() + " leaders: " + String.join(", ", leaders), true);
    } else if (leaders.size() == 1) {
      return line(leaders.get(0) + " leads", false);
    } else if (story.hasLed()) {
      boolean isPaused = story.nodes.values().stream().anyMatch(NodeRow::hasLeadingRole);
      return line(isPaused ? "No running leader" : "Nobody leads", true);
    } else if (story.awaitsFirstLeader()) {
      return line("No leader so far", true);
    } else if (story.copies.differ()) {
      return line("The copies differ", true);
    }
    List<String> cast = cast();
    long running = cast.stream()
        .map(story.nodes::get)
        .filter(node -> !node.isDown() && !node.isPaused())
        .count();
    boolean isSplit = cast.stream().anyMatch(name -> !unreached(name, cast).isEmpty());
    return line(
        running + " of " + cast.size() + " running" + (isSplit ? ", links cut" : ""),
        running < cast.size() || isSplit);
  }

  String state(String name) {
    NodeRow node = story.nodes.get(name);
    String role = node.state().name();
    if (node.isPaused()) {
      return NodeRow.PAUSED + (node.is(NodeRow.UP) ? "" : " " + role);
    } else if (node.isDown()) {
      return node.is(NodeRow.DOWN) ? role : NodeRow.DOWN.name() + ", " + role;
    } else if (node.waking != null) {
      return "waking up";
    } else if (isService(name)) {
      return node.duty();
    }
    return role + story.term(node.state().term());
  }

  List<News> latestNews(int most) {
    List<News> news = story.news();
    return news.subList(Math.max(0, news.size() - most), news.size());
  }

  /** The totals of the run. Those of leaders count from the first leader on. */
  private List<News> summary() {
    List<News> lines = new ArrayList<>();
    if (story.knownSince() > 0) {
      lines.add(line("Unknown before " + time(story.knownSince()), true));
    }
    if (story.awaitsFirstLeader()) {
      lines.add(line("No node has led", true));
    }
    story.firstLeaderAt().ifPresent(at -> lines.add(line("First leader at " + time(at), false)));
    if (story.hasLed()) {
      lines.add(
          total(story.timeWithoutLeader(), "No running leader", "No gap after the first leader"));
      lines.add(total(
          story.timeWithSeveralLeaders(), "Several running leaders", "Never several at once"));
    }
    lines.addAll(summaryOfData());
    story.clients.forEach((name, client) -> {
      long wait = client.longestWait(story.now());
      lines.add(
          line("Longest wait of " + name + ": " + Story.seconds(wait), wait > ClientRow.LONG_WAIT));
      client.audit().ifPresent(audit -> lines.add(loss(name, audit)));
    });
    story.alarms.forEach((name, alarm) ->
        lines.add(line("“" + name + "” " + alarm.inWords(), !alarm.wasAlwaysSilent())));
    return lines;
  }

  private List<News> summaryOfData() {
    List<News> lines = new ArrayList<>();
    story
        .backups
        .latest(Notice.Kind.RESTORED)
        .ifPresent(it -> lines.add(line(capital(it.text()), false)));
    story
        .backups
        .latest(Notice.Kind.BACKUP)
        .ifPresent(it -> lines.add(line("Last " + it.text() + " at " + time(it.atNanos()), false)));
    story.nodes.forEach((name, node) -> {
      if (!writes(name).isEmpty()) {
        lines.add(line("Writes to " + name + ": " + writes(name), true));
      }
      node.marks
          .latest(Notice.Kind.DROPPED)
          .ifPresent(it -> lines.add(line(Newsreel.shortened(it.text()), true)));
    });
    story.copies.latest().ifPresent(key -> lines.add(line("Now " + key.inWords(), key.differ)));
    return lines;
  }

  /** At most so many lines of the totals. Good news is left out first. */
  List<News> summary(int most) {
    List<News> lines = summary();
    for (int i = lines.size() - 1; i >= 0 && lines.size() > most; i--) {
      if (!lines.get(i).isBad()) {
        lines.remove(i);
      }
    }
    if (lines.size() > most) {
      News more = line("and " + (lines.size() - most + 1) + " more, in the text form", true);
      lines.subList(most - 1, lines.size()).clear();
      lines.add(more);
    }
    return lines;
  }

  public String inWords() {
    List<String> lines = new ArrayList<>();
    lines.add("The cluster " + clock() + ". " + headline().text() + ".");
    List<String> all = List.copyOf(story.nodes.keySet());
    for (String name : all) {
      List<String> unreached = unreached(name, all);
      lines.add(name + ": " + state(name)
          + (unreached.isEmpty() ? "" : "; cannot reach " + String.join(", ", unreached)));
    }
    for (String name : all) {
      log(name)
          .ifPresent(log -> lines.add("Log of " + name + ": " + String.join(", ", log.parts())));
      values(name).forEach(value -> lines.add(name + " has " + value.text()));
    }
    story.clients.forEach((name, client) -> lines.add(name + ": "
        + ClientRow.OUTCOMES.stream()
            .map(outcome -> client.count(outcome) + " " + outcome)
            .collect(Collectors.joining(", "))));
    story
        .faults
        .values()
        .forEach(fault -> lines.add("In effect: " + fault.state().whole()));
    summary().forEach(total -> lines.add(total.text()));
    List<News> news = latestNews(isLast ? 60 : 12);
    if (news.size() < story.news().size()) {
      lines.add("Earlier events are left out.");
    }
    news.forEach(one -> lines.add(time(one.at()) + "  " + one.text()));
    return lines.stream().map(Text::oneLine).collect(Collectors.joining("\n"));
  }

  private boolean isService(String name) {
    NodeRow node = story.nodes.get(name);
    return !node.duty().isEmpty() && node.glance.role().name().isEmpty();
  }

  private static String capital(String words) {
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }

  private List<String> unreached(String from, List<String> nodes) {
    return nodes.stream().filter(to -> !to.equals(from) && isCut.test(from, to)).toList();
  }

  /** An audit says nothing about what a later fault or leader has lost. */
  private News loss(String client, ClientRow.Audit audit) {
    long count = audit.lost().count();
    boolean isStale = story.hasChangedSince(audit);
    String stale = count > 0 ? count + " or more" : "unknown after " + time(audit.at());
    return line(
        "Lost writes of " + client + ": " + (isStale ? stale : count), isStale || count > 0);
  }

  private News total(long nanos, String what, String ifNever) {
    return line(nanos == 0 ? ifNever : what + " for " + Story.seconds(nanos), nanos > 0);
  }

  private News line(String text, boolean isBad) {
    return new News(story.now(), text, isBad);
  }
}
