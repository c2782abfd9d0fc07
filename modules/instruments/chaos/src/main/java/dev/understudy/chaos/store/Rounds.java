package dev.understudy.chaos.store;

import static dev.understudy.chaos.store.Round.Tactic.CHALLENGE;
import static dev.understudy.chaos.store.Round.Tactic.CHURN;
import static dev.understudy.chaos.store.Round.Tactic.CUT_POWER;
import static dev.understudy.chaos.store.Round.Tactic.DEPOSE;
import static dev.understudy.chaos.store.Round.Tactic.DUEL;
import static dev.understudy.chaos.store.Round.Tactic.HAUNT;
import static dev.understudy.chaos.store.Round.Tactic.ROTATE;
import static dev.understudy.chaos.store.Round.Tactic.SEESAW;
import static dev.understudy.chaos.store.Round.Tactic.SPLIT;
import static dev.understudy.chaos.store.Round.Tactic.STRIKE;
import static dev.understudy.chaos.store.Round.Tactic.TEAR;

import dev.understudy.chaos.Storyline;
import dev.understudy.chaos.Violation;
import dev.understudy.chaos.store.Round.Extra;
import dev.understudy.chaos.store.Round.Tactic;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.trace.Trace;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The runs of levels 1 to 6. After a few rounds all faults end, the serving node is lost for good,
 * and the others must still have every acknowledged write.
 *
 * @param hasRegisters true if the clients only put and get, and ignore the result of a put
 */
record Rounds(
    StoreLevel level, Supplier<? extends Node> store, List<String> names, boolean hasRegisters)
    implements Storyline<Round> {
  private static final int ROUNDS = 8;
  private static final int MAX_MESSAGES_PER_SECOND = 5_000;
  private static final List<String> WRITERS = List.of("alice", "bob", "carol", "dave");
  private static final int MAX_THINK_MILLIS = 100;

  @Override
  public List<Round> draw(RandomGenerator random, int number) {
    RandomGenerator own = new RandomStream(random.nextLong(), level.name());
    List<Round> rounds = new ArrayList<>();
    while (rounds.size() < ROUNDS) {
      Tactic tactic = tactics().get(own.nextInt(tactics().size()));
      List<Extra> extras = new ArrayList<>();
      for (Extra extra : Extra.values()) {
        boolean isSlow = extra == Extra.SLOW_LINKS || extra == Extra.SLOW_DISKS;
        if (isSlow ? tactic.mayBeSlow() && own.nextInt(5) < 2 : own.nextInt(5) < 3) {
          extras.add(extra);
        }
      }
      rounds.add(new Round(tactic, own.nextLong(), List.copyOf(extras)));
    }
    return rounds;
  }

  /** Each is listed as often as it should be drawn. */
  private List<Tactic> tactics() {
    if (!level.includes(StoreLevel.PARTITIONS)) {
      return List.of(STRIKE, STRIKE, STRIKE, CUT_POWER, TEAR, TEAR, CHURN);
    } else if (names.size() > 3) {
      return List.of(
          STRIKE, STRIKE, STRIKE, CUT_POWER, DEPOSE, SEESAW, SEESAW, SPLIT, SPLIT, SPLIT);
    }
    return level == StoreLevel.PARTITIONS
        ? List.of(
            STRIKE, STRIKE, DEPOSE, CHALLENGE, SEESAW, SEESAW, TEAR, TEAR, TEAR, DUEL, CHURN, HAUNT,
            ROTATE)
        : List.of(
            STRIKE, STRIKE, DEPOSE, DEPOSE, CHALLENGE, SEESAW, SEESAW, TEAR, TEAR, TEAR, DUEL,
            CHURN, HAUNT, ROTATE);
  }

  @Override
  public List<Round> simpler(Round round) {
    return round.extras().stream().map(round::without).toList();
  }

  /** Leaves out the clients that the failure does not name, if it names any. */
  @Override
  public Trace shown(Trace trace, Violation violation) {
    List<String> words = List.of(violation.words().split("\\s+", -1));
    List<String> lanes = new ArrayList<>(names);
    trace.lanes().stream().filter(words::contains).forEach(lanes::add);
    if (names.containsAll(lanes)) {
      return trace;
    }
    List<TraceEvent> events = trace.events().stream()
        .filter(event -> event.where().isEmpty() || lanes.containsAll(ends(event)))
        .filter(event -> names.contains(event.where()) || !(event instanceof TraceEvent.Noted))
        .toList();
    return new Trace(trace.seed(), events, trace.hash());
  }

  private static List<String> ends(TraceEvent event) {
    if (event instanceof TraceEvent.Sent sent) {
      return List.of(sent.from(), sent.to());
    } else if (event instanceof TraceEvent.Delivered delivered) {
      return List.of(delivered.from(), delivered.to());
    } else if (event instanceof TraceEvent.Dropped dropped) {
      return List.of(dropped.from(), dropped.to());
    }
    return List.of(event.where());
  }

  @Override
  public void play(Cluster cluster, List<Round> rounds, Consumer<String> say) {
    cluster.start(store, names.toArray(String[]::new));
    cluster.network().latency(Duration.ofMillis(1), Duration.ofMillis(2));
    Sniffer sniffer = new Sniffer(cluster, MAX_MESSAGES_PER_SECOND);
    Workload workload = new Workload(cluster, hasRegisters);
    Nemesis nemesis = new Nemesis(cluster, workload, say);
    Caller erin = workload.writeOnce(
        "erin", hasRegisters ? new Command.Put("k0", "e") : new Command.Append("once", "e"));
    Writes writes = new Writes();
    WRITERS.forEach(name -> workload.addWriter(name, writes, MAX_THINK_MILLIS));
    workload.addReaders();
    workload.expectService();
    Runnable repeatOldWrites = () -> {
      if (level.includes(StoreLevel.LOSSY_NETWORK)) {
        erin.repeatOldWrite(workload.serving());
        workload.repeatOldWrites();
      }
    };
    for (Round round : rounds) {
      new Tactics(level, round, cluster, workload, sniffer, nemesis).play();
      repeatOldWrites.run();
    }
    cluster.network().latency(Duration.ofMillis(1), Duration.ofMillis(2));
    workload.expectService();
    repeatOldWrites.run();
    workload.expectService();
    workload.audit();
    if (level.includes(StoreLevel.FAILOVER)) {
      nemesis.inflict(lastHarm(), workload.serving());
      workload.expectService();
      repeatOldWrites.run();
      workload.expectService();
      workload.audit();
    }
  }

  private Harm lastHarm() {
    return level.includes(StoreLevel.PARTITIONS) ? Harm.SPLIT : Harm.CRASH;
  }

  /**
   * Most writes append, and a key gets only a few. So a write that is lost, repeated or moved leaves
   * a trace that no later one wipes out, and the history of a key is short enough to read.
   */
  private final class Writes implements Function<RandomGenerator, Command> {
    private static final int WRITES_PER_KEY = 6;

    private int count;

    @Override
    public Command apply(RandomGenerator random) {
      String key = "k" + count / WRITES_PER_KEY;
      String value = "v" + ++count;
      if (hasRegisters) {
        return new Command.Put(key, value);
      }
      return switch (random.nextInt(16)) {
        case 0 -> new Command.Delete(key);
        case 1 -> new Command.CompareAndSet(key, null, value);
        case 2 -> new Command.CompareAndSet(key, "v" + (count - 1), value);
        case 3, 4 -> new Command.Put(key, value);
        default -> new Command.Append(key, value);
      };
    }
  }
}
