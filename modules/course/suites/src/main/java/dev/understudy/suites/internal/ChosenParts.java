package dev.understudy.suites.internal;

import dev.understudy.blueprint.suite.OwnCluster.Parts;
import dev.understudy.election.TermBullyNode;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.raft.RaftNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Finds the learner's parts that the judge has compiled next to a suite. Each comes with a class of
 * the exercise's folder {@code parts}, which puts it in the place of ours.
 */
public record ChosenParts(ClassLoader classes) {
  private static final Duration TIMEOUT = Duration.ofMillis(300);
  private static final String RAFT = "RaftElection";
  private static final String BULLY = "BullyElection";
  private static final String FENCES = "EpochsAndLeases";

  /** The learner's parts, and ours for the others. */
  public Parts parts() {
    Parts parts = new Parts(() -> new RaftNode(TIMEOUT), FencedStorage::new, LeaseServer::new);
    for (String name : List.of(BULLY, RAFT, FENCES)) {
      parts = find(name).orElse(UnaryOperator.identity()).apply(parts);
    }
    return parts;
  }

  /** The same with an election that also chooses a member without a majority. */
  public Parts withBully() {
    Parts parts = parts();
    return find(BULLY).isPresent()
        ? parts
        : new Parts(() -> new TermBullyNode(TIMEOUT), parts.storage(), parts.leaseServer());
  }

  /** Such as "your election (E11), and our storage and lease server". */
  public String owners() {
    String election = find(RAFT)
        .map(found -> "your election (E11)")
        .or(() -> find(BULLY).map(found -> "your election (E10)"))
        .orElse("our election (RaftNode)");
    return election + ", and "
        + (find(FENCES).isPresent()
            ? "your storage and lease server (E16)"
            : "our storage and lease server");
  }

  @SuppressWarnings("unchecked") // every class in the folder parts is such an operator
  private Optional<UnaryOperator<Parts>> find(String name) {
    try {
      Class<?> part = Class.forName(name + "Part", true, classes);
      return Optional.of((UnaryOperator<Parts>) part.getConstructor().newInstance());
    } catch (ClassNotFoundException ours) {
      return Optional.empty();
    } catch (ReflectiveOperationException broken) {
      throw new IllegalStateException("cannot create " + name + "Part", broken);
    }
  }
}
