package dev.understudy.zoo.raft.chaos;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Within;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault.OneWay;
import dev.understudy.raft.RaftMessage.Entry;
import dev.understudy.raft.RaftNode.Role;
import dev.understudy.raft.RaftNode.State;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The safety properties of Figure 3 of the paper, by their names. The first, Election Safety, is
 * judged by the trace, which has every leader, even one that led between two looks.
 */
final class FigureThree implements KeyValueProtocol.Members {
  private static final String APPEND_ONLY =
      "RF2 Leader Append-Only: a leader never overwrites or deletes entries in its log";
  private static final String MATCHING =
      "RF3 Log Matching: logs with an entry of the same index and term are identical up to it";
  private static final String COMPLETENESS =
      "RF4 Leader Completeness: a committed entry is in the logs of all later leaders";
  private static final String STATE_MACHINE =
      "RF5 State Machine Safety: no two nodes apply different entries at one index";
  private static final String ELECTS =
      "RF13 a leader is elected soon when a majority is connected, whatever links are broken";
  private static final String STAYS = "RF14 a node that hears nobody deposes no leader";

  /** Elections that fail before one succeeds are rare, so many in a row do not happen. */
  private static final Duration SOON = RaftProtocol.ELECTION_TIMEOUT.multipliedBy(10);

  /** An entry and the term of the one before it: equal on two nodes, so are the logs up to it. */
  private record Link(long previousTerm, Entry entry) {}

  /** An entry that was seen committed by a node in this term. */
  private record Committed(long term, Entry entry) {}

  private final Cluster cluster;
  private final List<String> nodes;
  private final Sometimes sometimes;
  private final SortedMap<String, State> last = new TreeMap<>(); // by node
  private final SortedMap<Long, SortedMap<Long, Link>> links = new TreeMap<>(); // by index, term
  private final SortedMap<Long, Committed> committed = new TreeMap<>(); // by index

  FigureThree(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    this.cluster = cluster;
    this.nodes = nodes;
    this.sometimes = sometimes;
  }

  @Override
  public void check() {
    for (String node : nodes) {
      if (cluster.isRunning(node)) {
        State state = state(node);
        State before = last.put(node, state);
        if (before != null) {
          checkChange(node, before, state);
        }
        checkLog(node, state);
        if (state.role() == Role.LEADER) {
          checkLeader(node, state);
        }
      }
    }
  }

  private void checkChange(String node, State before, State now) {
    boolean isShorter = now.log().size() < before.log().size();
    sometimes.saw(RaftProtocol.TRUNCATED, isShorter ? 1 : 0);
    if (before.role() == Role.LEADER
        && now.role() == Role.LEADER
        && before.currentTerm() == now.currentTerm()) {
      unless(
          !isShorter && now.log().subList(0, before.log().size()).equals(before.log()),
          APPEND_ONLY,
          () -> node + " leads term " + now.currentTerm() + " and changed one of "
              + before.log().size() + " entries");
    }
  }

  private void checkLog(String node, State state) {
    long previousTerm = 0;
    long index = 0;
    for (Entry entry : state.log()) {
      Link link = new Link(previousTerm, entry);
      previousTerm = entry.term();
      long at = ++index;
      Link same = links.computeIfAbsent(at, i -> new TreeMap<>()).putIfAbsent(entry.term(), link);
      unless(
          same == null || same.equals(link),
          MATCHING,
          () -> node + " has " + link + " at " + at + ", and another node had " + same);
      if (at <= state.commitIndex()) {
        Committed known = committed.putIfAbsent(at, new Committed(state.currentTerm(), entry));
        unless(
            known == null || known.entry().equals(entry),
            STATE_MACHINE,
            () -> node + " applied " + entry + " at " + at + ", and another node " + known);
      }
    }
  }

  private void checkLeader(String node, State leader) {
    List<Entry> log = leader.log();
    int commitIndex = (int) leader.commitIndex();
    boolean hasOld = commitIndex < log.size() && log.get(commitIndex).term() < leader.currentTerm();
    sometimes.saw(RaftProtocol.OLD_TERM, hasOld ? 1 : 0);
    committed.forEach((index, known) -> unless(
        known.term() > leader.currentTerm()
            || (index <= log.size() && log.get(index.intValue() - 1).equals(known.entry())),
        COMPLETENESS,
        () -> node + " leads term " + leader.currentTerm() + " without entry " + index + ", "
            + known));
  }

  @Override
  public Object content(String node) {
    return state(node).log();
  }

  /** Also breaks one link in one direction, as a switch at Cloudflare did in November 2020. */
  @Override
  public void recover(List<String> core) {
    awaitLeader(core);
    String deaf = state(core.get(0)).leader();
    List<String> others = core.stream().filter(node -> !node.equals(deaf)).toList();
    if (2 * others.size() > nodes.size()) {
      long fault = cluster.begin(new OneWay(others, List.of(deaf)));
      awaitLeader(others);
      long term = state(others.get(0)).currentTerm();
      cluster.runFor(SOON);
      for (String node : others) {
        long now = state(node).currentTerm();
        unless(now == term, STAYS, () -> node + " went from term " + term + " to " + now);
      }
      cluster.end(fault);
    }
  }

  private void awaitLeader(List<String> connected) {
    new Within(cluster, SOON)
        .until(
            () ->
                connected.stream().map(node -> state(node).leader()).distinct().count() == 1
                    && connected.contains(state(connected.get(0)).leader()),
            ELECTS);
  }

  private State state(String node) {
    return cluster.state(node, State.class);
  }
}
