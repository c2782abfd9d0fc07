package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.checker.History;
import dev.understudy.checker.Operation;
import dev.understudy.checker.file.Dialect;
import dev.understudy.checker.file.HistoryFile;
import dev.understudy.checker.file.UnreadableHistoryException;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.internal.MachineCall;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.raft.OutcomeUnknownException;
import dev.understudy.raft.RaftClient;
import dev.understudy.replication.Mode;
import dev.understudy.storage.Command;
import io.vertx.core.Future;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What callers and checks are told of the commands of a state machine on a blueprint. */
class MachineAnswersScenarioTest extends WithCluster {
  /** Takes the cents, and then divides by zero if the till is empty. */
  static final class Sharing extends Till {
    @Override
    public Long apply(Pay pay) {
      return 100 / super.apply(pay);
    }
  }

  @BeforeEach
  void start() {
    Till.keysIn(Mode.QUORUM).replicating(Sharing::new).start(cluster, "a", "b", "c");
  }

  private Future<Long> pay(long cents) {
    Future<Long> answer =
        RaftClient.of(Sharing.class, cluster.client("ann")).submit(new Till.Pay(cents));
    cluster.await(answer.otherwiseEmpty());
    return answer;
  }

  @Test
  @DisplayName("A bug in apply gives an unknown outcome that names it")
  void bug() {
    pay(5);
    assertThat(pay(-5).cause())
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("ArithmeticException");
    assertThat(pay(4).result()).isEqualTo(25);
  }

  @Test
  @DisplayName("No history takes the commands for puts, whether from a trace, a list or a file")
  void noHistory() {
    pay(5);
    assertThatThrownBy(() -> History.of(cluster.trace()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("ann", "state machine", "MachineChaos");

    Trace.Call call = cluster.trace().calls().get(0);
    Command put = ((MachineCall) call.operation()).put();
    Operation<Command, String> paid =
        new Operation<>("ann", 1, put, Outcome.ok("20"), Duration.ZERO, Duration.ofSeconds(1));
    assertThatThrownBy(() -> History.of(List.of(paid))).hasMessageContaining("state machine");

    String line = "{:process 0, :type :invoke, :f :put, :key \"" + put.key() + "\", :value \"5\"}";
    assertThatThrownBy(() -> HistoryFile.read(new StringReader(line), Dialect.STORE))
        .isInstanceOf(UnreadableHistoryException.class)
        .hasMessageContaining("state machine");
  }
}
