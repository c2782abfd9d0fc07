package dev.understudy.display.internal.live;

import dev.understudy.cluster.live.NodeSummary.Service;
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

  /** The nodes without the services. If they are too many, quiet helpers are left out. */
  List<String> cast() {
    List<String> active = active();
    List<String> all = story.nodes.keySet().stream()
        .filter(name -> active.contains(name) || story.nodes.get(name).summary != null)
        .filter(name -> !isService(name))
        .toList();
    return all.size() <= MAX_NODES ? all : active;
  }

  /** The members, and the helpers to which something has happened. */
  private List<String> active() {
    return story.nodes.keySet().stream()
        .filter(name -> members.contains(name) || story.nodes.get(name).hasChanged())
        .filter(name -> !isService(name))
        .toList();
  }

  List<String> drawn() {
    return cast().stream().limit(MAX_NODES).toList();
  }

  /** The fences and storages that have a row in the strip of time. */
  List<String> services() {
    return story.nodes.keySet().stream()
        .filter(name -> isService(name) && matters(name))
        .limit(MAX_SERVICES)
        .toList();
  }

  List<String> rows() {
    return Stream.concat(drawn().stream(), services().stream()).toList();
  }

  /** A single member has nobody to lead, so the picture speaks of no leader. */
  boolean isAlone() {
    return members.size() == 1 && active().size() == 1 && story.hasLed();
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

  /** A run in which nobody has written ends without its empty logs. */
  Optional<LogBar> log(String name) {
    boolean saysNothing = isLast
        && story.clients.isEmpty()
        && story.nodes.values().stream().allMatch(it -> it.volume.highest() == 0);
    return Optional.ofNullable(story.nodes.get(name).summary)
        .filter(summary -> summary.log() != null && !saysNothing)
        .map(summary -> LogBar.of(summary, story.summaries()));
  }

  /** A node's values. Those that other nodes do not share are bad news. */
  List<News> values(String name) {
    return story.copies.shown().stream()
        .filter(copies -> copies.values.containsKey(name))
        .map(copies -> line(copies.at(name), copies.differ))
        .toList();
  }

  /** A line about the nodes that are not drawn, or "". */
  String undrawn() {
    List<String> others = new ArrayList<>(story.nodes.keySet());
    others.removeAll(drawn());
    others.removeAll(services());
    others.removeIf(name -> isService(name) && !matters(name));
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
    } else if (isAlone()) {
      String name = members.get(0);
      boolean isDown = story.nodes.get(name).isDown();
      return line(name + " is " + (isDown ? NodeRow.DOWN.name() : state(name)), leaders.isEmpty());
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
    boolean isPlain = node.is(NodeRow.UP) || (isAlone() && node.hasLeadingRole());
    if (node.isPaused()) {
      return NodeRow.PAUSED + (isPlain ? "" : " " + role);
    } else if (node.isDown()) {
      return node.is(NodeRow.DOWN) ? role : NodeRow.DOWN.name() + ", " + role;
    } else if (node.waking != null) {
      return "waking up";
    } else if (isService(name)) {
      return node.duty().orElseThrow().words();
    }
    return isPlain ? NodeRow.UP.name() : role + story.term(node.state().term());
  }

  List<News> latestNews(int most) {
    List<News> news = story.news(!isAlone());
    return news.subList(Math.max(0, news.size() - most), news.size());
  }

  public String inWords() {
    List<String> lines = new ArrayList<>();
    lines.add("The cluster " + clock() + ". " + headline().text() + ".");
    List<String> all =
        story.nodes.keySet().stream().filter(name -> !isUnusedStorage(name)).toList();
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
            .filter(outcome -> !outcome.equals(ClientRow.LOOK_UP) || client.count(outcome) > 0)
            .map(outcome ->
                client.count(outcome) + " " + ClientRow.inWords(outcome, client.count(outcome)))
            .collect(Collectors.joining(", "))));
    story
        .faults
        .values()
        .forEach(fault -> lines.add("In effect: " + fault.state().label().whole()));
    Findings findings = new Findings(this);
    if (isLast) {
      findings.highlights().forEach(it -> lines.add("At " + time(it.at()) + ": " + it.text()));
    }
    findings.totals().forEach(total -> lines.add(total.text()));
    List<News> news = latestNews(isLast ? 60 : 12);
    if (news.size() < story.news(!isAlone()).size()) {
      lines.add("Earlier events are left out.");
    }
    news.forEach(one -> lines.add(time(one.at()) + "  " + one.text()));
    return lines.stream().map(Text::oneLine).collect(Collectors.joining("\n"));
  }

  private boolean isService(String name) {
    return story.nodes.get(name).duty().isPresent();
  }

  /** What a power switch does shows in the row of the node that it switches off. */
  private boolean matters(String service) {
    NodeRow node = story.nodes.get(service);
    return serves(node, Service.POWER_SWITCH) ? node.hasChanged() : !isUnusedStorage(service);
  }

  /** Every blueprint with a leader has a storage. It is part of the story once a fence or damage is. */
  private boolean isUnusedStorage(String name) {
    NodeRow node = story.nodes.get(name);
    return !node.hasChanged()
        && !members.contains(name)
        && isService(name)
        && story.nodes.values().stream()
            .allMatch(it -> it.duty().isEmpty() || serves(it, Service.OPEN_STORAGE));
  }

  private static boolean serves(NodeRow node, Service service) {
    return node.duty().filter(duty -> duty.service() == service).isPresent();
  }

  private List<String> unreached(String from, List<String> nodes) {
    return nodes.stream().filter(to -> !to.equals(from) && isCut.test(from, to)).toList();
  }

  News line(String text, boolean isBad) {
    return new News(story.now(), text, Tone.harmIf(isBad));
  }
}
