package dev.understudy.exam;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.exam.ExamQuestion.Part;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Which acknowledged writes does this failover lose? {@link LogReplica}s play it. */
final class FailoverQuestion {
  private static final List<String> NODES = Draft.NODES.subList(0, 5);
  private static final List<Mode> MODES = List.of(Mode.ASYNC, Mode.SEMI_SYNC, Mode.QUORUM);
  private static final List<String> WAITS_FOR =
      List.of("no follower", "one follower", "a majority of the nodes");
  private static final int WRITES = 9;
  private static final String TEXT = """
      The leader athens is destroyed while the five disks hold these writes. It knew what each \
      follower held, and had acknowledged every write that its mode allowed. No mode falls back \
      after a timeout. An operator promotes the most recent log among the followers that it can \
      reach, however few they are. Which acknowledged writes does the new leader lack?""";

  private final List<Integer> lengths = new ArrayList<>(List.of(WRITES)); // by node

  private FailoverQuestion(Dice dice) {
    lengths.addAll(dice.shuffled(Dice.range(1, WRITES - 1)).subList(0, 4));
  }

  static Draft draw(Dice dice) {
    FailoverQuestion question = new FailoverQuestion(dice);
    List<Integer> cases = dice.shuffled(Dice.range(0, 11)).subList(0, 5); // 3 modes, 4 followers
    return cases.stream().map(one -> one % 3).distinct().count() < 3
        ? Draft.REJECTED
        : new Draft(
            TEXT,
            Draft.grid(
                "write",
                Dice.range(1, WRITES),
                NODES,
                (node, at) -> at < question.lengths.get(node) ? at + 1 : ""),
            cases.stream().map(one -> question.part(dice, one % 3, 1 + one / 3)).toList());
  }

  private Part part(Dice dice, int mode, int best) {
    List<String> reached = Dice.range(1, 4).stream()
        .filter(node ->
            node == best || (lengths.get(node) < lengths.get(best) && dice.between(0, 2) > 0))
        .map(NODES::get)
        .toList();
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new LogReplica(MODES.get(mode)), NODES.toArray(String[]::new));
      int acknowledged = write(cluster);
      NODES.stream().filter(node -> !reached.contains(node)).forEach(cluster::crash);
      Operator operator = cluster.join("operator", new Operator() {
        @Override
        protected int answersNeeded(int members) {
          return 1;
        }
      });
      String leader = cluster.await(operator.promoteAfter(Duration.ZERO));
      int kept = (int) cluster.state(leader, LogReplica.State.class).log().stream()
          .filter(entry -> entry.request() != null)
          .count();
      return new Part(
          "A write waits for %s. The operator reaches %s."
              .formatted(WAITS_FOR.get(mode), Draft.words(reached)),
          choices(),
          lost(kept, acknowledged),
          "A write needs %s of the 5 disks, counting the leader's, so athens has acknowledged up to write %s. The operator promotes %s, whose log ends with write %s."
              .formatted(mode + 1, acknowledged, leader, kept));
    }
  }

  /** Cuts each follower off when its log is long enough. Returns the number of acknowledgements. */
  private int write(Cluster cluster) {
    Puppet alice = cluster.join("alice", new Puppet(ClientMessage.class));
    for (int write = 1; write <= WRITES; write++) {
      Record request = new ClientMessage.Request("alice", write, new Command.Put("toy", "bear"));
      alice.exchange(cluster, "athens", Duration.ofMillis(30), request);
      if (lengths.indexOf(write) > 0) {
        cluster.cut("athens", NODES.get(lengths.indexOf(write)));
      }
    }
    return alice.received(ClientMessage.Done.class).size();
  }

  /** The answers for all modes and all new leaders. */
  private List<String> choices() {
    List<Integer> ends = lengths.stream().sorted().toList();
    return Stream.concat(
            Stream.of("none"),
            ends.stream().flatMap(kept -> ends.stream().skip(2).map(last -> lost(kept, last))))
        .distinct()
        .toList();
  }

  private static String lost(int kept, int last) {
    return kept >= last ? "none" : kept + 1 == last ? "only " + last : (kept + 1) + " to " + last;
  }
}
