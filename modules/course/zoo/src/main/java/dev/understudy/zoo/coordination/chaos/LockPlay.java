package dev.understudy.zoo.coordination.chaos;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject.Play;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.coordination.Coordination.Change;
import dev.understudy.coordination.CoordinationNode;
import dev.understudy.coordination.scenario.Writer;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.zoo.coordination.chaos.LockAct.Delay;
import dev.understudy.zoo.coordination.chaos.LockAct.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** One run of {@link LockSubject}. */
final class LockPlay implements Play {
  private static final String ONE_HOLDER = "CO1 at most one session holds a lock";
  private static final String ONE_WRITER = "CO2 a fencing token belongs to one holder of the lock";
  private static final String NO_OLD_WRITE =
      "CO2 no write of an earlier holder replaces one of a later holder";
  private static final String SAME_CHANGES = "CO3 all who watch see the same changes, in one order";
  private static final String KEPT = "CO4 a lock that was granted is not lost";
  private static final String PASSED_ON = "CO5 a lock is passed on soon after all is healed";

  /** A message that was delayed during the faults may hold up those behind it for so long. */
  private static final Duration SOON = Duration.ofSeconds(25);

  private final Cluster cluster;
  private final Sometimes sometimes;
  private long late; // the number of the fault that delays messages

  LockPlay(LockSubject subject, Cluster cluster, List<String> nodes, Sometimes sometimes) {
    this.cluster = cluster;
    this.sometimes = sometimes;
    cluster.start(subject.nodes(), nodes.toArray(String[]::new));
    cluster.attach(subject.storages(), "storage");
    for (String writer : LockSubject.WRITERS) {
      int number = LockSubject.WRITERS.indexOf(writer);
      cluster.join(
          writer, new Writer(number, LockSubject.WRITERS.size(), LockSubject.TIME_TO_LIVE));
    }
    cluster.begin(new Fault.Drift("alice", 0.96)); // the worst that a session allows for
  }

  @Override
  public void act(Record act) {
    switch ((LockAct) act) {
      case Sleep sleep -> cluster.pause(sleep.writer(), sleep.length());
      case Delay delay -> {
        cluster.end(late);
        Traffic sent = new Traffic(delay.writer(), "", "");
        late = cluster.begin(new Fault.Delay(sent, delay.length(), delay.length(), 0));
      }
    }
  }

  @Override
  public void check() {
    List<String> holders =
        LockSubject.WRITERS.stream().filter(writer -> state(writer).holdsLock()).toList();
    unless(holders.size() < 2, ONE_HOLDER, () -> holders + " do");
    int overwritten = cluster.state("storage", FencedStorage.State.class).overwritten();
    unless(overwritten == 0, NO_OLD_WRITE, () -> overwritten + " were accepted");
  }

  @Override
  public void judge(List<String> core) {
    cluster.end(late);
    SortedMap<String, Integer> before = new TreeMap<>();
    LockSubject.WRITERS.forEach(
        writer -> before.put(writer, state(writer).tokens().size()));
    new Within(cluster, SOON)
        .until(
            () -> LockSubject.WRITERS.stream()
                .allMatch(writer -> state(writer).tokens().size() > before.get(writer)),
            PASSED_ON);
    check();
    SortedMap<Long, String> granted = granted();
    judgeWrites(granted);
    judgeChanges(granted);
  }

  /** The holders of the lock, by token. */
  private SortedMap<Long, String> granted() {
    SortedMap<Long, String> granted = new TreeMap<>();
    for (String writer : LockSubject.WRITERS) {
      for (long token : state(writer).tokens()) {
        String other = granted.put(token, writer);
        unless(other == null, ONE_WRITER, () -> other + " and " + writer + " have " + token);
      }
    }
    return granted;
  }

  private void judgeWrites(SortedMap<Long, String> granted) {
    for (Write write : cluster.state("storage", FencedStorage.State.class).accepted()) {
      String writer = LockSubject.WRITERS.get((int) (write.version() % LockSubject.WRITERS.size()));
      unless(
          writer.equals(granted.get(write.epoch())),
          ONE_WRITER,
          () -> writer + " wrote with " + write.epoch() + " of " + granted.get(write.epoch()));
    }
    LockSubject.WRITERS.forEach(
        writer -> sometimes.saw(LockSubject.REFUSED, state(writer).refused()));
    sometimes.saw(LockSubject.PASSED_ON, granted.values().stream().distinct().count() - 1);
  }

  /** All writers see the same changes in the same order; some are told later. */
  private void judgeChanges(SortedMap<Long, String> granted) {
    List<Change> most = List.of();
    for (String writer : LockSubject.WRITERS) {
      List<Change> seen = state(writer).seen();
      int both = Math.min(seen.size(), most.size());
      List<Change> others = most;
      unless(
          seen.subList(0, both).equals(others.subList(0, both)),
          SAME_CHANGES,
          () -> writer + " saw " + firstDifference(seen, others));
      most = seen.size() > most.size() ? seen : most;
    }
    List<Change> all = most;
    long last = all.isEmpty() ? 0 : all.get(all.size() - 1).revision();
    granted
        .headMap(last)
        .forEach((token, writer) -> unless(
            all.contains(new Change(token, Writer.LOCK, writer)),
            KEPT,
            () -> writer + " was granted " + token + ", which nobody saw"));
    sometimes.saw(
        LockSubject.EXPIRED,
        all.stream()
            .filter(change -> change.value() == null)
            .filter(change -> change.key().startsWith(CoordinationNode.SESSIONS))
            .count());
  }

  private static String firstDifference(List<Change> seen, List<Change> others) {
    int index = 0;
    while (seen.get(index).equals(others.get(index))) {
      index++;
    }
    return seen.get(index) + " where another one saw " + others.get(index);
  }

  private Writer.State state(String writer) {
    return cluster.state(writer, Writer.State.class);
  }
}
