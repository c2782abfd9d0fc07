package dev.understudy.raft;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.raft.Change.AddLearner;
import dev.understudy.raft.Change.Promote;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The members of a cluster. All of them get the log, and a majority of the voters decides.
 *
 * @param voters their names, sorted
 * @param learners the same for the members that are not counted
 */
public record Configuration(List<String> voters, List<String> learners) {
  static final ValueCodec<Configuration> CODEC = ValueCodec.of(Configuration.class);
  static final Configuration NONE = of(List.of());

  public Configuration {
    voters = List.copyOf(new TreeSet<>(voters));
    learners = List.copyOf(new TreeSet<>(learners));
  }

  static Configuration of(List<String> voters) {
    return new Configuration(voters, List.of());
  }

  /** Voters and learners. */
  public List<String> members() {
    return Stream.concat(voters.stream(), learners.stream()).toList();
  }

  /** Why this change is impossible; "" if it is possible. */
  String objection(Change change) {
    String node = change.node();
    if (change instanceof AddLearner) {
      return voters.contains(node)
          ? node + " is a voter already: replace it, or choose another name"
          : "";
    }
    if (!members().contains(node)) {
      return node + " is not a member: the members are " + String.join(", ", members());
    }
    return after(change).voters.isEmpty() ? node + " is the last voter: add another one first" : "";
  }

  /** At most one voter comes or goes, so every old majority meets every new one (thesis §4.1). */
  Configuration after(Change change) {
    String node = change.node();
    List<String> newVoters = new ArrayList<>(voters);
    List<String> newLearners = new ArrayList<>(learners);
    newLearners.remove(node);
    switch (change) {
      case AddLearner _ -> newLearners.add(node);
      case Promote _ -> newVoters.add(node);
      default -> newVoters.remove(node);
    }
    return new Configuration(newVoters, newLearners);
  }
}
