package dev.understudy.zoo;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.Finding;
import dev.understudy.chaos.hunt.Hunt;
import dev.understudy.chaos.hunt.Script;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.stream.LongStream;

/**
 * A subject that deliberately fails every hundredth seed. If its failures are not reported, other
 * reports may be missing, too.
 */
public final class Canary implements Subject {
  /** It fails the multiples of this number. */
  public static final int EVERY = 100;

  private static final String LABEL = "M4";

  /** The promise that it breaks. */
  public static final String PROMISE = LABEL + " a canary sings";

  private static final int SEEDS = 1000;

  /** The seeds from 1 to 1000 that are to be reported. */
  public static List<Long> planted() {
    return LongStream.rangeClosed(1, SEEDS)
        .filter(seed -> seed % EVERY == 0)
        .boxed()
        .toList();
  }

  /** The failures that are reported, by the same code as all others. */
  public static List<Long> reported() {
    Exhibit.Draw still = (subject, seed) -> new Script(subject, seed).pass(1, 1).of(1);
    return Hunt.all(new Canary(), still, 1, SEEDS).stream()
        .filter(finding -> finding.failure().violation().invariant().equals(LABEL))
        .map(Finding::seed)
        .toList();
  }

  /** Its only action. */
  public record Sing() implements Song {}

  /** The actions of a canary. */
  public sealed interface Song {}

  @Override
  public String name() {
    return "canary";
  }

  @Override
  public List<Integer> sizes() {
    return List.of(1);
  }

  @Override
  public Budget budget() {
    return Lives.noFaults("a canary needs none");
  }

  @Override
  public Class<?> acts() {
    return Song.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return new Sing();
  }

  @Override
  public String words(Record act) {
    return "the canary sings";
  }

  @Override
  public List<String> hopes() {
    return List.of();
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    cluster.start(Still::new, nodes.toArray(String[]::new));
    return new Play() {
      @Override
      public void act(Record act) {}

      @Override
      public void judge(List<String> core) {
        long seed = cluster.trace().seed();
        InvariantBroken.unless(seed % EVERY != 0, PROMISE, () -> "not with seed " + seed);
      }
    };
  }
}
