package dev.understudy.testkit;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.NodeView;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.PromiseText;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.raft.MachineRefusedException;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import dev.understudy.replication.Entry;
import dev.understudy.replication.lesson.LogReplica;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * One run of a {@link DesignSubject}. Answers are judged at the end, by the log that has survived,
 * because a wrong answer after a lost command is the fault of the design, and not of the machine.
 */
final class DesignRun<C, R, S> implements Subject.Play {
  private static final String KEPT = "SM14 no acknowledged command is forgotten";
  private static final String CURRENT = "SM15 every answer fits the commands before it";

  private record Call<R>(String json, Future<R> answer) {}

  private record Cut(String leader, long fault) {}

  private final DesignSubject<C, R, S> subject;
  private final Cluster cluster;
  private final Answers<C, R> answers;
  private final Failovers failovers;
  private final Codecs<C, R, S> codecs;
  private final RaftClient<C, R> client;
  private final List<Call<R>> calls = new ArrayList<>(); // the client numbers them from 1
  private final SortedMap<Integer, Duration> answeredAt = new TreeMap<>(); // by index in calls
  private final List<String> leaders = new ArrayList<>();
  private boolean isCutDue;
  private Cut cut; // null unless a leader is cut off

  DesignRun(DesignSubject<C, R, S> subject, Cluster cluster, Sometimes sometimes) {
    this.subject = subject;
    this.cluster = cluster;
    answers = new Answers<>(subject.onRaft().promises, sometimes);
    failovers = new Failovers(cluster, sometimes);
    codecs = Codecs.of(subject.onRaft().type);
    client = RaftClient.of(subject.onRaft().type, cluster.client(MachineSubject.CLIENT));
    cluster.listen(event -> {
      if (event instanceof TraceEvent.RoleChanged now && NodeView.isLeading(now.role())) {
        leaders.add(now.node() + " from " + seconds(cluster.now()));
      }
    });
  }

  @Override
  public void act(Record act) {
    if (act instanceof DesignSubject.Submit submit) {
      int index = calls.size();
      Future<R> answer = client.submit(codecs.commands().decode(submit.json()));
      answer.onComplete(ended -> answeredAt.put(index, cluster.now()));
      answer.onSuccess(_ -> failovers.onResult());
      calls.add(new Call<>(submit.json(), answer));
    } else {
      isCutDue = cut == null && cluster.members().size() > 1; // shrinking may leave one
    }
  }

  /** Begins the cut when there is a leader, and ends it when there is another. */
  @Override
  public void check() {
    if (cut != null && hasSuccessor()) {
      endCut();
    } else if (isCutDue && !cluster.leaders().isEmpty()) {
      String leader = cluster.leaders().get(0);
      List<String> others =
          cluster.members().stream().filter(it -> !it.equals(leader)).toList();
      cut = new Cut(leader, cluster.begin(new Fault.Partition(List.of(List.of(leader), others))));
      isCutDue = false;
    }
  }

  private boolean hasSuccessor() {
    return cluster.leaders().stream().anyMatch(it -> !it.equals(cut.leader()));
  }

  private void endCut() {
    cluster.end(cut.fault());
    cut = null;
  }

  @Override
  public void judge(List<String> core) {
    Duration maxWait = subject.pace().maxWait();
    if (isCutDue) { // the first election may take longer than the schedule
      cluster.waitFor(() -> !cluster.leaders().isEmpty(), maxWait);
      check();
    }
    if (cut != null) {
      cluster.waitFor(this::hasSuccessor, maxWait);
      endCut();
    }
    Within within = new Within(cluster, maxWait);
    within.until(() -> answeredAt.size() == calls.size(), MachineSubject.WORKS);
    within.until(() -> haveAppliedOneLog(core), MachineSubject.WORKS);
    Reference<C, R, S> reference = new Reference<>(subject.machines(), subject.invariants());
    Optional<InvariantBroken> ofDesign =
        replay(reference, appliedIn(stateOf(core.get(0)).log()));
    String cause =
        ofDesign.map(it -> ". " + PromiseText.foundIn(it.getMessage())).orElse("");
    calls.forEach(call -> answers.add(codecs.commands().decode(call.json()), call.answer(), cause));
    if (ofDesign.isPresent()) {
      throw ofDesign.get();
    }
    for (String member : core) {
      SortedMap<String, String> data = stateOf(member).data();
      reference.checkState(member, codecs.states().decode(data.get(data.firstKey())));
    }
  }

  /** True for a broken promise that says nothing about the machine, only about the design. */
  static boolean blamesDesign(Violation violation) {
    return Stream.of(KEPT, CURRENT)
        .map(PromiseText::nameOf)
        .anyMatch(violation.invariant()::equals);
  }

  private boolean haveAppliedOneLog(List<String> members) {
    if (!members.stream().allMatch(cluster::isRunning)) {
      return false;
    }
    List<LogReplica.State> states = members.stream().map(this::stateOf).toList();
    return states.stream()
        .allMatch(state -> state.commitIndex() > 0
            && state.commitIndex() == state.log().size()
            && state.log().equals(states.get(0).log()));
  }

  private LogReplica.State stateOf(String member) {
    return cluster.read(member, LogReplica.class, LogReplica::state);
  }

  /** The numbers of the calls. One that comes after a later one is not applied. */
  private static SortedSet<Long> appliedIn(List<Entry> log) {
    SortedSet<Long> applied = new TreeSet<>();
    for (Entry entry : log) {
      if (entry.request() != null
          && (applied.isEmpty() || entry.request().sequence() > applied.last())) {
        applied.add(entry.request().sequence());
      }
    }
    return applied;
  }

  /**
   * Gives one machine each command that was applied or answered, and compares the answers. Throws for
   * a mistake of the machine, and returns the first of the design.
   */
  private Optional<InvariantBroken> replay(Reference<C, R, S> reference, SortedSet<Long> applied) {
    StateMachine<C, R, S> machine = subject.machines().get();
    for (int index = 0; index < calls.size(); index++) {
      C command = codecs.commands().decode(calls.get(index).json());
      Future<R> answer = calls.get(index).answer();
      boolean isKept = applied.contains(index + 1L);
      boolean isAnswered = answer.succeeded() || answer.cause() instanceof MachineRefusedException;
      if (!isKept && !isAnswered) {
        continue;
      }
      S before = Codecs.copy(codecs.states(), machine.snapshot());
      Future<R> expected = Reference.apply(machine, Codecs.copy(codecs.commands(), command));
      reference.checkAnswer(command, expected); // the machine's own mistakes come first
      String at = " at " + seconds(answeredAt.get(index));
      // Nobody misses a command that has changed nothing.
      if (!isKept
          && answer.succeeded()
          && !Codecs.isSame(codecs.states(), before, machine.snapshot())) {
        return blame(KEPT, command + " was acknowledged" + at + ", and then forgotten");
      } else if (isAnswered && !Reference.isSame(codecs.results(), expected, answer)) {
        return blame(
            CURRENT,
            command + " got " + Reference.words(answer) + at + " instead of "
                + Reference.words(expected) + ", from a member with another log");
      }
    }
    return Optional.empty();
  }

  private Optional<InvariantBroken> blame(String promise, String found) {
    return Optional.of(new InvariantBroken(
        promise,
        found + ". The design is to blame, not the machine: it lets a leader answer without the"
            + " members that its successor will ask. The leaders were "
            + String.join(", ", leaders)));
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f s", time.toNanos() / 1e9);
  }
}
