import dev.understudy.cluster.Node;
import dev.understudy.projects.backups.BackedUpStoreSuite;

/** Hands your class to the judge. */
class BackedUpStoreTrial extends BackedUpStoreSuite {
  @Override
  protected Node store() {
    return new BackedUpStore();
  }
}
