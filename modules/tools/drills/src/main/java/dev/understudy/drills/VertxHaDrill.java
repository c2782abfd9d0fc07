package dev.understudy.drills;

import dev.understudy.drills.RemoteCounter.Answer;
import dev.understudy.service.ProcessProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares Vert.x's own high availability with Raft. Both run in the same three processes, and the
 * process with the counter and the leader is killed or paused.
 */
final class VertxHaDrill {
  private static final int COUNTED = 20; // before each failure
  private static final Duration TO_MEET_AGAIN = Duration.ofSeconds(40);
  private static final Duration TO_NOTICE = Duration.ofSeconds(12);
  private static final long LOOK_AGAIN_NANOS = 100_000_000;

  private final Consumer<String> lines;
  private final Workspace workspace;
  private final ProcessDrill.Plan plan;

  VertxHaDrill(Consumer<String> lines, Workspace workspace, ProcessDrill.Plan plan) {
    this.lines = lines;
    this.workspace = workspace;
    this.plan = plan;
  }

  boolean run() {
    boolean withoutQuorum = drill("no quorum", 1);
    return drill("quorum of 2", 2) && withoutQuorum;
  }

  /** Runs the drill, and returns whether Raft lost nothing. */
  private boolean drill(String name, int quorum) {
    try (DrilledCluster ours = new DrilledCluster(
            workspace.resolve("quorum-" + quorum),
            ProcessProtocol.RAFT.word(),
            plan.timeout(),
            workspace,
            DrilledManager.FIXED,
            quorum);
        RemoteCounter counter = new RemoteCounter(ours.meeting())) {
      lines.accept("Vert.x HA with " + name + ", and Raft in the same processes");
      Failures killed = new Failures("killed", ours, counter);
      for (int i = 0; i < plan.kills(); i++) {
        ours.restart(killed.fail(ours::killing));
      }
      killed.tell();
      Failures paused = new Failures("paused", ours, counter);
      int doubled = 0;
      for (int i = 0; i < plan.pauses(); i++) {
        ours.resume(paused.fail(ours::pausing));
        doubled += processesThatCount(counter) > 1 ? 1 : 0;
      }
      paused.tell();
      lines.accept("  after the pause two counters answered in turn: " + doubled + " of "
          + plan.pauses() + " times");
      loseTwo(ours, counter);
      ours.judgeAllKeys();
      List<String> violations = ours.findings().violations();
      ours.findings().repeats().forEach(repeat -> lines.accept("REPEATED " + repeat));
      violations.forEach(violation -> lines.accept("BROKEN " + violation));
      lines.accept("  Raft: " + violations.size() + " of " + ours.findings().acknowledged()
          + " acknowledged writes lost");
      return violations.isEmpty();
    }
  }

  /** The cost of failures of one kind. */
  private final class Failures {
    private final String kind;
    private final DrilledCluster ours;
    private final RemoteCounter counter;
    private final Outages ofCounter;
    private final Outages ofRaft;
    private final SortedSet<Long> countsAfter = new TreeSet<>();

    Failures(String kind, DrilledCluster ours, RemoteCounter counter) {
      this.kind = kind;
      this.ours = ours;
      this.counter = counter;
      ofCounter = new Outages("", "  " + kind + ": the counter was gone", new ArrayList<>());
      ofRaft = new Outages("", "  " + kind + ": Raft's clients waited", new ArrayList<>());
    }

    /**
     * Moves the counter to the process of Raft's leader, causes that process to fail, and returns
     * its name.
     */
    String fail(Function<String, Runnable> failure) {
      List<CompletableFuture<Optional<Answer>>> next = new ArrayList<>();
      long[] failedAt = new long[1];
      Outage outage = new Outage(ours);
      Duration raft = outage.after(leader -> {
        counter.moveTo(ours.processesFrom(leader));
        for (int i = 0; i < COUNTED; i++) {
          counter.count();
        }
        Runnable failing = failure.apply(leader);
        return () -> {
          failedAt[0] = System.nanoTime();
          failing.run();
          next.add(CompletableFuture.supplyAsync(
              () -> {
                Optional<Answer> answer = awaitCounter();
                if (answer.isPresent()) {
                  ofCounter.millis().add((System.nanoTime() - failedAt[0]) / 1_000_000);
                }
                return answer;
              },
              Thread.ofPlatform().daemon()::start));
        };
      });
      ofRaft.millis().add(raft.toMillis());
      next.get(0).join().map(Answer::count).ifPresent(countsAfter::add);
      return outage.victim();
    }

    /**
     * Waits until the counter answers again; empty if it is not deployed within two minutes, which
     * happens.
     */
    private Optional<Answer> awaitCounter() {
      try {
        return Optional.of(
            Outage.awaitSome("the counter was not back in two minutes", counter::count));
      } catch (IllegalStateException never) {
        lines.accept("  " + kind + ": " + never.getMessage());
        return Optional.empty();
      }
    }

    void tell() {
      Stream.of(ofCounter, ofRaft)
          .filter(outages -> !outages.millis().isEmpty())
          .forEach(outages -> lines.accept(outages.text()));
      if (!countsAfter.isEmpty()) {
        lines.accept("  " + kind + ": the counter had counted to " + COUNTED
            + ", and then began at " + countsAfter);
      }
    }
  }

  /** The number of processes that answer at the counter's address after the pause. */
  private static int processesThatCount(RemoteCounter counter) {
    SortedSet<Long> processes = new TreeSet<>();
    long end = System.nanoTime() + TO_MEET_AGAIN.toNanos();
    while (processes.size() < 2 && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(LOOK_AGAIN_NANOS);
      counter.count().map(Answer::process).ifPresent(processes::add);
    }
    return processes.size();
  }

  /** Kills the two processes without the counter, reports what still works, and restarts them. */
  private void loseTwo(DrilledCluster ours, RemoteCounter counter) {
    List<String> names = ours.names();
    counter.moveTo(ours.processesFrom(names.get(0)));
    counter.count();
    List<String> lost = names.subList(1, names.size());
    lost.forEach(name -> ours.killing(name).run());
    LockSupport.parkNanos(TO_NOTICE.toNanos());
    Optional<Answer> answer = counter.count();
    boolean isWritten = ours.writer(0).write(1);
    lines.accept(" two of three killed: the counter "
        + (answer.isPresent() ? "goes on" : "is undeployed") + ", Raft "
        + (isWritten ? "acknowledges writes" : "acknowledges nothing"));
    lost.forEach(ours::restart);
    Answer back = Outage.awaitSome("the counter does not come back", counter::count);
    lines.accept("  they are back: the counter counts " + back.count());
  }
}
