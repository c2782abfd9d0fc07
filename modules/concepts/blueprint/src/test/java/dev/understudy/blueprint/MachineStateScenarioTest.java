package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.cluster.Cluster;
import dev.understudy.raft.KeyValueMachine;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftServer;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the tools of a cluster say about a user's machine, on a blueprint and on RaftServers. */
class MachineStateScenarioTest {
  private static final Duration SETTLED = Duration.ofSeconds(2);

  /** Its snapshot is its own list. */
  static class Guests implements StateMachine<String, Integer, List<String>> {
    private List<String> names = new ArrayList<>();

    @Override
    public Integer apply(String name) {
      names.add(name);
      return names.size();
    }

    @Override
    public List<String> snapshot() {
      return names;
    }

    @Override
    public void restore(List<String> state) {
      names = new ArrayList<>(state);
    }
  }

  private static Cluster start(boolean isRaft, Supplier<StateMachine<?, ?, ?>> machines) {
    Cluster cluster = Cluster.simulated(1);
    return isRaft
        ? cluster.start(() -> new RaftServer(machines.get()), "a", "b", "c")
        : Till.keysIn(Mode.QUORUM).replicating(machines).start(cluster, "a", "b", "c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("Each member has its own state, which lags while the member is down")
  void ofEachMember(boolean isRaft) {
    try (Cluster cluster = start(isRaft, Till::new)) {
      cluster.crash("a");
      cluster.await(RaftClient.of(Till.class, cluster.client("ann")).submit(new Till.Pay(7)));
      cluster.runFor(SETTLED);
      assertThat(cluster.state("a", Till.Content.class).cents()).isZero();
      assertThat(cluster.state("b", Till.Content.class).cents()).isEqualTo(7);
      cluster.restart("a");
      cluster.runFor(SETTLED);
      assertThat(cluster.state("a", Till.Content.class).cents()).isEqualTo(7);
      assertThatThrownBy(() -> cluster.state("a", Till.Pay.class))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContainingAll("Till$Pay", "Till$Content");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A state need not be a record, and a change of the copy does not reach the member")
  void isACopy(boolean isRaft) {
    try (Cluster cluster = start(isRaft, Guests::new)) {
      cluster.await(RaftClient.of(Guests.class, cluster.client("ann")).submit("ann"));
      cluster.runFor(SETTLED);
      cluster.state("a", List.class).clear();
      List<?> names = cluster.state("a", List.class);
      assertThat(names).isEqualTo(List.of("ann"));
    }
  }

  @Test
  @DisplayName("The backups of blueprints send healthy RaftServers to RaftBackup, not to a repair")
  void backupOfRaftServers() {
    for (var machines : List.<Supplier<StateMachine<?, ?, ?>>>of(Till::new, KeyValueMachine::new)) {
      try (Cluster cluster = start(true, machines)) {
        var backups = BlueprintBackups.of(
            "shop", DirectoryTarget.inMemory(), BlueprintBackups.clockOf(cluster));
        assertThatThrownBy(() -> backups.full(cluster)).hasMessageContaining("RaftBackup.take");
        assertThatThrownBy(() -> backups.log(cluster)).hasMessageContaining("RaftBackup.take");
      }
    }
  }
}
