package dev.understudy.exam;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.exam.ExamQuestion.Part;
import dev.understudy.quorum.lesson.QuorumNode;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Which R and W are safe? {@link QuorumNode}s play the worst case. */
final class QuorumQuestion {
  private static final List<String> CHOICES =
      List.of("both", "only safe", "only available", "neither");
  private static final String TEXT = """
      Each of these nodes has a copy of a key, and there is no leader. A write first reads R \
      versions, and then stores a higher one on W nodes. A read takes the highest version among R \
      copies. Quorums are not sloppy. Call R and W safe if every read sees every finished write, \
      whichever nodes answer. Call them available if alice can finish a write during the \
      partition in the picture. Are these sizes safe, and are they available?""";

  private record Sizes(int r, int w) {}

  private final List<String> nodes;
  private final List<String> near; // those on alice's side

  private QuorumQuestion(Dice dice) {
    int n = dice.between(5, 7);
    nodes = Draft.NODES.subList(0, n);
    near = dice.shuffled(nodes).subList(0, dice.between(n / 2 + 1, n - 2));
  }

  static Draft draw(Dice dice) {
    QuorumQuestion question = new QuorumQuestion(dice);
    List<String> nodes = question.nodes;
    int n = nodes.size();
    List<Sizes> all = dice.shuffled(Dice.range(1, n).stream()
        .flatMap(r -> Dice.range(Math.max(1, n - 1 - r), Math.min(n, n + 2 - r)).stream()
            .map(w -> new Sizes(r, w)))
        .toList());
    // Each answer once, and any one again.
    List<Sizes> chosen = dice.shuffled(List.of(0, 1, 2, 3, dice.between(0, 3))).stream()
        .flatMap(wanted -> all.stream()
            .filter(sizes -> question.expected(sizes) == wanted)
            .findFirst()
            .filter(all::remove)
            .stream())
        .toList();
    return new Draft(
        TEXT,
        Draft.grid(
            "",
            Collections.nCopies(n, ""),
            List.of("alice's side", "other side"),
            (side, node) ->
                question.near.contains(nodes.get(node)) == (side == 0) ? nodes.get(node) : ""),
        chosen.stream().map(question::part).toList());
  }

  private int expected(Sizes sizes) {
    return choice(
        sizes.r() + sizes.w() > nodes.size(), Math.max(sizes.r(), sizes.w()) <= near.size());
  }

  private static int choice(boolean isSafe, boolean isAvailable) {
    return (isSafe ? 0 : 2) + (isAvailable ? 0 : 1);
  }

  private Part part(Sizes sizes) {
    int n = nodes.size();
    List<String> writers = nodes.subList(0, sizes.w());
    List<String> readers = nodes.subList(n - sizes.r(), n);
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new QuorumNode(sizes.r(), sizes.w()), nodes.toArray(String[]::new));
      ask(cluster, "bob", writers, "Store", new Command.Put("toy", "bear"));
      boolean isSafe = ask(cluster, "carol", readers, "Read", new Command.Get("toy")).stream()
          .anyMatch(done -> "bear".equals(((Done) done).result()));
      boolean isAvailable =
          !ask(cluster, "alice", near, "", new Command.Put("toy", "rabbit")).isEmpty();
      String safety = isSafe
          ? "is more than N = " + n + ", so every read meets every finished write"
          : "is not more than N = %s: a write on %s is missed by a read of %s"
              .formatted(n, Draft.words(writers), Draft.words(readers));
      return new Part(
          "R = " + sizes.r() + ", W = " + sizes.w(),
          CHOICES,
          CHOICES.get(choice(isSafe, isAvailable)),
          "R + W = %s %s. The larger step of a write needs %s nodes, and alice reaches %s."
              .formatted(
                  sizes.r() + sizes.w(), safety, Math.max(sizes.r(), sizes.w()), near.size()));
    }
  }

  /** Asks the first node of a group, whose messages of this type ("" for all) stay in the group. */
  private List<Object> ask(
      Cluster cluster, String client, List<String> group, String type, Command command) {
    cluster.heal();
    nodes.stream()
        .filter(node -> !group.contains(node))
        .forEach(node -> cluster.begin(new Fault.Loss(new Fault.Traffic("", node, type), 1)));
    return cluster
        .join(client, new Puppet(ClientMessage.class))
        .exchange(
            cluster,
            group.get(0),
            Duration.ofSeconds(2),
            new ClientMessage.Request(client, 1, command));
  }
}
