import dev.understudy.blueprint.suite.ElectedStoreSuite;
import dev.understudy.cluster.Node;

/** Lets your class run a replicated store: {@code ./lab exercises failover 11}. */
class RaftElectionFinale extends ElectedStoreSuite {
  @Override
  protected Node election() {
    return new RaftElection();
  }
}
