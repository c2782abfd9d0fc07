package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.Till.Pay;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.SteadyWriter;
import dev.understudy.cluster.WithCluster;
import dev.understudy.display.Display;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.MachineRefusedException;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftNode;
import dev.understudy.raft.RefusedException;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import dev.understudy.replication.lesson.LogReplica;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A state machine of the user's runs on a blueprint. */
class OwnStateScenarioTest extends WithCluster {
  private static final Blueprint ACTIVE = Blueprint.activeActive(new ConflictStrategy.Siblings());

  /** Its commands are not those of a {@link Till}, although its state is. */
  static final class Counter implements StateMachine<Integer, Long, Till.Content> {
    private long count;

    @Override
    public Long apply(Integer more) {
      count += more;
      return count;
    }

    @Override
    public Till.Content snapshot() {
      return new Till.Content(count, "");
    }

    @Override
    public void restore(Till.Content state) {
      count = state.cents();
    }
  }

  /** Reading its state runs the constructor again, which changes the value. */
  static final class Drifting implements StateMachine<Integer, Integer, Drifting.Count> {
    record Count(int value) {
      Count {
        value = value + 1;
      }
    }

    private Count count = new Count(0);

    @Override
    public Integer apply(Integer ignored) {
      return count.value();
    }

    @Override
    public Count snapshot() {
      return count;
    }

    @Override
    public void restore(Count state) {
      count = state;
    }
  }

  private final BackupTarget vault = DirectoryTarget.inMemory();

  private void start(Blueprint design) {
    useSeed(1);
    design.start(cluster, "a", "b", "c");
    cluster.runFor(Duration.ofSeconds(3));
  }

  private Future<Long> submit(long cents) {
    return RaftClient.of(Till.class, cluster.client("alice")).submit(new Pay(cents));
  }

  private long pay(long cents) {
    return cluster.await(submit(cents));
  }

  private Throwable failureOf(Future<?> call) {
    cluster.waitFor(call::isComplete, Duration.ofSeconds(20));
    return call.cause();
  }

  private Restore backUp() {
    BlueprintBackups.of("till", vault, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC))
        .full(cluster);
    return Restore.from(vault);
  }

  @ParameterizedTest
  @CsvSource({
    "ASYNC, EPOCH, true",
    "SEMI_SYNC, LEASE, false",
    "QUORUM, STONITH, true",
    "SYNC, EPOCH, false"
  })
  @DisplayName("A command whose answer is lost with its leader is retried, and applied once")
  void retry(Mode mode, FenceKind fence, boolean isRaft) {
    Blueprint keys =
        isRaft ? Blueprint.of(mode, () -> new RaftNode(Duration.ofMillis(300))) : Till.keysIn(mode);
    start(keys.replicating(Till::new).fencedBy(fence));
    assertThat(pay(5)).isEqualTo(5);
    String leader = cluster.awaitLeader();
    cluster.cut(leader, "alice");
    Future<Long> unanswered = submit(7);
    cluster.runFor(Duration.ofMillis(150));
    assertThat(unanswered.isComplete()).isFalse();
    cluster.reboot(leader, Duration.ofSeconds(2));
    cluster.heal();
    assertThat(cluster.await(unanswered)).isEqualTo(12);
    assertThat(pay(0)).isEqualTo(12);
  }

  @Test
  @DisplayName("A leader that has lost commands builds a new machine without them")
  void rebuilds() {
    start(Till.in(Mode.ASYNC));
    pay(5);
    cluster.partition("c alice", "a b");
    assertThat(pay(7)).isEqualTo(12);
    cluster.awaitLeaderOtherThan("c");
    cluster.heal();
    cluster.runFor(Duration.ofSeconds(3));
    assertThat(pay(1)).isEqualTo(6);
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(
            cluster.read(LogReplica.class, it -> it.state().data().get("state")).values())
        .hasSize(3)
        .allMatch(json -> json.contains("\"cents\":6"));
  }

  @Test
  @DisplayName("A command that throws, a put and a command of other types are refused")
  void refusals() {
    start(Till.in(Mode.QUORUM));
    assertThat(failureOf(submit(-1)))
        .isInstanceOf(MachineRefusedException.class)
        .hasCause(new IllegalStateException("overdrawn"));
    assertThat(cluster.await(cluster.client("bob").put("toy", "bear")).toString())
        .contains("not a key-value store");
    assertThat(failureOf(RaftClient.of(Counter.class, cluster.client("bob")).submit(1)))
        .isExactlyInstanceOf(RefusedException.class)
        .hasMessageContaining("other types");
    assertThat(pay(3)).isEqualTo(3);
  }

  @Test
  @DisplayName("A member with other types stops, and does not skip the commands of its cluster")
  void memberOfOtherTypes() {
    Blueprint other = Till.keysIn(Mode.QUORUM).replicating(Counter::new);
    cluster.startEach(
        name -> (name.equals("a") ? other : Till.in(Mode.QUORUM)).newMember(), "a", "b", "c");
    Client ann = cluster.join("ann", new Client(cluster.awaitLeader()));
    assertThatThrownBy(() -> {
          RaftClient.of(Till.class, ann).submit(new Till.Pay(3));
          cluster.runFor(Duration.ofSeconds(1));
        })
        .hasStackTraceContaining("the log of its cluster has commands of other types");
  }

  @Tag("thorough")
  @Test
  @DisplayName("A large state is restored into another design, in either order of the calls")
  void restores() {
    start(Till.in(Mode.QUORUM));
    pay(1_200_000);
    Restore backup = backUp();
    for (Blueprint other : List.of(
        Till.in(Mode.SYNC).restoring(backup),
        Till.keysIn(Mode.ASYNC).restoring(backup).replicating(Till::new))) {
      start(other);
      assertThat(pay(1)).isEqualTo(1_200_001);
      List.of("a", "b", "c").forEach(this::crashAndRestart);
      assertThat(pay(1)).isEqualTo(1_200_002);
    }
  }

  @Test
  @DisplayName("The backup of a machine fits no other types, and no keys and values")
  void foreignBackups() {
    start(Till.in(Mode.QUORUM));
    Restore ofTill = backUp();
    assertRefused(() -> start(Till.keysIn(Mode.SYNC).restoring(ofTill)), "call replicating");
    assertRefused(() -> Till.keysIn(Mode.SYNC).restoring(ofTill).newMember(), "call replicating");
    assertRefused(() -> ACTIVE.restoring(ofTill), "a design with a leader");
    assertRefused(
        () -> Till.keysIn(Mode.SYNC).replicating(Counter::new).restoring(ofTill), "other types");
  }

  @Test
  @DisplayName(
      "A backup of keys and values fits no machine, even with a key like that of its state")
  void backupOfKeys() {
    start(Till.keysIn(Mode.QUORUM));
    cluster.await(cluster.client("bob").put("state", "{\"cents\":9,\"receipts\":\"\"}"));
    Restore ofKeys = backUp();
    assertRefused(() -> Till.in(Mode.SYNC).restoring(ofKeys), "has keys and values");
    assertRefused(
        () -> Till.keysIn(Mode.SYNC).restoring(ofKeys).replicating(Till::new),
        "has keys and values");
  }

  @Test
  @DisplayName(
      "A state that would read back as another one is not backed up, and the cluster goes on")
  void alteredState() {
    start(Till.keysIn(Mode.QUORUM).replicating(Drifting::new));
    assertThatThrownBy(this::backUp).hasMessageContaining("Count.value would read back");
    assertThat(
            cluster.await(RaftClient.of(Drifting.class, cluster.client("bob")).submit(0)))
        .isOne();
  }

  private static void assertRefused(ThrowingCallable restore, String reason) {
    assertThatThrownBy(restore)
        .isInstanceOf(RefusedBackupException.class)
        .hasMessageContaining(reason);
  }

  @Test
  @DisplayName("The live picture shows the members and their backup, and speaks of no keys")
  void picture() {
    start(Till.in(Mode.QUORUM));
    var live = Display.live(cluster, "a till");
    pay(5);
    pay(0); // a look-up
    backUp();
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(live.text())
        .contains("leader", "backup of Till", ": 1 write\n")
        .doesNotContain("key", "form-");
  }

  @Test
  @DisplayName("What knows only keys and values refuses at once, and says what to use")
  void keysOnly() {
    Blueprint till = Till.in(Mode.QUORUM);
    start(till);
    List<ThrowingCallable> tools = List.of(
        () -> BlueprintDrill.of(till, BlueprintDrill.Failure.CRASH),
        () -> Guarantee.DURABILITY.search(till, 1),
        () -> Guarantee.RECOVERY.replay(till, 3, 1),
        () -> SteadyWriter.start(cluster, "bob"),
        () -> SteadyWriter.idle(cluster, "bob"));
    tools.forEach(tool -> assertThatThrownBy(tool).hasMessageContainingAll("Till", "MachineChaos"));
    assertThat(Guarantee.DURABILITY.appliesTo(till)).isFalse();
    assertThatThrownBy(() -> ACTIVE.replicating(Till::new)).hasMessageContaining("Blueprint.of");
  }

  @Test
  @DisplayName("The machine of keys and values is what a design has anyway")
  void keyValueMachine() {
    start(Till.in(Mode.QUORUM).replicating(KeyValueMachine::new));
    assertThat(cluster.await(cluster.client("bob").put("toy", "bear"))).isEqualTo(Outcome.ok(null));
  }
}
