package dev.understudy.raft;

import dev.understudy.cluster.live.InspectedNode;
import dev.understudy.cluster.live.NodeSummary;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.cluster.live.WriteTally;
import java.util.List;
import java.util.Optional;

/** Like {@link RaftReporter}, before which it is listed, and knows the entries that only a server has. */
sealed class ServerReporter implements Reporter {
  /** Public only because a service must be. */
  public static final class Provider extends ServerReporter {}

  @Override
  public Optional<NodeSummary> describe(InspectedNode inspected, List<String> keys) {
    return inspected.node() instanceof RaftServer server
        ? Optional.of(RaftReporter.summary(inspected, server, index -> tallied(server, index)))
        : Optional.empty();
  }

  private static WriteTally.Entry tallied(RaftServer server, long index) {
    RaftMessage.Entry entry = server.log.get(index);
    return switch (RequestKind.of(entry.request())) {
      case COMMAND -> RaftReporter.tallied(entry);
      case ONCE -> // is never a repetition
        new WriteTally.Entry(entry.term(), "", index, entry.request().command());
      default -> WriteTally.Entry.withoutWrite(entry.term());
    };
  }
}
