package dev.understudy.activeactive;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Shows a live picture the values of the keys that were written last, above all those with concurrent
 * writes, and which of these writes a node has dropped.
 */
sealed class ConflictReporter implements Reporter {
  private static final int MAX_REMEMBERED = 10_000; // keys
  private static final int MAX_SHOWN = 2; // of recent keys, and of those with a conflict

  /** Public only because a service must be. */
  public static final class Provider extends ConflictReporter {}

  /** A write, and the node that took it from a client. */
  private record Accepted(String node, Version version, long atNanos) {}

  /** What a node has for a key. */
  private record Shown(List<Version> kept, List<String> values, boolean isMerged)
      implements NodeSummary.Value {
    @Override
    public boolean isPresent() {
      return !values.isEmpty();
    }

    @Override
    public String toString() {
      return values.isEmpty() ? NodeSummary.NO_VALUE : String.join(" | ", values);
    }
  }

  /** By key, the last write of each node, unless a client that had seen it has replaced it. */
  private final Map<String, List<Accepted>> writes = new LinkedHashMap<>();

  private final Deque<String> recent = new ArrayDeque<>(); // the latest first
  private final Deque<String> conflicts = new ArrayDeque<>(); // the latest first
  private VersionVector known = VersionVector.EMPTY;

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    if (!(inspected.node() instanceof ActiveActiveNode node)) {
      return Optional.empty();
    }
    Map<String, NodeSummary.Value> values = new LinkedHashMap<>();
    for (String key : keys) {
      List<Version> kept = List.copyOf(node.keptVersions(key));
      values.put(
          key,
          new Shown(
              kept, node.strategy.read(kept), node.strategy instanceof ConflictStrategy.Merge));
    }
    return Optional.of(inspected.below(ActiveActiveNode.class).summary().withValues(values));
  }

  @Override
  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    if (event instanceof TraceEvent.Saved saved && saved.saved() instanceof Update update) {
      for (Version version : update.versions()) {
        if (!known.contains(version.dot())) { // a node saves its write before any peer can
          known = known.with(version.dot());
          onWrite(saved.node(), version, saved.atNanos());
        }
      }
    }
  }

  @Override
  public void onSummary(NodeSummary summary, long atNanos, Consumer<Notice> picture) {
    for (String key : keys()) {
      for (Accepted write : List.copyOf(writes.getOrDefault(key, List.of()))) {
        boolean wasHere = write.node().equals(summary.name()) && write.atNanos() < atNanos;
        if (wasHere
            && summary.values().get(key) instanceof Shown shown
            && isDropped(write.version(), shown)) {
          writes.get(key).remove(write);
          picture.accept(
              new Notice(atNanos, Notice.Kind.DROPPED, write.node(), "dropped", lossOf(write)));
        }
      }
    }
  }

  @Override
  public List<String> keys() {
    return Stream.concat(conflicts.stream(), recent.stream()).distinct().toList();
  }

  private void onWrite(String node, Version version, long atNanos) {
    String key = version.key();
    List<Accepted> concurrent = Objects.requireNonNullElseGet(writes.remove(key), ArrayList::new);
    concurrent.removeIf(old -> old.node().equals(node) || version.replaces(old.version()));
    putFirst(key, concurrent.isEmpty() ? recent : conflicts);
    concurrent.add(new Accepted(node, version, atNanos));
    writes.put(key, concurrent);
    if (writes.size() > MAX_REMEMBERED) {
      writes.remove(writes.keySet().iterator().next());
    }
  }

  /** True if the node keeps only other values, which other nodes wrote without having seen this one. */
  private static boolean isDropped(Version write, Shown shown) {
    return !shown.kept().isEmpty()
        && shown.kept().stream()
            .noneMatch(kept -> kept.replaces(write)
                || kept.dot().replica().equals(write.dot().replica())
                || Objects.equals(kept.value(), write.value()));
  }

  private static String lossOf(Accepted write) {
    String value = Objects.requireNonNullElse(write.version().value(), NodeSummary.NO_VALUE);
    return write.node() + " has dropped a write that it took: "
        + write.version().key() + " = " + value;
  }

  private static void putFirst(String key, Deque<String> keys) {
    keys.remove(key);
    keys.addFirst(key);
    if (keys.size() > MAX_SHOWN) {
      keys.removeLast();
    }
  }
}
