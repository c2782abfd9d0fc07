package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Recorder;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftAdmin;
import dev.understudy.raft.RaftOptions;
import dev.understudy.raft.RaftServer;
import dev.understudy.replica.Replica;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Operators whose commands overlap, stall and are interrupted, while members are killed and paused.
 * They check nothing themselves, so every refusal is the cluster's.
 */
class MemberChangesChaosTest {
  private static final int SEEDS = Integer.getInteger("understudy.chaos.seeds", 20);
  private static final int STEPS = 600;

  /** Whose steps the operators take. */
  enum Kind {
    /** Those of {@code ./lab cluster} with replication. */
    REPLICATION,
    /** Those of {@code ./lab cluster} with Raft. */
    RAFT,
    /** Those of an application that calls {@link MemberList} and forgets {@link RaftAdmin}. */
    LIST_ONLY
  }

  @ParameterizedTest
  @EnumSource
  @Tag("thorough")
  @DisplayName("No overlap or interruption of changes leaves sound folders unusable")
  void survives(Kind kind) {
    int changes = LongStream.rangeClosed(1, SEEDS)
        .mapToInt(seed -> play(kind, seed, false))
        .sum();
    assertThat(changes).as("folders that were put out of use").isGreaterThan(SEEDS / 2);
  }

  @ParameterizedTest
  @EnumSource(names = {"REPLICATION", "LIST_ONLY"})
  @Tag("thorough")
  @DisplayName("If the member that is asked decides alone, some seed ends the cluster for good")
  void withoutTheMajority(Kind kind) {
    assertThatThrownBy(
            () -> LongStream.rangeClosed(1, SEEDS).forEach(seed -> play(kind, seed, true)))
        .hasMessageContaining("a dead end");
  }

  private static int play(Kind kind, long seed, boolean decideAlone) {
    try (Cluster cluster = Cluster.simulated(seed)) {
      cluster.keep(Recorder.Keep.NOTHING);
      Run run = new Run(kind, seed, cluster);
      run.members.decideAlone = decideAlone;
      run.disturb();
      run.audit();
      return run.members.known().seats().values().stream()
          .mapToInt(seat -> seat.disk() - 1)
          .sum();
    }
  }

  /** The steps that remain of a command. It ends at the first that fails. */
  private static final class Script {
    final Queue<Supplier<Future<?>>> steps = new ArrayDeque<>();
    Future<?> last = Future.succeededFuture();

    Script then(Supplier<Future<?>> step) {
      steps.add(step);
      return this;
    }

    Script thenRun(Runnable step) {
      return then(() -> {
        step.run();
        return Future.succeededFuture();
      });
    }

    void advance() {
      if (last.succeeded() && !steps.isEmpty()) {
        last = steps.remove().get();
      }
    }

    boolean isOver() {
      return last.failed() || (last.succeeded() && steps.isEmpty());
    }
  }

  private static final class Run {
    final Kind kind;
    final long seed;
    final Cluster cluster;
    final Random random;
    final SimulatedMembers members;
    final Client writer;
    final List<Script> commands = new ArrayList<>();
    final SortedMap<String, Queue<Script>> orders = new TreeMap<>(); // by the member that has them
    final List<String> acknowledged = new ArrayList<>();
    final List<String> history = new ArrayList<>();
    int outsiders;

    Run(Kind kind, long seed, Cluster cluster) {
      this.kind = kind;
      this.seed = seed;
      this.cluster = cluster;
      random = new Random(seed * 0x9E3779B97F4A7C15L);
      int size = seed % 4 == 0 ? 5 : 3;
      RaftOptions options = RaftOptions.defaults()
          .withElectionTimeout(Duration.ofMillis(300))
          .withFounders(SimulatedMembers.NAMES.subList(0, size))
          .withOperator(any -> true);
      members = new SimulatedMembers(
          cluster,
          random,
          size,
          kind == Kind.RAFT && size == 3 ? 1 : 0,
          () -> kind == Kind.REPLICATION
              ? new Replica(Mode.QUORUM)
              : new RaftServer(new KeyValueMachine(), options));
      writer = cluster.client("writer");
    }

    void disturb() {
      for (int step = 0; step < STEPS; step++) {
        if (step % 50 == 0) {
          String key = "key-" + step;
          writer.put(key, "kept").onSuccess(outcome -> {
            if (outcome.isOk()) {
              acknowledged.add(key);
            }
          });
        }
        if (step > 50 && random.nextInt(40) == 0) {
          for (int atOnce = random.nextInt(1, 4); atOnce > 0; atOnce--) {
            commands.add(anyCommand(any(List.copyOf(members.nodes.keySet()))));
          }
        }
        commands.removeIf(command -> random.nextInt(200) == 0); // Ctrl-C
        commands.stream().filter(command -> random.nextInt(5) == 0).forEach(Script::advance);
        step();
      }
    }

    private void step() {
      members.step();
      orders.keySet().removeIf(member -> !cluster.isRunning(member));
      for (String member : members.awake()) {
        Queue<Script> queue = orders.computeIfAbsent(member, none -> new ArrayDeque<>());
        queue.removeIf(Script::isOver);
        Optional.ofNullable(queue.peek()).ifPresent(Script::advance);
      }
    }

    private String any(List<String> names) {
      return names.isEmpty() ? "a" : names.get(random.nextInt(names.size()));
    }

    private Script anyCommand(String name) {
      String verb = any(List.of(
          "replace", "replace", "replace", "remove", "lead", "kill", "pause", "start", "start",
          "restart"));
      history.add(cluster.now().toMillis() + " ms: " + verb + " " + name);
      Script script = new Script();
      return switch (verb) {
        case "replace" -> replace(name);
        case "remove" ->
          kind == Kind.REPLICATION ? replace(name) : script.then(() -> bar(name, false));
        case "lead" ->
          script.then(() -> kind == Kind.REPLICATION ? promote() : admin().transfer(name));
        case "kill" -> script.thenRun(() -> members.kill(name));
        case "pause" ->
          script
              .thenRun(() -> members.pause(name))
              .thenRun(() -> {})
              .thenRun(() -> members.start(name));
        case "start" -> script.thenRun(this::startAll);
        default -> script.thenRun(() -> members.kill(name)).thenRun(() -> members.start(name));
      };
    }

    /** With Raft this also adds a member that is new or was removed. */
    private Script replace(String name) {
      Script script = new Script()
          .then(() -> bar(name, true))
          .thenRun(() -> members.makeRoomFor(name))
          .thenRun(() -> members.start(name));
      return switch (kind) {
        case REPLICATION ->
          script.then(() -> leader().isEmpty() ? promote() : Future.succeededFuture());
        case RAFT ->
          script.then(() ->
              atLeader(leader -> new Script().then(() -> adminAt(leader).promote(name))));
        case LIST_ONLY -> script;
      };
    }

    private Future<?> bar(String name, boolean isReplaced) {
      Function<String, Future<?>> bar = asked -> asked.equals(name)
          ? Future.failedFuture("its own folder")
          : members.propose(
              asked,
              known -> isReplaced
                  ? known.vacating(name, SimulatedMembers.addressOf(name))
                  : known.retiring(name));
      if (kind != Kind.RAFT) {
        return bar.apply(any(members.awake()));
      }
      return atLeader(leader -> new Script()
          .then(() -> has(leader, name) ? adminAt(leader).remove(name) : Future.succeededFuture())
          .then(() -> leads(leader) && !has(leader, name)
              ? bar.apply(leader)
              : Future.failedFuture("deposed"))
          .then(() -> isReplaced ? adminAt(leader).addLearner(name) : Future.succeededFuture()));
    }

    /** A member carries out one order at a time, even if the operator is gone. */
    private Future<?> atLeader(Function<String, Script> order) {
      if (leader().isEmpty()) {
        return Future.failedFuture("no leader");
      }
      String leader = leader().orElseThrow();
      return Future.future(done -> orders
          .computeIfAbsent(leader, none -> new ArrayDeque<>())
          .add(order.apply(leader).thenRun(done::complete)));
    }

    private Optional<String> leader() {
      return members.awake().stream().filter(this::leads).findFirst();
    }

    private boolean leads(String name) {
      return members.nodes.get(name) instanceof RaftServer raft
          ? raft.status().isReady() && raft.status().leader().equals(name)
          : cluster.leaders().contains(name);
    }

    private boolean has(String leader, String name) {
      RaftServer.Status status = ((RaftServer) members.nodes.get(leader)).status();
      return status.members().members().contains(name)
          || status.committed().members().contains(name);
    }

    private RaftAdmin admin() {
      return new RaftAdmin(cluster.client("admin-" + outsiders++), "");
    }

    private RaftAdmin adminAt(String member) {
      return new RaftAdmin(cluster.join("admin-" + outsiders++, new Client(member)), "");
    }

    private Future<?> promote() {
      return cluster.join("operator-" + outsiders++, new Operator()).promoteAfter(Duration.ZERO);
    }

    private void startAll() {
      List.copyOf(members.folders.keySet()).forEach(members::start);
    }

    /** No command is finished: the folders still in use must serve all writes, and decide again. */
    void audit() {
      commands.clear();
      startAll();
      for (int step = 0; step < 150; step++) { // until all know what was decided
        step();
      }
      orders.clear();
      if (kind == Kind.REPLICATION) {
        await(promote()::isComplete);
      }
      Client reader = cluster.client("reader");
      for (String key : List.copyOf(acknowledged)) {
        Future<Outcome<String>> read = reader.get(key);
        await(read::isComplete);
        assertThat(read.result()).as(deadEnd()).isEqualTo(Outcome.ok("kept"));
      }
      Future<Void> next = members.propose(leader().orElseThrow(), known -> known);
      await(next::isComplete);
      assertThat(next.cause()).as(deadEnd()).isNull();
      assertThat(acknowledged).as("seed " + seed).isNotEmpty();
    }

    private void await(BooleanSupplier condition) {
      for (int step = 0; step < 600 && !condition.getAsBoolean(); step++) {
        step();
      }
      assertThat(condition.getAsBoolean()).as(deadEnd()).isTrue();
    }

    private String deadEnd() {
      return "a dead end with seed " + seed + ", after " + history + ", with " + members.known();
    }
  }
}
