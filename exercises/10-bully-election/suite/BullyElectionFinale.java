import dev.understudy.blueprint.suite.ElectedStoreSuite;
import dev.understudy.cluster.Node;
import dev.understudy.election.BullyNode;
import java.time.Duration;

/** Lets your class run a replicated store: {@code ./lab exercises live 10}. */
class BullyElectionFinale extends ElectedStoreSuite {
  @Override
  protected Node election() {
    return new BullyElection(Duration.ofMillis(300)) {
      /* The store needs a role, and the exercise demands only a state. */
      @Override
      public void endOfTurn() {
        super.endOfTurn();
        BullyNode.State state = BullyNode.State.class.cast(state());
        traceRole(self().equals(state.coordinator()) ? "leader" : "follower", state.term());
      }
    };
  }
}
