package dev.understudy.display.internal.live;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Notice;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.cluster.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The {@link Reporter}s of one live picture: one of each lesson that is on the class path. */
public final class Reporters {
  /**
   * Named here and not in service files, of which a merged jar keeps only one. The reporter of a
   * subclass comes before that of its superclass.
   */
  public static final List<String> CLASSES = List.of(
      "dev.understudy.activeactive.ConflictReporter$Provider",
      "dev.understudy.crdt.internal.CrdtReporter",
      "dev.understudy.election.BullyReporter$Provider",
      "dev.understudy.fencing.FenceReporter$Provider",
      "dev.understudy.fencing.scenario.LeaderReporter$Provider",
      "dev.understudy.raft.ServerReporter$Provider",
      "dev.understudy.raft.RaftReporter$Provider",
      "dev.understudy.replica.ReplicaReporter$Provider",
      "dev.understudy.replication.lesson.LogReplicaReporter$Provider",
      "dev.understudy.text.TextReporter$Provider");

  private final List<Reporter> all = new ArrayList<>();
  private volatile List<String> keys = List.of();

  public Reporters() {
    CLASSES.forEach(name -> create(name).ifPresent(all::add));
  }

  private static Optional<Reporter> create(String name) {
    try {
      Class<?> type = Class.forName(name, true, Reporter.class.getClassLoader());
      return Optional.of(type.asSubclass(Reporter.class).getConstructor().newInstance());
    } catch (ClassNotFoundException lessonIsAbsent) {
      return Optional.empty();
    } catch (ReflectiveOperationException broken) {
      throw new IllegalStateException(name + " cannot be created", broken);
    }
  }

  public void onEvent(TraceEvent event, Consumer<Notice> picture) {
    all.forEach(reporter -> reporter.onEvent(event, picture));
  }

  public void onSummary(NodeSummary summary, long at, Consumer<Notice> picture) {
    all.forEach(reporter -> reporter.onSummary(summary, at, picture));
  }

  /** Later readers ask for the keys that the reporters suggest now, and for these. */
  public void chooseKeys(List<String> followed) {
    Stream<String> suggested = all.stream().flatMap(reporter -> reporter.keys().stream());
    keys = Stream.concat(suggested, followed.stream()).distinct().toList();
  }

  /** Asks every node for the same keys. A node that no lesson knows shows its role and its log. */
  public Function<InspectedNode, NodeSummary> reader() {
    List<String> wanted = keys;
    return inspected -> all.stream()
        .flatMap(reporter -> reporter.describe(inspected, wanted).stream())
        .findFirst()
        .or(() -> all.stream()
            .flatMap(reporter -> reporter.describeUnknown(inspected).stream())
            .findFirst())
        .orElseGet(() -> inspected.summary().withLog(inspected.log()));
  }
}
