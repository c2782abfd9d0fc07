import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import dev.understudy.coach.Trial;
import dev.understudy.coach.TrialOf;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The two tests of the warm-up. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@TrialOf("00")
class WarmUpTrial {
  private static final Duration MOMENT = Duration.ofMillis(100);

  @Test
  @Order(1)
  @Tag("shelf")
  @DisplayName("Step 1: the shelf answers a look")
  void answers() {
    Trial.withSeeds(1, cluster -> look(cluster, give(cluster, "bear"), "bear"));
  }

  @Test
  @Order(2)
  @Tag("shelf")
  @DisplayName("Step 2: the toy survives a crash")
  void survives() {
    Trial.withSeeds(1, cluster -> {
      Puppet alice = give(cluster, "owl");
      cluster.crash("shelf");
      cluster.runFor(MOMENT);
      cluster.restart("shelf");
      look(cluster, alice, "owl");
    });
  }

  private static Puppet give(Cluster cluster, String toy) {
    cluster.start(WarmUp::new, "shelf");
    Puppet alice = cluster.join("alice", new Puppet(WarmUp.Toy.class));
    alice.exchange(cluster, "shelf", MOMENT, new WarmUp.Toy(toy));
    return alice;
  }

  private static void look(Cluster cluster, Puppet alice, String toy) {
    List<Object> answers = alice.exchange(cluster, "shelf", MOMENT, new WarmUp.Look());
    unless(
        answers.contains(new WarmUp.Toy(toy)),
        "the shelf shows its toy",
        "alice gave it the " + toy + ", looked, and got "
            + (answers.isEmpty() ? "no answer" : answers.getFirst()));
  }
}
