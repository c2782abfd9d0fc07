package dev.understudy.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.scenario.Shopper;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Position;
import dev.understudy.coordination.Session;
import dev.understudy.crdt.CrdtNode;
import dev.understudy.crdt.GCounter;
import dev.understudy.crdt.TombstoneNode;
import dev.understudy.failover.Switchover;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftAdmin;
import dev.understudy.raft.RaftBackup;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftServer;
import dev.understudy.raft.RefusedException;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.reads.Reader;
import dev.understudy.replication.standby.Standby;
import dev.understudy.storage.Command;
import dev.understudy.text.TextNode;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Crosses the lessons' public calls with each moment at which their node does not run. */
abstract class CallsEndContract {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Command PUT = new Command.Put("toy", "bear");

  record Calls<N extends Node>(Supplier<N> factory, Function<N, List<Future<?>>> of) {
    @Override
    public String toString() {
      return factory.get().getClass().getName();
    }
  }

  @AutoClose
  private final Cluster cluster;

  CallsEndContract(Cluster cluster) {
    this.cluster = cluster;
  }

  static List<Calls<?>> members() {
    return List.of(
        new Calls<>(() -> new Replica(Mode.QUORUM), node -> List.of(node.status())),
        new Calls<>(() -> new Standby("byzantium"), node -> List.of(node.status(), node.promote())),
        new Calls<>(() -> new RaftServer(new KeyValueMachine()), node -> List.of(node.snapshot())),
        new Calls<>(
            () -> new ActiveActiveNode(ConflictStrategy.LastWriterWins.BY_WALL_CLOCK, HOUR),
            node -> List.of(node.rewindClock())),
        new Calls<>(
            () -> new CrdtNode<>(GCounter.ZERO),
            node -> List.of(node.update((count, me) -> count.increment(me, 1)))),
        new Calls<>(TombstoneNode::new, node -> List.of(node.add("bear"), node.remove("bear"))),
        new Calls<>(TextNode::new, node -> List.of(node.insert(0, "bear"), node.delete(0, 1))));
  }

  static List<Calls<?>> clients() {
    return List.of(
        new Calls<Client>(
            Client::new,
            node -> List.of(
                node.put("toy", "bear"),
                node.get("toy").compose(read -> node.put("toy", "fox")),
                node.position(),
                RaftClient.of(KeyValueMachine.class, node).submit(PUT),
                new RaftAdmin(node, "secret").add("cyrene"),
                RaftBackup.take(node, "secret"))),
        new Calls<Reader>(
            Reader::new,
            node -> List.of(
                node.read("toy"),
                node.read("toy", HOUR),
                node.readAny("toy"),
                node.saw(Position.NONE))),
        new Calls<>(
            () -> new Session(HOUR),
            node -> List.of(
                node.get("toy"),
                node.put("toy", "bear"),
                node.delete("toy"),
                node.lock("toy"),
                node.changes("toy", 0),
                node.pause(HOUR))),
        new Calls<>(
            Operator::new, node -> List.of(node.promoteAfter(HOUR), node.switchTo(Mode.SYNC))),
        new Calls<>(
            () -> new dev.understudy.fencing.scenario.FencingOperator(List.of("byzantium"), 1),
            node -> List.of(node.replaceBy("byzantium"))),
        new Calls<>(
            () -> new Switchover("byzantium", "byzantium"), node -> List.of(node.to("byzantium"))),
        new Calls<>(
            Shopper::new,
            node -> List.of(
                node.add("byzantium", "cart", "bear"), node.remove("byzantium", "cart", "bear"))));
  }

  @ParameterizedTest
  @MethodSource({"members", "clients"})
  @DisplayName("Every call ends: before the start, at a crash, at a shutdown, and after either")
  <N extends Node> void everyCallEnds(Calls<N> calls) {
    N crashing = calls.factory().get();
    N closing = calls.factory().get();
    assertThat(calls.of().apply(crashing)).as("before the start").allMatch(Future::failed);
    startPaused(crashing, closing);
    assertEnds(() -> calls.of().apply(crashing), () -> {
      cluster.crash("athens");
      cluster.runFor(Duration.ofMillis(1)); // throws if that has failed the run
    });
    assertEnds(() -> calls.of().apply(closing), () -> cluster.shutdown().await());
  }

  private static void assertEnds(Supplier<List<Future<?>>> calls, Runnable end) {
    List<Future<?>> read = calls.get();
    Future<?> calledBack = Future.join(calls.get());
    assertThat(read).as("while it is paused").noneMatch(Future::isComplete);
    end.run();
    assertThat(calledBack.isComplete()).as("callbacks at the end").isTrue();
    assertThat(read).as("at the end").allMatch(Future::isComplete);
    assertThat(calls.get()).as("after the end").allMatch(Future::failed);
  }

  @Test
  @DisplayName(
      "A server's watch, its resident's call and the wait for its end all end at a shutdown")
  void server() {
    RaftServer server = new RaftServer(new KeyValueMachine());
    startPaused(server, new Client());
    Future<Runnable> watch = server.watch(new Command.Get("toy"), value -> {});
    Future<Outcome<String>> put = server.resident().execute(PUT);
    Future<Void> stopped = server.stopped();
    cluster.close();
    assertThat(watch.failed()).isTrue();
    assertThat(put.result()).isInstanceOf(Outcome.Unknown.class);
    assertThat(stopped.succeeded()).isTrue();
    assertThat(server.resident().execute(PUT).failed()).isTrue();
  }

  @Test
  @DisplayName("A command that a stopped client has not sent is refused, and a read has failed")
  void outcomes() {
    Client client = new Client();
    Reader reader = new Reader();
    startPaused(client, reader);
    var commands = RaftClient.of(KeyValueMachine.class, client);
    Future<String> open = commands.submit(PUT);
    var read = reader.read("toy");
    cluster.close();
    assertThat(open.cause()).isExactlyInstanceOf(RefusedException.class);
    assertThat(commands.submit(PUT).cause()).isExactlyInstanceOf(RefusedException.class);
    assertThat(read.result()).isInstanceOf(Outcome.Fail.class);
  }

  private void startPaused(Node athens, Node byzantium) {
    cluster.lose(1);
    cluster.startEach(name -> name.equals("athens") ? athens : byzantium, "athens", "byzantium");
    cluster.members().forEach(cluster::pause);
    cluster.read(Node.class, Node::self); // waits for a turn that began before the pause
  }
}
