package dev.understudy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Puppet;
import dev.understudy.cluster.WithCluster;
import dev.understudy.election.BullyNode.State;
import dev.understudy.election.TermMessage.Answer;
import dev.understudy.election.TermMessage.Coordinator;
import dev.understudy.election.TermMessage.Election;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BullyPaperTest extends WithCluster {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final Duration SETTLED = TIMEOUT.multipliedBy(6);

  /** Returns the puppet, which is athens. */
  private Puppet startDelphiAndPuppet() {
    Puppet athens = new Puppet(TermMessage.class);
    cluster.startEach(
        name -> name.equals("athens") ? athens : new TermBullyNode(TIMEOUT), "athens", "delphi");
    return athens;
  }

  private State state(String node) {
    return cluster.state(node, State.class);
  }

  @Test
  @DisplayName("E1, E2 While nodes only crash, the highest that is alive is the only coordinator")
  void crashes() {
    for (long seed = 1; seed <= 50; seed++) {
      useSeed(seed);
      List<String> alive = new ArrayList<>(List.of("athens", "byzantium", "cyrene", "delphi"));
      cluster.start(() -> new BullyNode(TIMEOUT), alive.toArray(String[]::new));
      Random random = new Random(seed);
      while (true) {
        cluster.runFor(SETTLED);
        String highest = alive.get(alive.size() - 1);
        assertThat(alive).allMatch(node -> state(node).coordinator().equals(highest));
        if (alive.size() == 1) {
          break;
        }
        cluster.crash(alive.remove(random.nextInt(alive.size())));
        cluster.runFor(Duration.ofMillis(random.nextInt(600))); // also during an election
      }
      assertThat(Leadership.together(Leadership.of(cluster.trace())))
          .as("seed %d", seed)
          .isZero();
    }
  }

  @Test
  @DisplayName("An Election that crosses the announcement starts no further election")
  void crossing() {
    cluster.network().latency(Duration.ofMillis(5), Duration.ofMillis(5));
    cluster.start(() -> new BullyNode(TIMEOUT), "athens", "byzantium", "cyrene");
    cluster.members().forEach(cluster::crash);
    cluster.restart("byzantium");
    cluster.runFor(TIMEOUT.minusMillis(1));
    cluster.restart("athens");
    cluster.runFor(SETTLED);
    assertThat(Leadership.of(cluster.trace()))
        .filteredOn(leadership -> leadership.node().equals("byzantium"))
        .hasSize(1);
    assertThat(state("athens").coordinator()).isEqualTo("byzantium");
  }

  @Test
  @DisplayName("A follower that has missed a heartbeat takes over the election of a lower node")
  void takesElectionOver() {
    Duration longer = TIMEOUT.multipliedBy(30);
    cluster.startEach(
        name -> new BullyNode(name.equals("athens") ? TIMEOUT : longer),
        "athens",
        "byzantium",
        "cyrene");
    cluster.runFor(TIMEOUT.dividedBy(2));
    cluster.crash("cyrene");
    cluster.runFor(longer.multipliedBy(2).dividedBy(3));
    assertThat(state("byzantium").coordinator()).isEmpty();
  }

  @Test
  @DisplayName("The highest node with terms wins once when its predecessor falls silent")
  void winsOnce() {
    Puppet athens = startDelphiAndPuppet();
    cluster.await(athens.tell("delphi", new Coordinator(2)));
    cluster.runFor(Duration.ofMillis(50));
    cluster.await(athens.tell("delphi", new Election(4)));
    cluster.runFor(SETTLED);
    assertThat(Leadership.of(cluster.trace())).hasSize(1);
  }

  @Test
  @DisplayName("E3 After a restart a coordinator takes a later term than before")
  void termIsDurable() {
    cluster.start(() -> new TermBullyNode(TIMEOUT), "athens");
    cluster.runFor(SETTLED);
    long before = state("athens").term();
    crashAndRestart("athens");
    cluster.runFor(SETTLED);
    assertThat(state("athens")).isEqualTo(new State(before + 1, "athens"));
  }

  @Test
  @DisplayName("E3 The coordinator of a later term is followed, and that of an earlier one is not")
  void laterTermWins() {
    Puppet athens = startDelphiAndPuppet();
    cluster.runFor(SETTLED);
    assertThat(state("delphi")).isEqualTo(new State(3, "delphi"));
    cluster.await(athens.tell("delphi", new Coordinator(2)));
    cluster.runFor(Duration.ofMillis(50));
    assertThat(state("delphi")).isEqualTo(new State(3, "delphi"));
    cluster.await(athens.tell("delphi", new Coordinator(4)));
    cluster.runFor(Duration.ofMillis(50));
    assertThat(state("delphi")).isEqualTo(new State(4, "athens"));
  }

  @Test
  @DisplayName("A node that has just started does not answer, so that another one can win")
  void listensFirst() {
    Puppet athens = startDelphiAndPuppet();
    cluster.await(athens.tell("delphi", new Election(0)));
    cluster.runFor(TIMEOUT);
    assertThat(athens.state().received()).isEmpty();
    cluster.runFor(SETTLED);
    cluster.await(athens.tell("delphi", new Election(0)));
    cluster.runFor(TIMEOUT);
    assertThat(athens.state().received()).contains(new Answer(), new Coordinator(3));
  }

  @Test
  @DisplayName("A coordinator that hears of a later term takes a term after that one")
  void overtakes() {
    Puppet athens = startDelphiAndPuppet();
    cluster.runFor(SETTLED);
    cluster.await(athens.tell("delphi", new Election(10)));
    cluster.runFor(TIMEOUT);
    assertThat(state("delphi")).isEqualTo(new State(13, "delphi"));
  }
}
