import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.coach.TrialOf;
import dev.understudy.systems.suite.PaymentClusterSuite;

/** Lets your cluster go through the seasons that other good and bad designs go through too. */
@TrialOf("21")
class PaymentClusterTrial extends PaymentClusterSuite {
  private final PaymentCluster design = new PaymentCluster();

  @Override
  protected void start(Cluster cluster) {
    design.start(cluster);
  }

  @Override
  protected Client client() {
    return design.client();
  }

  @Override
  protected void tell(String report) {
    IO.println(report);
  }
}
