package dev.understudy.blueprint;

import dev.understudy.blueprint.RecordingStore.Position;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.internal.BackupClient;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.raft.RaftServer;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.storage.Command;
import dev.understudy.storage.Commit;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A consistent copy of one member's data and new writes, for a backup of a design with a leader.
 *
 * @param content null unless it was asked for
 * @param end empty if the member is not that of a blueprint
 * @param writes those after the position that was asked for; empty if its log does not have that
 * @param forked in that case all its writes, if the content was asked for
 */
record MemberReading(
    BackupContent content,
    Optional<LinkEnd> end,
    Optional<List<Commit>> writes,
    List<Commit> forked,
    boolean isMachine) {

  /**
   * A member that calls itself leader may have been replaced, or may not have applied its log yet.
   * So this sends a read through the log, and takes the state of a member that has applied it.
   */
  static MemberReading of(
      Cluster cluster, Clock clock, Optional<Position> archived, boolean withContent) {
    checkHasReplicas(cluster);
    long asked = clock.millis();
    Request mark = mark(cluster);
    if (cluster.placement().isPresent()) { // the only member here may be a follower
      cluster.waitFor(
          () -> cluster.read(LogReplica.class, it -> hasApplied(it, mark)).containsValue(true),
          Client.DEADLINE);
    }
    return cluster.read(LogReplica.class, member -> hasApplied(member, mark)).entrySet().stream()
        .filter(Map.Entry::getValue)
        .flatMap(member -> cluster
            .read(
                member.getKey(),
                LogReplica.class,
                it -> Optional.of(it)
                    .filter(same -> hasApplied(same, mark))
                    .map(same -> take(same, mark, archived, withContent, asked, clock.millis())))
            .stream())
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(
            "no backup was made, because the leader has just failed: try again"));
  }

  /** A cluster of another kind refuses the read or has no log of ours, however healthy it is. */
  private static void checkHasReplicas(Cluster cluster) {
    Map<String, Node> running = cluster.read(Node.class, node -> node);
    List<Node> members =
        cluster.members().stream().map(running::get).filter(Objects::nonNull).toList();
    if (!members.isEmpty() && members.stream().noneMatch(LogReplica.class::isInstance)) {
      Node member = members.getFirst();
      throw new IllegalStateException("no backup was made, because the members are of the class "
          + member.getClass().getName() + ", and not those of a blueprint: "
          + (member instanceof RaftServer
              ? "back them up with RaftBackup.take, or with EmbeddedMember.backup"
              : "start the cluster with Blueprint.start"));
    }
  }

  private static MemberReading take(
      LogReplica member,
      Request mark,
      Optional<Position> archived,
      boolean withContent,
      long asked,
      long answered) {
    BackupContent content = withContent ? BackupContent.of(member) : null;
    if (!(member instanceof ElectedReplica elected)) {
      return new MemberReading(content, Optional.empty(), Optional.empty(), List.of(), false);
    }
    RecordingStore store = elected.stores.recording();
    Optional<List<Commit>> writes =
        archived.flatMap(store::writesAfter).map(all -> elected.backup.withCheckedTimes(all, mark));
    return new MemberReading(
        content,
        Optional.of(LinkEnd.of(store, asked, answered)),
        writes,
        withContent && archived.isPresent() && writes.isEmpty() ? store.writesFrom(0) : List.of(),
        elected.stores.latest().isPresent());
  }

  /** The client that reads this cluster for backups. It joins on the first call. */
  static Client clientIn(Cluster cluster) {
    return cluster.client(nameIn(cluster));
  }

  /** The name of the node that reads this cluster for backups. */
  static String nameIn(Cluster cluster) {
    if (cluster.placement().isEmpty()) {
      return BackupClient.NAME;
    }
    String process = cluster.placement().get().process();
    if (!cluster.members().contains(process)) {
      throw new IllegalStateException("no backup was made, because " + process
          + " has no data: make it in the process of one of " + cluster.members());
    }
    return process + "/" + BackupClient.NAME;
  }

  /** True for the read with which a backup marks its moment. */
  static boolean isMark(Request request) {
    return request.command().isReadOnly()
        && Envelope.nodeOf(request.client()).endsWith(BackupClient.NAME);
  }

  private static Request mark(Cluster cluster) {
    Client client = clientIn(cluster);
    Outcome<String> read = cluster.await(client.get(BackupClient.NAME));
    if (!read.isOk()) {
      throw new IllegalStateException(
          "no backup was made, because the cluster answered a read with " + read
              + ": repair it, and try again");
    }
    return new Request(
        EngineAccess.of(client).sessionName(),
        cluster.state(nameIn(cluster), Client.State.class).sequence(),
        new Command.Get(BackupClient.NAME));
  }

  private static boolean hasApplied(LogReplica member, Request mark) {
    if (member instanceof ElectedReplica elected) {
      return elected.stores.recording().hasApplied(mark);
    }
    LogReplica.State state = member.state();
    return IntStream.iterate((int) state.commitIndex() - 1, i -> i >= 0, i -> i - 1)
        .mapToObj(i -> state.log().get(i).request())
        .filter(Objects::nonNull)
        .anyMatch(request ->
            request.client().equals(mark.client()) && request.sequence() == mark.sequence());
  }
}
