package dev.understudy.chaos.keyvalue;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.chaos.internal.Undecided;
import dev.understudy.chaos.keyvalue.KeyValueAct.Ask;
import dev.understudy.chaos.keyvalue.KeyValueAct.Help;
import dev.understudy.checker.History;
import dev.understudy.checker.KeyValueModel;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.NoLostWrite;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.ClientCalled;
import dev.understudy.cluster.trace.TraceEvent.ClientReturned;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.cluster.trace.TraceEvent.RoleChanged;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** One run of a {@link KeyValueSubject}. */
final class KeyValuePlay implements Subject.Play {
  private static final String ANSWERS = "KV2 a leader answers soon after all faults";
  private static final String ALL_ANSWERED = "KV2 every client gets an answer after all faults";
  private static final String EQUAL = "KV3 in the end all members have the same data";
  private static final String KEPT = "KV4 no acknowledged write is lost";
  private static final String LINEARIZABLE = "KV5 the history of the clients is linearizable";

  private static final int MOST_WAITING = 3; // commands of one client
  private static final long MOST_STEPS = 5_000_000; // of the search for an order, for each key
  private static final Duration UNTIL_EQUAL = Duration.ofSeconds(10);

  /** Long enough for a client to give up each of its waiting commands in turn. */
  private static final Duration UNTIL_ANSWERED = Client.DEADLINE.multipliedBy(MOST_WAITING + 1);

  /** How long a message that was delayed during the faults may hold up the later ones. */
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(12);

  private final Cluster cluster;
  private final KeyValueProtocol protocol;
  private final Sometimes sometimes;
  private final KeyValueProtocol.Members members;
  private final List<TraceEvent> calls = new ArrayList<>(); // of clients, and their returns
  private final SortedMap<Long, String> leaders = new TreeMap<>(); // by epoch
  private boolean hadDelay;

  KeyValuePlay(
      Cluster cluster, List<String> nodes, KeyValueProtocol protocol, Sometimes sometimes) {
    this.cluster = cluster;
    this.protocol = protocol;
    this.sometimes = sometimes;
    cluster.listen(this::hear);
    members = protocol.start(cluster, nodes, sometimes);
    KeyValueAct.CLIENTS.forEach(cluster::client);
  }

  private void hear(TraceEvent event) {
    if (event instanceof ClientCalled || event instanceof ClientReturned) {
      calls.add(event);
    } else if (event instanceof RoleChanged change && change.role().equals("leader")) {
      sometimes.saw(KeyValueSubject.CHANGED, leaders.isEmpty() ? 0 : 1);
      String other = leaders.putIfAbsent(change.epoch(), change.node());
      unless(
          other == null || other.equals(change.node()),
          protocol.oneLeader(),
          () -> other + " and " + change.node() + " lead epoch " + change.epoch());
    } else if (event instanceof FaultBegan fault) {
      hadDelay |= fault.kind() == FaultKind.DELAY;
    }
  }

  @Override
  public void act(Record act) {
    switch ((KeyValueAct) act) {
      case Ask ask -> {
        if (waiting(ask.client()) < MOST_WAITING) {
          cluster.client(ask.client()).execute(ask.command());
        }
      }
      case Help help -> members.help(help.helper(), help.delay());
    }
  }

  private int waiting(String client) {
    return cluster.state(client, Client.State.class).waiting();
  }

  @Override
  public void check() {
    members.check();
  }

  @Override
  public void judge(List<String> core) {
    if (hadDelay) {
      cluster.runFor(LONGEST_DELAY);
    }
    members.recover(core);
    Client auditor = cluster.client("auditor");
    new Within(cluster, protocol.recovery()).await(auditor.get(KeyValueAct.KEYS.get(0)), ANSWERS);
    new Within(cluster, UNTIL_ANSWERED)
        .until(
            () -> KeyValueAct.CLIENTS.stream().allMatch(client -> waiting(client) == 0),
            ALL_ANSWERED);
    SortedMap<String, String> found = new TreeMap<>();
    for (String key : KeyValueAct.KEYS) {
      Outcome<String> read = cluster.await(auditor.get(key));
      unless(read.isOk(), ANSWERS, read::toString);
      found.put(key, ((Outcome.Ok<String>) read).value());
    }
    new Within(cluster, UNTIL_EQUAL)
        .until(() -> core.stream().map(members::content).distinct().count() == 1, EQUAL);
    members.check();
    judgeHistory(found);
  }

  private void judgeHistory(SortedMap<String, String> found) {
    History<Command, String> history = History.of(new Trace(0, calls, 0));
    history.operations().stream()
        .filter(one -> one.outcome().isOk() && !one.command().isReadOnly())
        .forEach(one -> sometimes.saw(KeyValueSubject.ACKNOWLEDGED));
    List<String> lost = NoLostWrite.violations(history, found);
    if (protocol.keepsAcknowledgedWrites()) {
      unless(lost.isEmpty(), KEPT, () -> lost.get(0));
      Verdict verdict = Linearizability.check(history, new KeyValueModel(), MOST_STEPS);
      Undecided.requireLinearizable(verdict, LINEARIZABLE);
    } else {
      sometimes.saw(KeyValueSubject.LOST, lost.size());
    }
  }
}
