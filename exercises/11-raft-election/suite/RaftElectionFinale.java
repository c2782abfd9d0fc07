import dev.understudy.blueprint.suite.ElectedStoreSuite;
import dev.understudy.cluster.Node;
import dev.understudy.raft.RaftNode;
import java.util.Locale;

/** Lets your class run a replicated store: {@code ./lab exercises live 11}. */
class RaftElectionFinale extends ElectedStoreSuite {
  @Override
  protected Node election() {
    return new RaftElection() {
      /* The story needs a role and its term, and the exercise demands only a state. */
      @Override
      public void endOfTurn() {
        super.endOfTurn();
        RaftNode.State state = RaftNode.State.class.cast(state());
        traceRole(state.role().name().toLowerCase(Locale.ROOT), state.currentTerm());
      }
    };
  }
}
