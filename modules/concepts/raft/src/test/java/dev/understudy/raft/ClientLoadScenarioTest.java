package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.checker.History;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.raft.Tickets.Order;
import dev.understudy.raft.Tickets.Ticket;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One client behind a web server: many callers, outages and retries. */
class ClientLoadScenarioTest {
  private static final Order TAKE = new Tickets.Take("ada");

  @AutoClose
  private final Cluster cluster =
      Cluster.simulated(1).start(() -> new RaftServer(new Tickets()), "oslo", "riga", "bern");

  private final String leader = cluster.awaitLeader();

  @Test
  @DisplayName("640 concurrent writes share at most 50 commits, and each is applied once")
  void sharedCommits() {
    RaftClient<Order, Ticket> web = clientOf(Client.concurrent());
    cluster.await(web.submit(new Tickets.Peek()));
    RaftServer server = cluster.read(leader, RaftServer.class, node -> node);
    TreeSet<Long> commits = new TreeSet<>();
    cluster.afterEachTurn(() -> commits.add(server.commitIndex));
    List<Future<Ticket>> calls = submit(web, 640);
    cluster.await(Future.all(calls));
    assertThat(commits).hasSizeLessThanOrEqualTo(50);
    assertThat(calls.stream().map(call -> call.result().number()).sorted())
        .containsExactlyElementsOf(LongStream.rangeClosed(1, 640).boxed().toList());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  @Tag("thorough")
  @DisplayName("Concurrent operations are linearizable through losses, duplicates and a failover")
  void linearizable(long seed) {
    try (Cluster store = Cluster.simulated(seed)
        .start(() -> new RaftServer(new KeyValueMachine()), "oslo", "riga", "bern")) {
      String first = store.awaitLeader();
      Client web = store.join("web", Client.concurrent());
      store.lose(0.05);
      store.duplicate(0.1);
      List<Future<Outcome<String>>> calls = new ArrayList<>();
      for (int i = 0; i < 300; i++) {
        calls.add(i % 3 == 0 ? web.get("key" + i % 50) : web.append("key" + i % 50, i + " "));
      }
      store.runFor(Duration.ofMillis(30));
      store.crash(first);
      store.await(Future.all(calls));
      assertThat(calls).filteredOn(call -> call.result().isOk()).hasSizeGreaterThan(250);
      assertThat(Linearizability.check(History.of(store.trace())))
          .isInstanceOf(Verdict.Linearizable.class);
    }
  }

  @Test
  @DisplayName("A concurrent command ends at its deadline, counted from its call")
  void deadline() {
    RaftClient<Order, Ticket> web = clientOf(Client.concurrent(Duration.ofSeconds(2), 200));
    cluster.isolate("web");
    List<Future<Ticket>> calls = submit(web, 400);
    cluster.runFor(Duration.ofMillis(1900));
    assertThat(calls).filteredOn(Future::isComplete).hasSize(400 - 128 - 200);
    cluster.runFor(Duration.ofMillis(101));
    assertThat(calls.subList(0, 128))
        .allMatch(call -> call.cause() instanceof OutcomeUnknownException);
    assertThat(calls.subList(128, 400))
        .allMatch(call -> call.cause() instanceof OverloadedException);
    cluster.heal();
    assertThat(cluster.await(web.submit(TAKE)).number()).isOne();
  }

  @Test
  @DisplayName("A client that wakes up after the deadline sends nothing")
  void pausedPastDeadline() {
    RaftClient<Order, Ticket> web = clientOf(Client.concurrent(Duration.ofSeconds(2), 200));
    cluster.isolate("web");
    List<Future<Ticket>> calls = new ArrayList<>(submit(web, 1));
    cluster.runFor(Duration.ofMillis(100));
    cluster.heal();
    cluster.pause("web");
    calls.addAll(submit(web, 1));
    cluster.runFor(Duration.ofSeconds(3));
    List<TraceEvent> sent = new ArrayList<>();
    cluster.listen(event -> {
      if (event instanceof TraceEvent.Sent message && message.message() instanceof Request) {
        sent.add(event);
      }
    });
    cluster.resume("web");
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(calls).allMatch(Future::failed);
    assertThat(sent).isEmpty();
  }

  @Test
  @DisplayName("The queue of a sequential client fails after 10 s of silence, and is never sent")
  void queueInOutage() {
    RaftClient<Order, Ticket> web = clientOf(new Client());
    cluster.isolate("web");
    List<Future<Ticket>> calls = submit(web, 20);
    cluster.runFor(Client.DEADLINE.plusMillis(10));
    assertThat(calls.get(0).cause()).isInstanceOf(OutcomeUnknownException.class);
    assertThat(calls.subList(1, 20)).allMatch(call -> call.cause() instanceof OverloadedException);
    cluster.heal();
    assertThat(cluster.await(web.submit(TAKE)).number()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"AppendEntriesReply", "Done"})
  @DisplayName("Retries add no entries, whether the commit is late or its answer is lost")
  void retries(String lost) {
    RaftClient<Order, Ticket> web = clientOf(new Client(leader));
    cluster.await(web.submit(TAKE));
    long before = lastIndex();
    long loss = cluster.begin(new Fault.Loss(new Traffic("", "", lost), 1));
    Future<Ticket> call = web.submit(TAKE);
    cluster.runFor(Duration.ofMillis(700));
    cluster.end(loss);
    assertThat(cluster.await(call).number()).isEqualTo(2);
    assertThat(lastIndex()).isEqualTo(before + 1);
  }

  private long lastIndex() {
    return cluster.read(leader, RaftServer.class, node -> node.status().lastIndex());
  }

  private RaftClient<Order, Ticket> clientOf(Client client) {
    return RaftClient.of(Tickets.class, cluster.join("web", client));
  }

  private static List<Future<Ticket>> submit(RaftClient<Order, Ticket> client, int count) {
    return Stream.generate(() -> client.submit(TAKE)).limit(count).toList();
  }
}
