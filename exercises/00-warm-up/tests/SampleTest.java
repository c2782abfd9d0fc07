import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Puppet;
import java.time.Duration;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** Your own tests of the shelf. Change them as you like: they never count for a mark. */
class SampleTest {
  private static final Duration MOMENT = Duration.ofMillis(100);

  /** An example, for JUnit: you choose the input. */
  @Test
  void anEmptyShelfShowsNothing() {
    assertEquals(List.of(new WarmUp.Toy("nothing")), answersAfterCrash(List.of()));
  }

  /** A property, for jqwik: it chooses the inputs, and shrinks one that fails. */
  @Property(tries = 50)
  void theLastToySurvives(@ForAll @Size(min = 1, max = 5) List<@AlphaChars String> toys) {
    String last = toys.getLast();
    assertEquals(List.of(new WarmUp.Toy(last)), answersAfterCrash(toys));
  }

  /** Gives these toys to a new shelf, crashes and restarts it, and looks. */
  private static List<Object> answersAfterCrash(List<String> toys) {
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(WarmUp::new, "shelf");
      Puppet alice = cluster.join("alice", new Puppet(WarmUp.Toy.class));
      toys.forEach(toy -> alice.exchange(cluster, "shelf", MOMENT, new WarmUp.Toy(toy)));
      cluster.crash("shelf");
      cluster.restart("shelf");
      return alice.exchange(cluster, "shelf", MOMENT, new WarmUp.Look());
    }
  }
}
