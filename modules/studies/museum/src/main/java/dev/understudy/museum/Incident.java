package dev.understudy.museum;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Trace;
import java.util.List;
import java.util.function.Function;

/**
 * A real failure: what its report says, and a small model of it that can be replayed. The counts of a
 * {@link Telling} are those of the model, never those of the report.
 *
 * @param name its name on the command line
 * @param year when it happened, or was found
 * @param moral what it teaches, in one sentence
 * @param source the public report from which the facts are taken
 * @param reported what happened, according to the report
 * @param afterwards what the authors of the report changed or advise
 * @param simplified what our model assumes or leaves out, and whose repair it tries
 * @param asItHappened our model of the events, in a cluster that has the mistake
 * @param repaired the same events in the repaired cluster
 */
public record Incident(
    String name,
    int year,
    String moral,
    String source,
    String reported,
    String afterwards,
    String simplified,
    Telling asItHappened,
    Telling repaired) {
  /**
   * The events of an incident, in one kind of cluster.
   *
   * @param cluster what is special about this cluster, in a few words
   * @param events lets the incident happen and counts the harm
   */
  public record Telling(String cluster, Function<Cluster, Harm> events) {
    /** Replays the incident in virtual time; the same seed gives the same run. */
    public Run run(long seed) {
      try (Cluster world = Cluster.simulated(seed)) {
        Harm harm = events.apply(world);
        return new Run(harm, world.trace());
      }
    }
  }

  /**
   * What an incident cost: {@code count} of {@code total}, for example of the acknowledged writes.
   *
   * @param what what is counted, as it follows the two numbers in a sentence
   */
  public record Harm(long count, long total, String what) {
    /** True if there was none, although something could have been harmed. */
    public boolean isNone() {
      return count == 0 && total > 0;
    }

    @Override
    public String toString() {
      return count + " of " + total + " " + what;
    }
  }

  /** One run of a {@link Telling}: the harm, and everything that happened. */
  public record Run(Harm harm, Trace trace) {}

  /**
   * The incident with this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static Incident named(String name) {
    List<String> names = all().stream().map(Incident::name).toList();
    if (!names.contains(name)) {
      throw new IllegalArgumentException(
          "there is no incident '" + name + "': choose one of " + String.join(", ", names));
    }
    return all().get(names.indexOf(name));
  }

  /** All incidents, the oldest first. */
  public static List<Incident> all() {
    return List.of(
        GitHub2012.INCIDENT,
        Redis2013.INCIDENT,
        Lock2016.INCIDENT,
        GitLab2017.INCIDENT,
        Kafka2017.INCIDENT,
        GitHub2018.INCIDENT,
        Cloudflare2020.INCIDENT);
  }
}
