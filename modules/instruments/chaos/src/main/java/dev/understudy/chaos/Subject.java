package dev.understudy.chaos;

import dev.understudy.cluster.Cluster;
import dev.understudy.sim.RandomStream;
import java.util.List;

/** What a chaos run tests, with its promises. */
public interface Subject {
  /** Its name in files and on the command line, in lower case with hyphens. */
  String name();

  /**
   * The numbers of nodes to try. One is drawn for each run; a number that is listed several times
   * is drawn more often.
   */
  List<Integer> sizes();

  /** Names for the nodes; a run uses the first ones. */
  default List<String> names() {
    return List.of("athens", "byzantium", "cyrene", "delphi", "ephesus", "faiyum", "gortyn");
  }

  /**
   * The names of the participants that are not members and that a partition may also cut off. They
   * join when the subject starts.
   */
  default List<String> bystanders() {
    return List.of();
  }

  /**
   * The records that its nodes and other participants send, or their sealed interfaces. This allows
   * faults that affect only one type of message; without it they affect all.
   */
  default List<Class<?>> messages() {
    return List.of();
  }

  /** The faults that its promises cover. */
  Budget budget();

  /**
   * The type of its actions: a sealed interface of records, or a single record. They may be {@link
   * Described}.
   */
  Class<?> acts();

  /** Draws an action. It must not name a node, because shrinking may remove nodes. */
  Record drawAct(RandomStream random);

  /** An action in words, for the report: "alice appends 3 times". */
  default String words(Record act) {
    return act instanceof Described described ? described.words() : act.toString();
  }

  /** Simpler actions that may still cause the failure, the simplest first. */
  default List<Record> simpler(Record act) {
    return act instanceof Described described ? described.simpler() : List.of();
  }

  /**
   * The expected events: each must occur in at least one of many runs, or those runs prove nothing.
   * {@link Sometimes#saw} reports that one occurred.
   */
  List<String> hopes();

  /** Starts the subject with these members in an empty cluster. */
  Play start(Cluster cluster, List<String> nodes, Sometimes sometimes);

  /**
   * A run of the subject. It reports a broken promise as {@link
   * dev.understudy.cluster.InvariantBroken}.
   */
  interface Play {
    /** Performs an action without waiting for it. */
    void act(Record act);

    /** Checks what must hold at every moment. Called often. */
    default void check() {}

    /**
     * Called when all faults have ended except the permanent ones of a minority. Waits, with a time
     * limit, for what must happen now, and checks the promises.
     *
     * @param core the working members, a majority
     */
    void judge(List<String> core);
  }
}
