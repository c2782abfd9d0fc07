package dev.understudy.replica;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.standby.Standby;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * A deposed leader continued alone, and its snapshot contains entries that no other replica has.
 */
class PartedScenarioTest extends WithReplicas {
  private static final LogBounds SHORT = new LogBounds(20, 5, 50, 2);

  private Client alice;
  private Client bob;
  private Operator operator;
  private String leader;

  /**
   * Athens is isolated with alice and acknowledges writes that will be lost; another replica leads.
   */
  private void part(String... others) {
    cluster.start(
        () -> new Bounded(Mode.ASYNC, SHORT),
        Stream.concat(Stream.of("athens"), Stream.of(others)).toArray(String[]::new));
    operator = cluster.join("operator", new Operator());
    alice = cluster.client("alice");
    bob = cluster.client("bob");
    cluster.await(bob.put("toy", "here"));
    cluster.partition("athens alice", String.join(" ", others) + " operator bob");
    write(alice, 100);
    assertThat(state("athens").logStart()).isGreaterThan(50);
    leader = cluster.await(operator.promoteAfter(ofMillis(10)));
  }

  private void write(Client client, int many) {
    IntStream.range(0, many)
        .mapToObj(i -> client.put("key " + i % 30, client.self() + " " + i))
        .toList()
        .forEach(cluster::await);
  }

  private void expectAside() {
    String aside = cluster.setAside("athens").toString();
    for (int i = 70; i < 100; i++) {
      assertThat(aside).as("it is kept for the operator").contains("\"alice " + i + "\"");
    }
  }

  @Test
  @DisplayName("R5 The content of an old snapshot is set aside even if the new leader's snapshot"
      + " covers more, because they can no longer be compared")
  void overtaken() {
    part("byzantium", "cyrene");
    write(bob, 150);
    assertThat(state(leader).logStart()).isGreaterThan(state("athens").lastIndex());
    cluster.heal();
    cluster.runFor(ofSeconds(2));
    assertThat(state("athens").content()).isEqualTo(state(leader).content());
    expectAside();
  }

  @Test
  @DisplayName("A large snapshot is dropped if entries in it are cut while it is taken")
  void cutWhileTaken() {
    cluster.offloadTime(OffloadTime.FIXED);
    cluster.start(
        () -> new Bounded(Mode.ASYNC, new LogBounds(40, 0, 1 << 16, 4)),
        "athens",
        "byzantium",
        "cyrene");
    operator = cluster.join("operator", new Operator());
    alice = cluster.client("alice");
    bob = cluster.client("bob");
    for (int i = 0; i < 11; i++) {
      cluster.await(bob.put("ballast " + i, "x".repeat(100_000)));
    }
    cluster.runFor(ofMillis(100));
    cluster.partition("athens alice", "byzantium cyrene operator bob");
    leader = cluster.await(operator.promoteAfter(ofMillis(10)));
    write(bob, 5);
    write(alice, 32);
    assertThat(state("athens").logStart()).as("it takes 400 ms").isZero();
    cluster.heal();
    write(bob, 50);
    cluster.runFor(ofSeconds(2));
    assertThat(state(leader).logStart()).isPositive();
    cluster.crash("athens");
    cluster.restart("athens");
    cluster.runFor(ofSeconds(1));
    assertThat(state("athens").content()).isEqualTo(state(leader).content());
    assertThat(cluster.setAside("athens").toString()).doesNotContain("given-up");
  }

  /**
   * From now on a write needs a majority; then all members except athens and the leader are down.
   */
  private void leaveTwo(String... others) {
    assertThat(cluster.await(operator.switchTo(Mode.QUORUM))).isEqualTo(Mode.QUORUM);
    cluster.await(bob.put("toy", "there"));
    for (String other : others) {
      cluster.crash(other);
    }
    cluster.restart(leader); // has forgotten what was committed
    cluster.heal();
  }

  @Test
  @DisplayName("If a majority needs the old leader, it gets a snapshot that is committed as soon"
      + " as it has it")
  void needed() {
    part("byzantium", "cyrene");
    leaveTwo("byzantium", "cyrene");
    assertThat(cluster.await(bob.put("toy", "elsewhere"))).isEqualTo(Outcome.ok("there"));
    assertThat(state("athens").content()).isEqualTo(state(leader).content());
    expectAside();
  }

  @Test
  @DisplayName("S4 If more than the old leader's disk is missing for a majority, it does not get"
      + " that snapshot, because its entries may still be lost")
  void notEnough() {
    part("byzantium", "cyrene", "delphi", "ephesus");
    leaveTwo("byzantium", "cyrene", "delphi", "ephesus");
    String third = leader.equals("ephesus") ? "delphi" : "ephesus";
    long loss = cluster.begin(new Fault.Loss(new Fault.Traffic(leader, third, "Append"), 1));
    cluster.restart(third);
    cluster.runFor(ofSeconds(2));
    assertThat(state("athens").configuration().mode()).as("it obeys").isEqualTo(Mode.QUORUM);
    assertThat(state("athens").content()).containsEntry("key 9", "alice 99");
    assertThat(state("athens").receivingUpTo()).isZero();
    cluster.end(loss);
    assertThat(cluster.await(bob.put("toy", "elsewhere"))).isEqualTo(Outcome.ok("there"));
    cluster.runFor(ofSeconds(1));
    assertThat(state("athens").content()).isEqualTo(state(leader).content());
  }

  private static final class BoundedStandby extends Standby {
    BoundedStandby() {
      super("athens");
    }

    @Override
    protected LogBounds logBounds() {
      return SHORT;
    }
  }

  @Test
  @DisplayName("R8 A standby whose snapshot covers more than the new leader's log says so, and"
      + " gets a snapshot of the new epoch")
  void below() {
    cluster.start(() -> new Bounded(Mode.ASYNC, SHORT), "athens", "byzantium", "cyrene");
    cluster.attach(BoundedStandby::new, "faiyum");
    operator = cluster.join("operator", new Operator());
    alice = cluster.client("alice");
    cluster.runFor(ofMillis(200));
    cluster.partition("athens alice faiyum", "byzantium cyrene operator");
    write(alice, 100);
    cluster.runFor(ofMillis(200));
    assertThat(faiyum().logStart()).isGreaterThan(50);
    leader = cluster.await(operator.promoteAfter(ofMillis(10)));
    cluster.crash("athens");
    cluster.heal();
    cluster.runFor(ofSeconds(3));
    assertThat(state(leader).lastIndex()).isLessThan(10);
    assertThat(faiyum().lastIndex()).isEqualTo(state(leader).lastIndex());
    assertThat(faiyum().content()).isEqualTo(state(leader).content()).isEmpty();
    assertThat(cluster.setAside("faiyum")).isNotEmpty();
  }

  private Standby.State faiyum() {
    return cluster.state("faiyum", Standby.State.class);
  }
}
