package dev.understudy.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.internal.StopCause;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.OutcomeUnknownException;
import dev.understudy.raft.RaftBackup;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftServer;
import dev.understudy.raft.StateMachine;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class EmbeddedMemberRealTimeTest {
  static final class Sum implements StateMachine<Integer, Integer, Integer> {
    private int sum;

    @Override
    public Integer apply(Integer added) {
      if (added < 0) {
        throw new IllegalArgumentException("negative");
      }
      sum = Math.addExact(sum, added);
      return sum;
    }

    @Override
    public boolean isReadOnly(Integer added) {
      return added == 0;
    }

    @Override
    public Integer snapshot() {
      return sum;
    }

    @Override
    public void restore(Integer state) {
      sum = state;
    }
  }

  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final String LAG = "understudy.replica.follower.lag.entries";

  private final Vertx vertx = Vertx.vertx();
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Map<String, String> addresses = ClusterFile.local(
          "sum", TIMEOUT, List.of("athens", "byzantium", "cyrene"), 0)
      .members();

  @TempDir
  Path data;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Each change of members is one call, and the lag of each follower is a gauge")
  void changes() throws InterruptedException {
    EmbeddedMember<Integer, Integer> athens = start(member("athens"));
    athens.bindTo(registry);
    until(() -> athens.status().isReady());
    athens.submit(5).await();
    MemberBuilder second = member("byzantium", "athens").joining();
    EmbeddedMember<Integer, Integer> byzantium = start(second);
    athens.add("byzantium", addresses.get("byzantium")).await();
    Future<?> adding = athens.add("cyrene", addresses.get("cyrene"));
    MemberBuilder third = member("cyrene", "athens", "byzantium").joining();
    EmbeddedMember<Integer, Integer> cyrene = start(third);
    adding.await();

    byzantium.close().await();
    EmbeddedMember<Integer, Integer> restarted = start(second); // its list lacks cyrene
    until(() -> restarted.status().isReady());
    cyrene.close().await();
    until(() -> athens.transfer("athens").otherwiseEmpty().await() != null);
    athens.submit(1).await();
    until(() -> registry.find(LAG).tag("follower", "cyrene").gauges().stream()
        .anyMatch(lag -> lag.value() > 0));

    EmbeddedMember<Integer, Integer> empty = start(third.folder(data.resolve("new disk")));
    assertThat(restarted.replace("cyrene", addresses.get("cyrene")).await().voters())
        .hasSize(3);
    until(() -> empty.status().isReady());
    assertThatThrownBy(() -> athens.replace("sirene", "127.0.0.1:1").await())
        .hasMessageContaining("no member 'sirene'");
    assertThatThrownBy(() -> athens.remove("athens").await()).hasMessageContaining("ask another");
    assertThat(empty.remove("athens").await().voters()).containsExactly("byzantium", "cyrene");
    assertThatThrownBy(() -> athens.stopped().await())
        .hasMessageContainingAll("was removed", "call add")
        .isInstanceOfSatisfying(
            StopCause.class, stop -> assertThat(stop.isIntended()).isTrue());
    assertThat(athens.status().isReady()).isFalse();
    until(() -> gauge("up") == 0 && registry.find(LAG).gauges().isEmpty());
    assertThat(empty.submit(1).await()).isEqualTo(7);
  }

  @Test
  @DisplayName("A new cluster has a leader before any election timeout")
  void firstElection() throws InterruptedException {
    Duration never = Duration.ofMinutes(10); // longer than this test may take
    EmbeddedMember<Integer, Integer> athens =
        start(member("athens", "byzantium").timeout(never));
    start(member("byzantium", "athens").timeout(never));
    until(() -> athens.status().isReady());
    assertThat(athens.status().leader()).isEqualTo("athens");
  }

  @Test
  @DisplayName("A listener runs on its verticle's context, and skips results while that is busy")
  void watch() throws InterruptedException {
    EmbeddedMember<Integer, Integer> athens = start(member("athens"));
    BlockingQueue<Integer> heard = new LinkedBlockingQueue<>();
    Semaphore mayContinue = new Semaphore(0);
    vertx
        .deployVerticle(
            (Context context) -> athens.watch(0, sum -> {
              heard.add(context.equals(Vertx.currentContext()) ? sum : -1);
              mayContinue.acquireUninterruptibly();
            }),
            new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER))
        .await();
    assertThat(heard.take()).isZero();
    for (int added : List.of(1, 2, 4, 0)) { // the read waits for a turn after the last write
      athens.submit(added).await();
    }
    mayContinue.release(10);
    assertThat(heard.take()).isEqualTo(7);
    assertThat(athens.health().versions()).containsOnlyKeys("athens");
  }

  @Test
  @DisplayName("A member continues a folder from before the builder, and ends with its verticle")
  void lifeCycle() throws InterruptedException {
    ClusterFile list = ClusterFile.local("sum", TIMEOUT, List.of("athens"), 0);
    JoinOptions options =
        JoinOptions.member("athens", list, data.resolve("athens"), RaftMessage.class);
    Cluster old = DistributedCluster.join(vertx, options).await();
    RaftServer server = old.deploy("athens", new RaftServer(new Sum())).await();
    until(() -> server.status().isReady());
    RaftClient.of(Sum.class, old.deploy(new Client()).await()).submit(5).await();
    old.shutdown().await();

    for (int expected = 6; expected <= 7; expected++) {
      Promise<EmbeddedMember<Integer, Integer>> started = Promise.promise();
      String verticle = vertx
          .deployVerticle(
              (Context context) -> member("athens").start(vertx, new Sum()).onComplete(started))
          .await();
      EmbeddedMember<Integer, Integer> athens = started.future().await();
      athens.bindTo(registry);
      until(() -> athens.status().isReady());
      assertThat(athens.submit(1).await()).isEqualTo(expected);
      assertThatThrownBy(() -> athens.submit(Integer.MAX_VALUE).await())
          .isInstanceOf(OutcomeUnknownException.class)
          .hasMessageContaining("overflow");
      assertThatThrownBy(() -> athens.submit(-1).await()).hasMessageContaining("negative");
      assertThat(List.of(gauge("up"), gauge("ready"), gauge("leading"))).containsOnly(1.0);
      assertThat(List.of(operations("done"), operations("refused"), operations("unknown")))
          .containsOnly(1.0);
      vertx.undeploy(verticle).await();
      athens.stopped().await();
      until(() -> gauge("up") + gauge("ready") + gauge("leading") == 0);
    }
  }

  @Test
  @DisplayName("A member, a client and a job end with a verticle that has ended before their start")
  void endedVerticle() {
    Promise<Context> deployed = Promise.promise();
    vertx
        .deployVerticle(context -> Future.succeededFuture(deployed.tryComplete(context)))
        .compose(vertx::undeploy)
        .await();
    Context ended = deployed.future().await();
    assertFails(ended, () -> member("athens").start(vertx, new Sum()));
    assertFails(ended, () -> cluster("athens").connect(vertx, Sum.class));
    assertThat(vertx.deploymentIDs()).isEmpty();

    EmbeddedMember<Integer, Integer> athens = start(member("athens"));
    Set<String> ofMember = vertx.deploymentIDs();
    assertFails(
        ended,
        () -> athens.singleton(
            "job", Duration.ofSeconds(10), token -> context -> Future.succeededFuture()));
    assertThat(vertx.deploymentIDs()).isEqualTo(ofMember);
    assertThat(athens.submit(1).await()).isEqualTo(1);

    Vertx other = Vertx.vertx(); // of which the ended verticle is no parent
    Promise<Object> connected = Promise.promise();
    ended.runOnContext(there -> cluster("athens").connect(other, Sum.class).onComplete(connected));
    assertThat(connected.future().eventually(other::close).await()).isNotNull();
  }

  private static void assertFails(Context ended, Supplier<Future<?>> call) {
    Promise<Object> result = Promise.promise();
    ended.runOnContext(there -> call.get().onComplete(result));
    assertThatThrownBy(() -> result.future().await()).hasMessageContaining("has ended");
  }

  @Test
  @DisplayName("A backup founds a new cluster, which a process that is only a client can use")
  void backup() throws InterruptedException {
    EmbeddedMember<Integer, Integer> athens = start(member("athens"));
    until(() -> athens.status().isReady());
    athens.submit(5).await();
    assertThat(athens.snapshot().await()).isPositive();
    athens.backup(data.resolve("backup")).await();
    athens.submit(1).await();
    assertThatThrownBy(member("athens")::salvage).isInstanceOf(IllegalArgumentException.class);

    member("cyrene").restore(RaftBackup.read(data.resolve("backup")), "monday");
    EmbeddedMember<Integer, Integer> cyrene = start(member("cyrene"));
    until(() -> cyrene.status().isReady());
    assertThat(cluster("cyrene").connect(vertx, Sum.class).await().submit(2).await())
        .isEqualTo(7);
  }

  @Test
  @DisplayName(
      "A damaged folder gives the commands before the damage only on demand, and stays as it is")
  void damaged() throws IOException {
    EmbeddedMember<Integer, Integer> athens = start(member("athens"));
    List.of(1, 20, 0x74cbb1, 300).forEach(added -> athens.submit(added).await());
    athens.close().await();
    Path file = data.resolve("athens/journal/wal-0000000000000001.log");
    String packed =
        new String(new byte[] {0x74, (byte) 0xcb, (byte) 0xb1}, StandardCharsets.ISO_8859_1);
    String damaged = Files.readString(file, StandardCharsets.ISO_8859_1).replace(packed, "bad");
    Files.writeString(file, damaged, StandardCharsets.ISO_8859_1);

    assertThatThrownBy(member("athens")::salvage)
        .hasMessageContainingAll("may lack acknowledged writes", "salvageAcceptingLoss()");
    RaftBackup backup = member("athens").salvageAcceptingLoss();
    assertThat(backup.mayLackWrites()).isTrue();
    assertThat(backup.toString())
        .contains("damaged in " + file.getFileName(), "saved up to entry " + backup.lastIndex());
    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).isEqualTo(damaged);
    member("cyrene").restore(backup, "monday");
    assertThat(start(member("cyrene")).submit(0).await()).isEqualTo(21);
  }

  @Test
  @Tag("thorough")
  @DisplayName("The commands of a restored member never reach old members at the same addresses")
  void oldMembersReturn() throws InterruptedException {
    MemberBuilder second = member("byzantium", "athens", "cyrene");
    MemberBuilder third = member("cyrene", "athens", "byzantium");
    EmbeddedMember<Integer, Integer> byzantium = start(second);
    EmbeddedMember<Integer, Integer> cyrene = start(third);
    until(() -> byzantium.status().isReady() && cyrene.status().isReady());
    byzantium.submit(5).await();
    Future.all(byzantium.close(), cyrene.close()).await();
    MemberBuilder restored =
        member("athens", "byzantium", "cyrene").deadline(Duration.ofSeconds(2));
    restored.restore(second.salvage(), "monday");
    EmbeddedMember<Integer, Integer> athens = start(restored);

    List<EmbeddedMember<Integer, Integer>> old = List.of(start(second), start(third));
    until(() -> old.stream().allMatch(one -> one.status().isReady()));
    assertThatThrownBy(() -> athens.submit(100).await())
        .isInstanceOf(OutcomeUnknownException.class);
    assertThat(old.get(0).submit(1).await()).isEqualTo(6);
  }

  @Test
  @DisplayName(
      "A job runs next to the application's machine, and is gone when its member is closed")
  void job() {
    EmbeddedMember<Integer, Integer> athens = start(member("athens"));
    Promise<String> job = Promise.promise();
    athens
        .singleton(
            "job",
            Duration.ofSeconds(10),
            token -> context -> Future.succeededFuture(job.tryComplete(context.deploymentID())))
        .await();
    job.future().await();
    assertThat(athens.submit(1).await()).isEqualTo(1);
    athens.close().await();
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  @DisplayName("A job needs no state machine, and its token rises over a restart")
  void onlyAJob() throws InterruptedException {
    BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
    long last = 0;
    for (int start = 0; start < 2; start++) {
      EmbeddedMember<?, ?> athens = member("athens").start(vertx).await();
      athens
          .singleton(
              "job", Duration.ofSeconds(1), token -> _ -> Future.succeededFuture(tokens.add(token)))
          .await();
      long token = tokens.take();
      assertThat(token).isGreaterThan(last);
      athens.snapshot().await();
      athens.close().await();
      last = tokens.stream().reduce(token, Math::max);
      tokens.clear();
    }
    assertThatThrownBy(() -> start(member("athens"))).hasMessageContaining("Nothing");
  }

  @Test
  @DisplayName("A wrong setting is named, and a start that fails leaves port and folder free")
  void refusals() {
    for (String list : List.of("", "athens", "athens=127.0.0.1:1,athens=127.0.0.1:2")) {
      assertThatThrownBy(() -> cluster("athens").members(list))
          .hasMessageContaining("NAME=HOST:PORT");
    }
    assertThatThrownBy(() -> start(cluster("athens").name("athens")))
        .hasMessageContaining("'folder' is missing");
    assertThatThrownBy(() -> start(member("athens").name("rome")))
        .hasMessageContaining("no 'rome'");

    EmbeddedMember<Integer, Integer> athens =
        start(cluster("athens").name("athens").folder(data.resolve("athens")));
    assertThatThrownBy(() -> athens.backup(data.resolve("backup")).await())
        .hasMessageContaining("operator(");
    athens.submit(1).await();
    athens.snapshot().await();
    athens.close().await();
    assertThatThrownBy(
            () -> member("athens").start(vertx, new KeyValueMachine()).await())
        .isNotNull();
    assertThat(start(member("athens")).submit(1).await()).isEqualTo(2);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A member says why nobody answers at its new address, and refuses in its user's words")
  void movedAndDamaged() throws InterruptedException, IOException {
    EmbeddedMember<Integer, Integer> athens = start(member("athens", "byzantium"));
    MemberBuilder second = member("byzantium", "athens");
    EmbeddedMember<Integer, Integer> byzantium = start(second);
    until(() -> athens.status().isReady() && byzantium.status().isReady());
    byzantium.close().await();
    String elsewhere = addresses.get("cyrene");
    EmbeddedMember<Integer, Integer> moved =
        start(second.members("athens=" + addresses.get("athens") + ",byzantium=" + elsewhere));
    until(() -> moved.health().warnings().toString().contains(" to " + elsewhere));
    moved.close().await();

    Path file = data.resolve("byzantium/identity.json");
    Files.writeString(file, Files.readString(file).replace("\"version\":0", "\"version\":1"));
    assertThatThrownBy(() -> start(second))
        .hasMessageContainingAll("damaged identity.json", "replace", "joining()")
        .hasMessageNotContainingAny("MemberList", "Replica");
  }

  private MemberBuilder cluster(String... names) {
    return EmbeddedMember.inCluster("sum")
        .timeout(TIMEOUT)
        .deadline(Duration.ofMinutes(1))
        .members(Stream.of(names)
            .map(name -> name + "=" + addresses.get(name))
            .collect(Collectors.joining(", ")));
  }

  private MemberBuilder member(String name, String... others) {
    return cluster(Stream.concat(Stream.of(name), Stream.of(others)).toArray(String[]::new))
        .name(name)
        .folder(data.resolve(name))
        .operator("open sesame");
  }

  private EmbeddedMember<Integer, Integer> start(MemberBuilder settings) {
    return settings.start(vertx, new Sum()).await();
  }

  private double gauge(String name) {
    return registry.get("understudy.replica." + name).gauge().value();
  }

  private double operations(String outcome) {
    return registry
        .get("understudy.client.operations")
        .tag("outcome", outcome)
        .functionCounter()
        .count();
  }

  private static void until(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(20);
    }
  }
}
