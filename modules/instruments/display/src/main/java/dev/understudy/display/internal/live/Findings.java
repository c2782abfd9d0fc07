package dev.understudy.display.internal.live;

import dev.understudy.cluster.live.Notice;
import dev.understudy.display.internal.live.Story.News;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What the last frame says about the whole run. A total is left out if nothing has happened to it. */
record Findings(Moment moment) {
  private static final long LATE_LEADER = 3 * FoldedAxis.SECOND;

  /** The events that mattered, in the order of time. */
  List<News> highlights() {
    return story().highlights.all(story().lacksMessages()).stream()
        .filter(it -> !moment.isAlone() || it.tone() != Tone.PLAIN) // those speak of leaders
        .toList();
  }

  /** Those of leaders count from the first leader on. */
  List<News> totals() {
    List<News> lines = new ArrayList<>();
    if (story().knownSince() > 0) {
      lines.add(bad("Unknown before " + Moment.time(story().knownSince())));
    }
    if (story().highlights.omitted() > 0) {
      lines.add(bad(story().highlights.omitted() + " events in between are left out"));
    }
    if (!moment.isAlone()) {
      addLeaders(lines);
    }
    addData(lines);
    story().clients.forEach((name, client) -> {
      long wait = client.longestWait(story().now());
      if (wait > ClientRow.LONG_WAIT) {
        lines.add(trouble("Longest wait of " + name + ": " + Story.seconds(wait)));
      }
      client.audit().ifPresent(audit -> lines.add(loss(name, audit)));
    });
    story()
        .alarms
        .forEach((name, alarm) ->
            lines.add(moment.line("“" + name + "” " + alarm.inWords(), !alarm.wasAlwaysSilent())));
    if (lines.isEmpty()
        && highlights().stream().noneMatch(it -> it.tone() == Tone.HARM)
        && isEveryCallServed()) {
      lines.add(moment.line("No request failed, or had to wait", false));
    }
    return lines;
  }

  private void addLeaders(List<News> lines) {
    if (story().awaitsFirstLeader()) {
      lines.add(bad("No node has led"));
    }
    if (story().firstLeaderAt().orElse(0) > LATE_LEADER) {
      lines.add(bad("First leader at " + Moment.time(story().firstLeaderAt().orElseThrow())));
    }
    if (story().timeWithoutLeader() > 0) {
      lines.add(trouble("No running leader for " + Story.seconds(story().timeWithoutLeader())
          + (story().gaps() > 1 ? " in all" : "")));
    }
    if (story().timeWithSeveralLeaders() > 0) {
      lines.add(
          bad("Several running leaders for " + Story.seconds(story().timeWithSeveralLeaders())));
    }
  }

  private void addData(List<News> lines) {
    largestLag().ifPresent(lines::add);
    story().copies.differences().ifPresent(words -> lines.add(moment.line(words, false)));
    story()
        .copies
        .latest()
        .filter(key -> key.differ || story().copies.shown().stream().noneMatch(it -> it.differ))
        .ifPresent(key -> lines.add(moment.line("Now " + key.inWords(), key.differ)));
    for (String name : moment.services()) {
      NodeRow node = story().nodes.get(name);
      long writers =
          node.work.spans.all().stream().map(Spans.Span::state).distinct().count();
      boolean isIntact = !node.marks.has(Notice.Kind.OVERWRITTEN) && !story().lacksMessages();
      if (node.work.has(Notice.Kind.WRITTEN) && writers > 1 && isIntact) {
        lines.add(moment.line("No stale write got into " + name, false));
      }
    }
  }

  /** Unless the highlight of a leader's death has said as much. */
  private Optional<News> largestLag() {
    record Behind(String node, LogBar log) {}
    return story().nodes.keySet().stream()
        .flatMap(name ->
            story().nodes.get(name).lag.largest().map(log -> new Behind(name, log)).stream())
        .max(Comparator.comparingLong(it -> it.log().behind()))
        .filter(it -> it.log().behind() > story().logs.lagAtDeath())
        .map(it -> trouble(
            it.node() + " was up to " + it.log().unit().inWords(it.log().behind()) + " behind"));
  }

  /** An audit says nothing about what a later fault or leader has lost. */
  private News loss(String client, ClientRow.Audit audit) {
    long count = audit.lost().count();
    boolean isStale = story().hasChangedSince(audit);
    String stale = count > 0 ? count + " or more" : "unknown after " + Moment.time(audit.at());
    boolean hasUnknown = story().clients.get(client).count(ClientRow.UNKNOWN) > 0;
    String known = count + (hasUnknown ? " of those acknowledged" : "");
    return moment.line(
        "Lost writes of " + client + ": " + (isStale ? stale : known), isStale || count > 0);
  }

  private boolean isEveryCallServed() {
    return !story().clients.isEmpty()
        && story().clients.values().stream().allMatch(ClientRow::wasAlwaysServed);
  }

  private Story story() {
    return moment.story();
  }

  private News trouble(String text) {
    return new News(story().now(), text, Tone.TROUBLE);
  }

  private News bad(String text) {
    return moment.line(text, true);
  }
}
