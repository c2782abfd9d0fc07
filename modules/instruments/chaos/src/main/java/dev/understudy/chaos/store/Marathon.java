package dev.understudy.chaos.store;

import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.store.Nemesis.Injury;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Envelope;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.Recorder.Keep;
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
  private static final int VALUE_LENGTH = 16 << 10;
  private static final int WRITES_PER_LAP = 1000;
  private static final int FAILOVERS = 4;
  private static final Duration CATCH_UP = Duration.ofMillis(300);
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
    cluster.keep(Keep.NOTHING); // a trace would hold every value
    cluster.start(store, names.toArray(String[]::new));
    cluster.network().latency(Duration.ofMillis(1), Duration.ofMillis(10));
    names.forEach(node -> cluster.begin(new Fault.DiskFull(node, MAX_DISK_BYTES)));
    new Sniffer(cluster, MAX_MESSAGES_PER_SECOND);
    cluster.network().begin(new Disturbance.Obstacle(new SizeLimit(), "never"));
    Workload workload = new Workload(cluster, false);
    Nemesis nemesis = new Nemesis(cluster, workload, say);
    List<Caller> retired = new ArrayList<>();
    retired.add(workload.writeOnce("erin", new Command.Append("once", "e")));
    Writes writes = new Writes();
    List.of("alice", "bob", "carol").forEach(name -> workload.addWriter(name, writes, 1));
    for (Harm harm : laps) {
      String victim = workload.serving();
      Injury down = nemesis.inflict(Harm.CRASH, victim);
      verify(workload, retired);
      retired.add(workload.writeOnce("erin" + retired.size(), new Command.Append("once", "e")));
      for (int goal = workload.ledger.acks() + WRITES_PER_LAP; workload.ledger.acks() < goal; ) {
        workload.expectService();
      }
      nemesis.heal(down);
      nemesis.inflict(harm, victim);
      cluster.runFor(CATCH_UP);
      nemesis.healAll();
    }
    for (int failover = 0; failover < FAILOVERS; failover++) {
      if (failover == FAILOVERS / 2) {
        nemesis.restart(names);
      }
      nemesis.inflict(Harm.CRASH, workload.serving());
      verify(workload, retired);
      nemesis.healAll();
      cluster.runFor(CATCH_UP);
    }
  }

  /** The serving node must have all the data, and the sessions of clients that are long gone. */
  private static void verify(Workload workload, List<Caller> retired) {
    workload.expectService();
    retired.forEach(caller -> caller.repeatOldWrite(workload.serving()));
    workload.repeatOldWrites();
    workload.expectService();
    workload.audit();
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

    private String noise = "";
    private int count;

    @Override
    public Command apply(RandomGenerator random) {
      if (noise.isEmpty()) {
        noise =
            new String(random.ints(2 * VALUE_LENGTH, 'a', 'z' + 1).toArray(), 0, 2 * VALUE_LENGTH);
      }
      int key = count < KEYS
          ? count
          : random.nextInt(16) == 0
              ? random.nextInt(KEYS)
              : random.nextInt(HOT_KEYS) * (KEYS / HOT_KEYS);
      int from = random.nextInt(VALUE_LENGTH);
      return new Command.Put(
          "k" + key, "v" + ++count + "-" + noise.substring(from, from + VALUE_LENGTH));
    }
  }
}
