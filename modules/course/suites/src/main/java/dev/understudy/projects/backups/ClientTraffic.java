package dev.understudy.projects.backups;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.projects.backups.BackupMessage.Change;
import dev.understudy.projects.backups.History.Version;
import dev.understudy.projects.backups.Workload.Load;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The client's writes in one run: the ordinary flow between scenes, and those that a scene needs. */
final class ClientTraffic {
  static final int BURST = 6; // the most changes in a burst

  private final Cluster cluster;
  private final Run run;
  private final Consumer<String> say;
  private final boolean isTraced;
  private RandomStream random;
  private boolean isNearEnd;

  ClientTraffic(Cluster cluster, Run run, Consumer<String> say) {
    this.cluster = cluster;
    this.run = run;
    this.say = say;
    isTraced = !cluster.trace().events().isEmpty();
  }

  /** Sets the source of all further choices. */
  void drawFrom(RandomStream next) {
    random = next;
  }

  /** Near the end of a run, the trace also keeps the ordinary flow. */
  void setNearEnd(boolean isNear) {
    isNearEnd = isNear;
  }

  /** Three writes within a few seconds. */
  void burst() {
    makeRoom(BURST);
    int gapMillis = random.nextBoolean() ? 300 : 4000;
    for (int i = 0; i < 3; i++) {
      run.idle(Duration.ofMillis(random.nextInt(gapMillis)));
      write(1 + random.nextInt(2));
    }
  }

  void flow(Duration duration) {
    flow(duration, () -> false, 0);
  }

  /** Writes as much as the contract allows, and now and then much at once. */
  void flow(Duration duration, BooleanSupplier isOver, int spareChanges) {
    Duration end = run.now().plus(duration);
    Load load = run.workload.load;
    int maxGapMillis = (load == Load.FULL ? 14 : 34) * 60_000; // for each change
    Version before = run.history.latest();
    while (run.now().compareTo(end) < 0 && !isOver.getAsBoolean()) {
      // The events of a month would fill the memory.
      boolean isNearBudget = run.vault.bytes() > run.vault.maxBytes * 0.97;
      trace(isNearBudget || isNearEnd);
      int changes = switch (load) {
        case FULL -> 1;
        case BULK -> random.nextBoolean() ? 5 : Contract.MAX_CHANGES_PER_WRITE;
        default ->
          random.nextInt(60) == 0 ? Contract.MAX_CHANGES_PER_WRITE : 1 + random.nextInt(4) / 3;
      };
      boolean isSoon = load == Load.BULK || random.nextInt(4) == 0;
      Duration wish = run.now().plusMillis(random.nextInt(isSoon ? 2000 : changes * maxGapMillis));
      Duration next = Collections.max(List.of(wish, run.workload.roomFor(changes + spareChanges)));
      run.idleUntil(Collections.min(List.of(next, end)), isOver);
      if (next.compareTo(end) < 0 && !isOver.getAsBoolean()) {
        if (run.history.latest().equals(before)) {
          say.accept("the client begins to write now and then");
        }
        run.write(run.workload.draw(random, changes, run.now()));
      }
    }
    trace(true);
  }

  private void trace(boolean keeps) {
    if (isTraced) {
      cluster.keep(keeps ? Keep.EVENTS : Keep.NOTHING);
    }
  }

  void makeRoom(int changes) {
    run.idleUntil(run.workload.roomFor(changes), () -> false);
  }

  void delete(int skipped, int count) {
    List<Change> changes = run.history.latest().state().keySet().stream()
        .skip(skipped)
        .limit(count)
        .map(key -> new Change(key, null))
        .toList();
    say.accept("the client deletes " + changes.size() + " keys");
    run.write(changes);
  }

  void write(int changes) {
    say.accept("the client changes " + (changes == 1 ? "1 key" : changes + " keys"));
    run.write(run.workload.draw(random, changes, run.now()));
  }
}
