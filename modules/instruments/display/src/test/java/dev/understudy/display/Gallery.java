package dev.understudy.display;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.ClusterView;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Pictures of every kind, with all their colours. Each has {@link #ODD} in it. */
final class Gallery {
  static final String ODD = "<u>&";
  static final List<String> EIGHT = List.of(ODD, "b", "c", "d", "e", "f", "g", "h");

  private Gallery() {}

  static Stream<Picture> pictures() {
    Operation<Command, String> write = new Operation<>(
        ODD,
        1,
        new Command.Put("toy", "owl"),
        Outcome.ok(null),
        Duration.ZERO,
        Duration.ofMillis(1));
    List<NodeView.Entry> log = LongStream.rangeClosed(1, 6)
        .mapToObj(n -> new NodeView.Entry(n, n, "x"))
        .toList();
    NodeView node =
        new NodeView(ODD, NodeView.Status.DOWN, "leader", 6, log, 2, Map.of("vote", "b"), "term");
    TraceBuilder calls = new TraceBuilder()
        .nodes("a")
        .clients("alice")
        .role(1, "a", "follower", 1)
        .note(2, "a", ODD)
        .note(3, "a", "lease for 5 ms")
        .timer(4, "a", "tick")
        .call(10, 12, "alice", 1, "first", true, "ok")
        .call(14, 16, "alice", 2, "second", false, "refused")
        .call(18, 20, "alice", 3, "third", false, "unknown");
    return Stream.of(
        Display.diagram(calls.build(), DiagramOptions.titled("").withTimers()),
        Display.stackedBars("", "runs", EIGHT, Bar.of("all", 9, 9, 9, 9, 9, 9, 9, 9)),
        Display.lines(
            "", "x", "y", EIGHT.stream().map(name -> line(name, 3)).toArray(Series[]::new)),
        Display.bands("", "seconds", EIGHT, List.of(EIGHT)),
        Display.history(History.of(List.of(write)), "").inOrder(List.of(write)),
        new ClusterPicture("", new ClusterView(Duration.ZERO, List.of(node), List.of("a fault"))),
        new GridPicture(Display.table(List.of("index", "1"), List.of(List.of(ODD, "x")))),
        liveFrame(false),
        liveFrame(true));
  }

  private static Picture liveFrame(boolean isLast) {
    try (Cluster cluster = Cluster.simulated(1).start(Ruler::new, "a", "b", "c", "d")) {
      Live live = Display.live(cluster, ODD)
          .alarm(ODD, () -> cluster.leaders().size() > 1)
          .alarm("throws", () -> Long.parseLong(ODD));
      SteadyWriter alice = SteadyWriter.start(cluster, "alice");
      Ruler.lead(cluster, "a", 1);
      cluster.runFor(Duration.ofSeconds(2));
      Ruler.lead(cluster, "b", 2);
      cluster.cut("b", "c");
      cluster.pause("d");
      cluster.runFor(Duration.ofSeconds(2));
      cluster.crash("a");
      cluster.runFor(Duration.ofSeconds(2));
      alice.lost();
      if (isLast) {
        var _ = cluster.shutdown();
      }
      return live.frame();
    }
  }

  static Series line(String name, int points) {
    return new Series(
        name, IntStream.range(0, points).mapToObj(i -> new Point(i, i)).toList());
  }
}
