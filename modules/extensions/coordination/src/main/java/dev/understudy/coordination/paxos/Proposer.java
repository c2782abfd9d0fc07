package dev.understudy.coordination.paxos;

import dev.understudy.cluster.Require;
import dev.understudy.coordination.paxos.Acceptor.Accepted;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Proposes a value to acceptors. No other proposer uses the same ballot numbers. */
public final class Proposer {
  private final int acceptors;
  private String value;
  private int prepared; // the last ballot that a majority has promised; 0 if there is none

  /**
   * Creates a proposer.
   *
   * @param acceptors the number of acceptors, including those that do not answer
   * @param value the value that it prefers
   */
  public Proposer(int acceptors, String value) {
    this.acceptors = Require.atLeast("acceptors", acceptors, 1);
    this.value = Require.given("value", value);
  }

  /**
   * Phase 1, with the acceptors that answer. A majority may have accepted a value already; so it
   * adopts the accepted value with the highest ballot.
   *
   * @return true if a majority has promised, so that phase 2 may begin
   */
  public boolean prepare(int ballot, List<Acceptor> answering) {
    Require.atLeast("ballot", ballot, 1);
    List<Accepted> promises = eachOnce(answering)
        .map(acceptor -> acceptor.prepare(ballot))
        .filter(Objects::nonNull)
        .toList();
    if (!isMajority(promises.size())) {
      return false;
    }
    prepared = ballot;
    promises.stream()
        .filter(accepted -> accepted.value() != null)
        .max(Comparator.comparing(Accepted::ballot))
        .ifPresent(accepted -> value = accepted.value());
    return true;
  }

  /**
   * Phase 2, with the acceptors that answer. Without a majority of promises for this ballot it
   * proposes nothing, because it may have missed a value that is already chosen.
   *
   * @return the value if it is chosen, or null
   */
  public String accept(int ballot, List<Acceptor> answering) {
    if (prepared == 0 || ballot != prepared) {
      return null;
    }
    long accepted =
        eachOnce(answering).filter(acceptor -> acceptor.accept(ballot, value)).count();
    return isMajority(accepted) ? value : null;
  }

  /** An acceptor that answers twice counts once. */
  private Stream<Acceptor> eachOnce(List<Acceptor> answering) {
    List<Acceptor> distinct = answering.stream().distinct().toList();
    Require.between("the number of answering acceptors", distinct.size(), 0, acceptors);
    return distinct.stream();
  }

  private boolean isMajority(long answers) {
    return answers > acceptors / 2;
  }
}
