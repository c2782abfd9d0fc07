package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.internal.codec.Convoy.LongResult;
import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.trace.TraceEvent;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands of one turn travel together, and each still ends as it would alone. */
class ConvoyScenarioTest {
  sealed interface Order {}

  record Count(String note) implements Order {}

  record CountAll(Map<String, Double> notes) implements Order {} // has no binary form

  record Echo(int length) implements Order {} // counts, and has a long result

  record Peek(int length) implements Order {}

  record Fail(String how) implements Order {}

  static final class Counter implements StateMachine<Order, String, Integer> {
    private int count;
    private int reads; // on this member, so not part of the state
    private boolean isBroken;

    @Override
    public String apply(Order order) {
      switch (order) {
        case Fail fail -> {
          switch (fail.how()) {
            case "overflow" -> throw new StackOverflowError();
            case "bug" -> throw new NullPointerException("toy");
            default -> throw new IllegalStateException(fail.how());
          }
        }
        case Peek peek -> {
          reads++;
          return peek.length() < 0 ? null : count + "x".repeat(peek.length());
        }
        case Echo echo -> {
          return ++count + "x".repeat(echo.length());
        }
        default -> {
          return ++count + (order instanceof Count one ? one.note() : "");
        }
      }
    }

    @Override
    public boolean isReadOnly(Order order) {
      if (order.equals(new Fail("unsure"))) {
        throw new IllegalArgumentException("neither");
      }
      return order instanceof Peek;
    }

    @Override
    public Integer snapshot() {
      if (isBroken) {
        throw new IllegalStateException("broken");
      }
      return count;
    }

    @Override
    public void restore(Integer state) {
      count = state;
    }
  }

  private static final Count COUNT = new Count("");
  private static final int LONG = 1_200_000; // an answer has room for one such result

  private final Map<String, Counter> machines = new TreeMap<>();
  private final Map<String, RaftServer> servers = new TreeMap<>();
  private Cluster cluster;
  private RaftClient<Order, String> web;

  @AfterEach
  void close() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  @DisplayName("Through losses and power cuts each write is applied once, and no read is stale")
  void once(int seed) {
    start(seed, Duration.ofMinutes(1));
    cluster.lose(0.05);
    cluster.duplicate(0.1);
    List<Future<String>> writes = new ArrayList<>();
    List<Future<Integer>> staleness = new ArrayList<>();
    for (int round = 0; round < 30; round++) {
      int seen = writes.stream()
          .filter(Future::succeeded)
          .mapToInt(it -> Integer.parseInt(it.result()))
          .max()
          .orElse(0);
      writes.addAll(submit(Collections.nCopies(20, COUNT)));
      staleness.add(web.submit(new Peek(0)).map(count -> seen - Integer.parseInt(count)));
      cluster.runFor(Duration.ofMillis(1 + (seed + round) % 9));
      if (round % 10 == 5) {
        String leader = cluster.awaitLeader();
        cluster.powerOff(leader);
        cluster.restart(leader);
      }
    }
    assertThat(results(writes).stream().map(Integer::valueOf).sorted())
        .containsExactlyElementsOf(IntStream.rangeClosed(1, 600).boxed().toList());
    assertThat(cluster.await(Future.all(staleness)).<Integer>list()).allMatch(lag -> lag <= 0);
    assertThat(leader().status().lastIndex()).isLessThan(200);
  }

  @Test
  @DisplayName("Any text, a refusal, a bug, a null and a command in JSON share one entry")
  void mixed() {
    start(1, Client.DEADLINE);
    long before = leader().status().lastIndex();
    List<Future<String>> calls = submit(List.of(
        new Count("\0東京 \"ü\"\n7:"),
        new Count("\ud800"),
        new Fail("no"),
        new Fail("bug"),
        new Peek(-1),
        new CountAll(Map.of("東", 0.5))));
    assertThat(results(calls)).containsExactly("1\0東京 \"ü\"\n7:", "2\ud800", null, null, null, "3");
    assertThat(calls.get(2).cause())
        .isInstanceOf(MachineRefusedException.class)
        .hasRootCauseMessage("no");
    assertThat(calls.get(3).cause()).isInstanceOf(OutcomeUnknownException.class);
    assertThat(calls.get(4).succeeded()).isTrue();
    assertThat(leader().status().lastIndex()).isEqualTo(before + 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"overflow", "unsure"})
  @DisplayName("A command for which the leader refuses the convoy is the only one that fails")
  void refused(String how) {
    start(1, Client.DEADLINE);
    List<Future<String>> calls = submit(List.of(COUNT, new Fail(how), COUNT));
    assertThat(results(calls)).containsExactlyInAnyOrder("1", null, "2");
    assertThat(calls.get(1).cause()).isInstanceOf(RefusedException.class);
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(machines.values()).allMatch(machine -> machine.count == 2);
  }

  @Test
  @DisplayName("Only the leader runs reads, and they need no entry of their own")
  void reads() {
    start(1, Client.DEADLINE);
    long before = leader().status().lastIndex();
    assertThat(results(submit(List.of(new Peek(0), new Peek(1))))).containsExactly("0", "0x");
    assertThat(leader().status().lastIndex()).isEqualTo(before);
    assertThat(results(submit(List.of(new Peek(0), COUNT)))).containsExactly("1", "1");
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(leader().status().lastIndex()).isEqualTo(before + 1);
    assertThat(machines.values().stream().map(machine -> machine.reads))
        .containsExactlyInAnyOrder(0, 0, 4);
  }

  @Test
  @DisplayName("Writes share one entry whatever their results are, and each result arrives")
  void longResults() {
    start(1, Client.DEADLINE);
    long before = leader().status().lastIndex();
    List<String> results =
        results(submit(List.of(new Echo(LONG), new Echo(LONG), COUNT, new Echo(LONG), COUNT)));
    assertThat(results.stream().map(ConvoyScenarioTest::brief))
        .containsExactly("1…", "2…", "3", "4…", "5");
    assertThat(leader().status().lastIndex()).isEqualTo(before + 1);
  }

  @Test
  @DisplayName("Long results travel one at a time, and one that is lost is sent again")
  void longResultsArePaced() {
    start(1, Client.DEADLINE);
    String leader = cluster.awaitLeader();
    cluster.cut(leader, "web");
    List<Future<String>> calls = submit(Collections.nCopies(4, new Echo(LONG)));
    cluster.runFor(Duration.ofMillis(100));
    assertThat(sent(LongResult.class)).isEqualTo(1);
    cluster.heal();
    assertThat(results(calls).stream().map(ConvoyScenarioTest::brief))
        .containsExactly("1…", "2…", "3…", "4…");
    assertThat(sent(LongResult.class)).isEqualTo(4);
  }

  @Test
  @DisplayName("A leader lets go of long results that nobody asks for")
  void longResultsExpire() {
    start(1, Duration.ofMinutes(1));
    String leader = cluster.awaitLeader();
    List<Future<String>> calls = submit(Collections.nCopies(3, new Echo(LONG)));
    cluster.runUntil(() -> machines.get(leader).count > 0);
    cluster.cut("web", leader);
    cluster.runFor(Client.DEADLINE.plusSeconds(1));
    cluster.heal();
    assertThat(results(calls).stream().map(ConvoyScenarioTest::brief))
        .containsExactly("1…", "2…", null);
  }

  @Test
  @DisplayName("An answer does not overtake the long result of its read while the leader syncs")
  void longResultsDuringSync() {
    start(1, Client.DEADLINE);
    List<Future<String>> calls = new ArrayList<>();
    for (int round = 0; round < 60; round++) {
      calls.add(web.submit(round % 10 == 0 ? new Peek(2 * LONG) : COUNT));
      cluster.runFor(Duration.ofNanos(300_000));
    }
    results(calls);
    assertThat(machines.get(cluster.awaitLeader()).reads).isEqualTo(7); // with that of start
  }

  @Test
  @DisplayName("Reads behind a full answer are sent again, and each result arrives")
  void longReads() {
    start(1, Client.DEADLINE);
    List<String> results =
        results(submit(List.of(new Peek(LONG), new Peek(LONG), new Peek(0), COUNT)));
    assertThat(results.stream().map(ConvoyScenarioTest::brief))
        .containsExactly("1…", "1…", "1", "1");
    assertThat(machines.get(cluster.awaitLeader()).reads).isEqualTo(4); // with that of start
  }

  @Test
  @DisplayName("A long result does not leave if a later command withdraws its entry")
  void longResultOfWithdrawnEntry() {
    start(1, Client.DEADLINE);
    results(submit(List.of(new Echo(LONG), new Echo(LONG), new Fail("overflow"))));
    assertThat(sent(Rejected.class)).isPositive();
    assertThat(sent(LongResult.class)).isZero();
  }

  @Test
  @Tag("thorough")
  @DisplayName("A result that no message can hold is unknown, and takes no other with it")
  void longestResult() {
    start(1, Client.DEADLINE);
    String name = "w".repeat(50); // the message with a long result has it
    web = RaftClient.of(Counter.class, cluster.join(name, inConvoys(Client.DEADLINE)));
    List<Future<String>> calls = submit(List.of(
        new Echo(5000),
        new Echo(RecordCodec.MOST_BYTES - 1000),
        new Echo(RecordCodec.MOST_BYTES - 100), // would fit into the answer to a lone command
        COUNT));
    assertThat(results(calls).stream().map(ConvoyScenarioTest::brief))
        .containsExactly("1" + "x".repeat(5000), "2…", null, "4");
    assertThat(calls.get(2).cause()).hasMessageContaining("the command was applied, but");
  }

  @Test
  @DisplayName("A retry gets the results that the answer had room for, and applies nothing again")
  void forgottenResult() {
    start(1, Client.DEADLINE);
    String leader = cluster.awaitLeader();
    cluster.cut(leader, "web");
    List<Future<String>> calls = submit(List.of(new Echo(LONG), new Echo(LONG), COUNT));
    cluster.runUntil(() -> machines.get(leader).count > 0);
    cluster.crash(leader); // with its answer
    assertThat(results(calls).stream().map(ConvoyScenarioTest::brief))
        .containsExactly("1…", null, "3");
    assertThat(calls.get(1).cause())
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("was applied, but its result was lost");
    assertThat(results(submit(List.of(new Peek(0))))).containsExactly("3");
  }

  @Test
  @DisplayName(
      "A follower that has stopped encoding results applies the rest, and knows its refusals")
  void unencodedResults() {
    start(1, Client.DEADLINE);
    String leader = cluster.awaitLeader();
    cluster.cut(leader, "web");
    Echo echo = new Echo(2 * LONG);
    List<Future<String>> calls = submit(List.of(echo, echo, COUNT, new Fail("no")));
    cluster.runUntil(() -> machines.get(leader).count > 0);
    cluster.crash(leader);
    assertThat(results(calls)).containsOnlyNulls();
    assertThat(calls.get(2).cause()).hasMessageContaining("was applied, but its result was lost");
    assertThat(calls.get(3).cause()).isInstanceOf(MachineRefusedException.class);
    assertThat(results(submit(List.of(new Peek(0))))).containsExactly("3");
  }

  @Test
  @DisplayName("In an outage 128 commands are in doubt, as without convoys, and no other is sent")
  void outage() {
    start(1, Duration.ofSeconds(2));
    servers.keySet().forEach(cluster::crash);
    List<Future<String>> calls = submit(Collections.nCopies(1000, COUNT));
    assertThat(results(calls)).containsOnlyNulls();
    assertThat(calls.subList(0, 128)).allMatch(it -> it.cause() instanceof OutcomeUnknownException);
    assertThat(calls.subList(128, 1000)).allMatch(it -> it.cause() instanceof OverloadedException);
  }

  @Test
  @DisplayName("A command does not get the earlier deadline of one that has waited longer")
  void ownDeadline() {
    start(1, Duration.ofSeconds(4));
    servers.keySet().forEach(cluster::crash);
    submit(Collections.nCopies(128, COUNT));
    cluster.runFor(Duration.ofSeconds(1));
    List<Future<String>> early = submit(List.of(COUNT));
    cluster.runFor(Duration.ofSeconds(2));
    Future<String> late = web.submit(COUNT);
    assertThat(results(early)).containsOnlyNulls();
    assertThat(late.isComplete()).isFalse();
  }

  @Test
  @DisplayName("If the client stops, just the commands that it has sent are in doubt")
  void clientStops() {
    start(1, Client.DEADLINE);
    servers.keySet().forEach(cluster::crash);
    List<Future<String>> calls = submit(Collections.nCopies(130, COUNT));
    cluster.runFor(Duration.ofMillis(10));
    cluster.crash("web");
    assertThat(results(calls)).containsOnlyNulls();
    assertThat(calls.subList(0, 128)).allMatch(it -> it.cause() instanceof OutcomeUnknownException);
    assertThat(calls.subList(128, 130)).allMatch(it -> it.cause() instanceof RefusedException);
  }

  @Test
  @DisplayName("Each command of a convoy counts towards the next snapshot")
  void snapshots() {
    start(1, Client.DEADLINE);
    results(submit(Collections.nCopies(200, COUNT)));
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(leader().status().lastIndex()).isLessThan(20);
    assertThat(leader().snapshots.last().index()).isPositive();
  }

  @Test
  @Tag("thorough")
  @DisplayName("A full log refuses the writes of a convoy, and its reads are answered to the end")
  void fullLog() {
    start(1, Client.DEADLINE);
    machines.values().forEach(machine -> machine.isBroken = true);
    Count heavy = new Count("x".repeat(60_000));
    while (results(submit(Collections.nCopies(20, heavy))).get(19) != null) {}
    for (Class<?> failure : List.of(RefusedException.class, OutcomeUnknownException.class)) {
      cluster.runFor(Duration.ofSeconds(2)); // convoys rest after a refusal
      List<Future<String>> calls = submit(List.of(COUNT, new Peek(0)));
      assertThat(results(calls).get(1)).isNotNull();
      assertThat(calls.get(0).cause()).isInstanceOf(failure).hasMessageContaining("is full");
      leader().logLimit.simulatedHeapBytes = 0; // leaves no room for another refusal
    }
  }

  private void start(int seed, Duration deadline) {
    RaftOptions options = RaftOptions.defaults().withSnapshotEvery(150);
    cluster = Cluster.simulated(seed);
    cluster.startEach(
        name -> {
          machines.put(name, new Counter());
          servers.put(name, new RaftServer(machines.get(name), options));
          return servers.get(name);
        },
        "athens",
        "byzantium",
        "cyrene");
    web = RaftClient.of(Counter.class, cluster.join("web", inConvoys(deadline)));
    cluster.awaitLeader();
    cluster.await(web.submit(new Peek(0)));
    cluster.runFor(Duration.ofMillis(500));
  }

  static Client inConvoys(Duration deadline) {
    Client client = Client.concurrent(deadline, RaftClient.MOST_WAITING);
    EngineAccess.of(client).sendConvoys();
    return client;
  }

  private List<Future<String>> submit(List<? extends Order> orders) {
    return orders.stream().map(web::submit).toList();
  }

  /** Waits for the calls. One that has failed has the result null. */
  private List<String> results(List<Future<String>> calls) {
    cluster.runUntil(() -> calls.stream().allMatch(Future::isComplete));
    return calls.stream().map(Future::result).toList();
  }

  private static String brief(String result) {
    return result == null || result.length() < LONG ? result : result.replace("x", "") + "…";
  }

  private long sent(Class<?> type) {
    return cluster.trace().events().stream()
        .filter(event -> event instanceof TraceEvent.Sent sent && type.isInstance(sent.message()))
        .count();
  }

  private RaftServer leader() {
    return servers.get(cluster.awaitLeader());
  }
}
