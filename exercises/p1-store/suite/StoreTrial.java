import dev.understudy.cluster.Node;
import dev.understudy.projects.store.ReplicatedStoreSuite;

/** Hands your store to the judge. */
class StoreTrial extends ReplicatedStoreSuite {
  @Override
  protected Node store() {
    return new Store();
  }
}
