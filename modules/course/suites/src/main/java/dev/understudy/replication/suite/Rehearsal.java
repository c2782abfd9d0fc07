package dev.understudy.replication.suite;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Puppet;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.replication.standby.StandbyMessage;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One class on trial, alone among members that only say what they are told. */
final class Rehearsal {
  private final Cluster cluster;
  private final String onTrial;
  private final Puppet voice;

  private Rehearsal(Cluster cluster, String onTrial, Puppet voice) {
    this.cluster = cluster;
    this.onTrial = onTrial;
    this.voice = voice;
  }

  /** A member without a will. It knows all messages, also those that no class on trial needs. */
  static Puppet listener() {
    return new Puppet(ReplicationMessage.class, StandbyMessage.class, ClientMessage.class);
  }

  /** Athens leads, being the first by name; its followers byzantium and cyrene only listen. */
  static Rehearsal ofLeader(Cluster cluster, Supplier<Node> leader) {
    Puppet byzantium = listener();
    cluster.start(() -> byzantium, "byzantium");
    cluster.start(Rehearsal::listener, "cyrene");
    cluster.start(leader, "athens");
    return new Rehearsal(cluster, "athens", byzantium);
  }

  /** Byzantium follows athens, which says what it is told. */
  static Rehearsal ofFollower(Cluster cluster, Supplier<Node> follower) {
    Puppet athens = listener();
    cluster.start(() -> athens, "athens");
    cluster.start(follower, "byzantium");
    return new Rehearsal(cluster, "byzantium", athens);
  }

  /** Says this to the class on trial, waits a little, and returns what was heard since. */
  List<Object> tell(Record... messages) {
    return voice.exchange(cluster, onTrial, Duration.ofMillis(20), messages);
  }

  /** Asks for so many writes at once, as a client called byzantium. */
  List<Object> write(int many) {
    return tell(requests(many).toArray(Record[]::new));
  }

  /** What {@link #write} asks for. */
  static List<Request> requests(int many) {
    return IntStream.rangeClosed(1, many)
        .mapToObj(i -> new Request("byzantium", i, new Command.Put("toy/" + i, "here")))
        .toList();
  }

  /** The messages with entries that a listener has heard so far. */
  List<Append> appendsHeardBy(String listener) {
    return appends(cluster.state(listener, Puppet.State.class).received());
  }

  static List<Append> appends(List<Object> heard) {
    return heard.stream()
        .filter(Append.class::isInstance)
        .map(Append.class::cast)
        .filter(append -> !append.entries().isEmpty())
        .toList();
  }
}
