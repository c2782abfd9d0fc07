package dev.understudy.chaos.store;

import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.store.Round.Tactic;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.sim.Disturbance;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The run of level 7. In each lap a node misses more writes than a log can keep. It catches up under
 * a fault, and is then needed for a majority. A move is the fault of one lap.
 */
record Marathon(Supplier<? extends Node> store, List<String> names) implements Storyline<Harm> {
  private static final int MAX_DISK_BYTES = 32 << 20;
  private static final int MAX_MESSAGE_BYTES = 1 << 20;
  private static final int MAX_MESSAGES_PER_SECOND = 50_000;
  private static final int KEYS = 128;
  static final int VALUE_LENGTH = 16 << 10;
  private static final int WRITES_PER_LAP = 1000;
  private static final int FAILOVERS = 2;
  private static final int MAX_TRIES = 4; // to make the node serve that has caught up
  private static final int GUESTS_PER_LAP = 10;
  private static final int CROWD = 150;
  private static final Duration FIRST_PIECES = Duration.ofMillis(25);
  private static final Duration LONG_OUTAGE = Duration.ofMinutes(10);
  private static final Duration CATCH_UP = Duration.ofMillis(300);
  private static final int LARGE_WRITE_BYTES = 200 << 10;
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);
  private static final RecordCodec CODEC = new RecordCodec();

  @Override
  public List<Harm> draw(RandomGenerator random, int number) {
    List<Harm> laps = new ArrayList<>();
    for (Harm harm : List.of(Harm.DUPLICATION, Harm.LOSS, Harm.CRASH_AFTER_SYNC)) {
      laps.add(random.nextInt(laps.size() + 1), harm);
    }
    return laps;
  }

  @Override
  public int maxShrinkRuns() {
    return 0; // one run takes seconds
  }

  @Override
  public void play(Cluster cluster, List<Harm> laps, Consumer<String> say) {
    cluster.start(store, names.toArray(String[]::new));
    names.forEach(node -> cluster.begin(new Fault.DiskFull(node, MAX_DISK_BYTES)));
    Sniffer sniffer = new Sniffer(cluster, MAX_MESSAGES_PER_SECOND);
    cluster.network().begin(new Disturbance.Obstacle(new SizeLimit(), "never"));
    Workload workload = new Workload(cluster, false, say);
    new Run(cluster, workload, sniffer, new Nemesis(cluster, workload, say), say).play(laps);
  }

  private record Run(
      Cluster cluster, Workload workload, Sniffer sniffer, Nemesis nemesis, Consumer<String> say) {
    void play(List<Harm> laps) {
      nemesis.setLatency(1, 2);
      workload.writeOnce("erin", new Command.Append("once", "e"));
      Writes writes = new Writes();
      List.of("alice", "bob", "carol").forEach(name -> workload.addWriter(name, writes, 1));
      attack(Tactic.OVERWRITE);
      laps.forEach(harm -> lap(harm, laps.indexOf(harm)));
      attack(Tactic.ENDURE);
      nemesis.restart(cluster.members());
      for (int failover = 0; failover < FAILOVERS; failover++) {
        failOver();
        verify();
      }
      nemesis.healAll();
      workload.quiesce();
      nemesis.inflict(
          "all messages are lost", List.of(), List.of(new Fault.Loss(Fault.Traffic.ALL, 1)));
      cluster.runFor(LONG_OUTAGE);
      failOver();
      verify();
    }

    private void lap(Harm harm, int number) {
      List<String> victim = List.of(workload.serving());
      failOver();
      admitGuests(number);
      int goal = workload.ledger.acks() + WRITES_PER_LAP;
      interruptSnapshot(workload.nodesBut(victim));
      if (harm == Harm.LOSS) { // its transfer stalls until the sender has a newer snapshot
        writeUntil(goal - WRITES_PER_LAP * 2 / 5);
        nemesis.healAll();
        sniffer.awaitMessage(victim, cluster.members(), MAX_WAIT);
        cluster.runFor(FIRST_PIECES);
        nemesis.isolateOnly(victim.get(0));
      }
      writeUntil(goal);
      say.accept(victim.get(0) + " has missed hundreds of writes, and must catch up");
      nemesis.healAll();
      nemesis.inflict(harm, victim.get(0));
      cluster.runFor(CATCH_UP);
      nemesis.healAll();
      if (harm == Harm.CRASH_AFTER_SYNC) {
        interruptSnapshot(victim);
      }
      for (int tries = 0; tries < MAX_TRIES && !victim.contains(workload.serving()); tries++) {
        failOver();
      }
      verify();
    }

    /** Many clients write once. They leave odd texts, and delete keys that the victim has. */
    private void admitGuests(int lap) {
      workload.quiesce();
      int guests = lap == 2 ? CROWD : GUESTS_PER_LAP;
      say.accept(guests + " new clients write once each, to unusual keys");
      for (int guest = 0; guest < guests; guest++) {
        int key = guest % Rounds.ODD_TEXTS.size();
        String text = Rounds.ODD_TEXTS.get(key);
        workload.writeOnce(
            "guest" + (lap * GUESTS_PER_LAP + guest),
            key % 3 == lap ? new Command.Delete(text) : new Command.Append(text, text));
      }
      workload.repeatOldRequests();
      workload.roam();
    }

    private void writeUntil(int acks) {
      while (workload.ledger.acks() < acks) {
        workload.expectService();
      }
    }

    private void interruptSnapshot(List<String> nodes) {
      sniffer.awaitWrite(nodes, LARGE_WRITE_BYTES, MAX_WAIT).ifPresent(node -> {
        say.accept(node + " writes a lot to its disk at once, perhaps a snapshot");
        nemesis.restart(List.of(node));
      });
    }

    private void failOver() {
      nemesis.healAll();
      nemesis.inflict(Harm.CRASH, workload.serving());
      workload.expectService();
      workload.expectService(); // the first answers may have left before the crash
    }

    private void attack(Tactic tactic) {
      nemesis.healAll();
      Round round = new Round(tactic, 0, List.of());
      new Tactics(StoreLevel.SNAPSHOTS, round, cluster, workload, sniffer, nemesis).play();
      nemesis.setLatency(1, 10);
    }

    /** The serving node must have all the data, and the sessions of clients that are long gone. */
    private void verify() {
      workload.repeatOldRequests();
      workload.expectService();
      workload.audit();
    }
  }

  /** An obstacle that stops nothing, and fails the run at a message that is too large. */
  private final class SizeLimit implements Disturbance.Traffic {
    private Object measured; // a broadcast is encoded only once

    @Override
    public boolean includes(String from, String to, Object body) {
      if (names.contains(from)
          && names.contains(to)
          && body instanceof Envelope envelope
          && !envelope.message().equals(measured)) {
        measured = envelope.message();
        tooLarge(measured).ifPresent(why -> {
          throw new InvariantBroken(
              "no message exceeds 1 MiB", "from " + from + " to " + to + ", " + why);
        });
      }
      return false;
    }

    private static Optional<String> tooLarge(Object message) {
      try {
        int bytes = CODEC.encode(message).length();
        return bytes <= MAX_MESSAGE_BYTES
            ? Optional.empty()
            : Optional.of(message.getClass().getSimpleName() + " has " + bytes
                + " bytes as JSON: send it in pieces");
      } catch (IllegalArgumentException beyondTheCodec) {
        return Optional.of(beyondTheCodec.getMessage());
      }
    }
  }

  /**
   * Fills all keys, and then overwrites mostly a few. The others stay as a snapshot has brought them
   * until they are read.
   */
  private static final class Writes implements Function<RandomGenerator, Command> {
    private static final int HOT_KEYS = 32;
    private static final int NOISE = KEYS * VALUE_LENGTH;

    private String noise = "";
    private int count;

    @Override
    public Command apply(RandomGenerator random) {
      if (noise.isEmpty()) { // as long as the data, or a snapshot could be compressed to nothing
        noise = new String(random.ints(NOISE, 'a', 'z' + 1).toArray(), 0, NOISE);
      }
      int key = count < KEYS
          ? count
          : random.nextInt(16) == 0
              ? random.nextInt(KEYS)
              : random.nextInt(HOT_KEYS) * (KEYS / HOT_KEYS);
      int from = random.nextInt(NOISE - VALUE_LENGTH);
      return new Command.Put(
          "k" + key, "v" + ++count + "-" + noise.substring(from, from + VALUE_LENGTH));
    }
  }
}
