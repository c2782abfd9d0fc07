package dev.understudy.chaos.store;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.sim.Disturbance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Sees when a node sends, also if the message is lost, and when its disk grows. It reads neither. */
final class Sniffer {
  record Link(String from, String to) {}

  /** The last message on a link, and its place in a chain of replies, counted from 1. */
  private record Reply(int depth, Duration at) {}

  /** A message that follows another within a latency and two syncs counts as its reply. */
  private static final Duration MAX_REPLY = Duration.ofMillis(75);

  private final Cluster cluster;
  private final List<String> nodes;
  private final int maxPerSecond;
  private long messages;
  private Consumer<Link> listener = link -> {};

  /** Fails the run if the nodes send more messages than this, on average since its start. */
  Sniffer(Cluster cluster, int maxPerSecond) {
    this.cluster = cluster;
    this.nodes = cluster.members();
    this.maxPerSecond = maxPerSecond;
    cluster.network().begin(new Disturbance.Obstacle((from, to, body) -> see(from, to), "never"));
  }

  /** Runs until one of these nodes sends to one of those. */
  void awaitMessage(List<String> from, List<String> to, Duration limit) {
    await(link -> from.contains(link.from()) && to.contains(link.to()), limit);
  }

  /** Runs until a node of each side has sent to this one. */
  void awaitBoth(List<String> one, List<String> other, String to, Duration limit) {
    List<List<String>> silent = new ArrayList<>(List.of(one, other));
    await(
        link -> {
          silent.removeIf(side -> link.to().equals(to) && side.contains(link.from()));
          return silent.isEmpty();
        },
        limit);
  }

  /**
   * Runs until two nodes of a group have exchanged this many messages in turn, and returns the link
   * of the last one, which is still in flight. Among followers such an exchange is an election: the
   * second message is a vote or a promise, or the fourth if there is a pre-vote.
   */
  Optional<Link> awaitExchange(List<String> group, int depth, Duration limit) {
    Map<Link, Reply> last = new LinkedHashMap<>();
    return await(
        link -> {
          Reply before = last.get(new Link(link.to(), link.from()));
          boolean isReply =
              before != null && cluster.now().minus(before.at()).compareTo(MAX_REPLY) <= 0;
          Reply reply = new Reply(isReply ? before.depth() + 1 : 1, cluster.now());
          last.put(link, reply);
          return reply.depth() >= depth && group.contains(link.from()) && group.contains(link.to());
        },
        limit);
  }

  /** Runs until one of these nodes writes this many bytes within a millisecond, and returns it. */
  Optional<String> awaitWrite(List<String> group, int bytes, Duration limit) {
    Map<String, Long> sizes = new LinkedHashMap<>();
    List<String> seen = new ArrayList<>();
    Predicate<String> hasGrown = node -> {
      Long before = sizes.put(node, cluster.diskBytes(node));
      return before != null && sizes.get(node) - before >= bytes;
    };
    cluster.waitFor(() -> seen.addAll(group.stream().filter(hasGrown).toList()), limit);
    return seen.stream().findFirst();
  }

  private Optional<Link> await(Predicate<Link> isWanted, Duration limit) {
    List<Link> seen = new ArrayList<>();
    listener = link -> {
      if (isWanted.test(link)) {
        seen.add(link);
      }
    };
    cluster.waitFor(() -> !seen.isEmpty(), limit);
    listener = link -> {};
    return seen.stream().findFirst();
  }

  /** Returns false, because this obstacle stops nothing. */
  private boolean see(String from, String to) {
    if (nodes.contains(from)) {
      long seconds = cluster.now().toSeconds() + 1;
      if (++messages > maxPerSecond * seconds) {
        throw new InvariantBroken(
            String.format(
                Locale.ROOT, "the nodes send fewer than %,d messages a second", maxPerSecond),
            "they sent " + messages + " in the first " + seconds + " s, the last from " + from
                + " to " + to + ": look for a message that causes more than one of its kind");
      }
      if (nodes.contains(to)) {
        listener.accept(new Link(from, to));
      }
    }
    return false;
  }
}
