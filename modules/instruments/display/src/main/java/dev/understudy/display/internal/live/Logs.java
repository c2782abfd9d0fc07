package dev.understudy.display.internal.live;

import dev.understudy.cluster.live.LogShape;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Notice;
import dev.understudy.display.internal.live.Story.News;
import java.util.List;
import java.util.Optional;

/** Follows the logs of a {@link Story}'s nodes: how they grow, fall behind, and are lost. */
final class Logs {
  private final Story story;
  private long lagAtDeath; // the largest at the death of a leader

  Logs(Story story) {
    this.story = story;
  }

  /** Present if the node no longer has the end of the log that it had in the last summary. */
  Optional<Notice> dropped(NodeRow node, NodeSummary seen) {
    if (!node.hasLog() || seen.log() == null) {
      return Optional.empty();
    }
    LogBar.Unit unit = LogBar.Unit.of(List.of(node.summary, seen));
    LogShape before = unit.logOf(node.summary);
    long dropped = before.length() - before.sharedWith(unit.logOf(seen));
    return Optional.of(dropped)
        .filter(count -> count > 0)
        .map(count -> seen.name() + " has dropped " + unit.inWords(count))
        .map(text -> new Notice(story.now(), Notice.Kind.DROPPED, seen.name(), "dropped", text));
  }

  /** Takes note of all logs, after a round of summaries. */
  void measure() {
    for (NodeRow node : story.nodes.values()) {
      if (node.hasLog() && !node.isDown()) {
        measure(node, logOf(node));
      } else {
        node.lag.end();
      }
    }
  }

  private void measure(NodeRow node, LogBar log) {
    node.volume.add(node.roles.last(), story.now(), log.data());
    if (node.hasLeadingRole() || node.isPaused()) {
      node.lag.end();
    } else {
      node.lag.onLook(story.now(), log);
    }
    if (node.lacksOldData && log.length() > 0 && log.behind() == 0) {
      node.lacksOldData = false;
      String name = node.summary.name();
      tell(name + " has caught up with the others", Tone.PLAIN);
    }
  }

  /** What no follower has when a leader dies is at stake. */
  void onDeath(NodeRow node) {
    if (!node.hasLeadingRole() || !node.hasLog()) {
      return;
    }
    List<NodeRow> followers = peersOf(node);
    long least = followers.stream().mapToLong(it -> logOf(it).behind()).min().orElse(0);
    if (least == 0) {
      return;
    }
    List<NodeRow> running = followers.stream().filter(it -> !it.isDown()).toList();
    running.forEach(it -> it.lag.extend(story.now(), logOf(it)));
    lagAtDeath = Math.max(lagAtDeath, least);
    tell(
        (followers.size() == 1 ? "the follower is " : "followers are ")
            + (running.stream().anyMatch(it -> logOf(it).behind() > least) ? "at least " : "")
            + logOf(node).unit().inWords(least) + " behind when " + node.summary.name()
            + " goes down",
        Tone.HARM);
  }

  void onReturn(NodeRow node) {
    if (node.hasLog() && logOf(node).behind() > 0) {
      node.lag.onReturn(logOf(node));
    }
  }

  void onLostDisk(String name, NodeRow node) {
    tell(
        name + " loses its disk"
            + (node.hasLog() ? ", with " + logOf(node).data().inWords() : ""),
        Tone.HARM);
    if (node.hasLog() && peersOf(node).stream().anyMatch(it -> logOf(it).length() > 0)) {
      node.lacksOldData = true;
    } else { // the last copy is gone, so nobody will catch up
      story.nodes.values().forEach(it -> it.lacksOldData = false);
    }
  }

  long lagAtDeath() {
    return lagAtDeath;
  }

  private List<NodeRow> peersOf(NodeRow node) {
    return LogBar.groupOf(node.summary, story.summaries()).stream()
        .filter(it -> !it.name().equals(node.summary.name()))
        .map(it -> story.nodes.get(it.name()))
        .toList();
  }

  private LogBar logOf(NodeRow node) {
    return LogBar.of(node.summary, story.summaries());
  }

  private void tell(String text, Tone tone) {
    story.highlights.add(new News(story.now(), text, tone));
  }
}
