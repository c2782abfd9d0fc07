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
import dev.understudy.chaos.store.Round.Extra;
import dev.understudy.chaos.store.Round.Tactic;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.sim.RandomStream;
import dev.understudy.storage.Command;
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
 * @param hasDeafLeader true for {@link StoreDemand#SERVICE_WITH_DEAF_LEADER}
 */
record Rounds(
    StoreLevel level,
    Supplier<? extends Node> store,
    List<String> names,
    boolean hasRegisters,
    boolean hasDeafLeader)
    implements Storyline<Round> {
  private static final int ROUNDS = 8;
  private static final int MAX_MESSAGES_PER_SECOND = 5_000;
  private static final List<String> WRITERS = List.of("alice", "bob", "carol", "dave");
  // Equal hash codes, equal but for the case, and equal once a number is appended.
  private static final List<String> ODD_WRITERS = List.of("Ed", "FE", "ed", "ed1");
  static final List<String> ODD_TEXTS = List.of(
      "",
      " ",
      "null",
      "Ed",
      "FE",
      "ed",
      " a=b,c;d|e:f/\t\"\\\n\0",
      "é€😀",
      "007",
      "long".repeat(80));
  private static final int MAX_THINK_MILLIS = 100;

  Rounds(
      StoreLevel level, Supplier<? extends Node> store, List<String> names, boolean hasRegisters) {
    this(level, store, names, hasRegisters, false);
  }

  Rounds withDeafLeader() {
    return new Rounds(level, store, names, hasRegisters, level.includes(Harm.DEAF.level));
  }

  @Override
  public List<Round> draw(RandomGenerator random, int number) {
    RandomGenerator own = new RandomStream(random.nextLong(), level.name());
    List<Round> rounds = new ArrayList<>();
    while (rounds.size() < ROUNDS) {
      Tactic tactic = tactics().get(own.nextInt(tactics().size()));
      if (rounds.size() == ROUNDS - 1 && number % 2 == 0) { // these two need little luck
        boolean mayOverwrite = level.includes(StoreLevel.PARTITIONS) && names.size() == 3;
        tactic = mayOverwrite && number % 6 < 4 ? Tactic.OVERWRITE : Tactic.ENDURE;
      }
      List<Extra> extras = new ArrayList<>();
      for (Extra extra : Extra.values()) {
        boolean isSlow = extra == Extra.SLOW_LINKS || extra == Extra.SLOW_DISKS;
        if (isSlow ? tactic.mayBeSlow() && own.nextInt(5) < 2 : own.nextInt(5) < 3) {
          extras.add(extra);
        }
      }
      rounds.add(new Round(tactic, own.nextLong(), List.copyOf(extras)));
    }
    if (number % 4 == 3) {
      rounds.add(0, new Round(Tactic.ODD_TEXTS, 0, List.of()));
    }
    if (level.includes(StoreLevel.LOSSY_NETWORK)) {
      rounds.add(0, new Round(Tactic.ABANDON, own.nextLong(), List.of()));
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

  @Override
  public void play(Cluster cluster, List<Round> rounds, Consumer<String> say) {
    cluster.start(store, names.toArray(String[]::new));
    Sniffer sniffer = new Sniffer(cluster, MAX_MESSAGES_PER_SECOND);
    Workload workload = new Workload(cluster, hasRegisters, say);
    Nemesis nemesis = new Nemesis(cluster, workload, say);
    nemesis.setLatency(1, 2);
    List<Tactic> tactics = rounds.stream().map(Round::tactic).toList();
    boolean isOdd = tactics.contains(Tactic.ODD_TEXTS);
    if (isOdd) {
      say.accept("keys and values are unusual, and the writers are called " + ODD_WRITERS);
    }
    workload.writeOnce(
        "erin", hasRegisters ? new Command.Put("k0", "e") : new Command.Append("once", "e"));
    Writes writes = new Writes(isOdd);
    (isOdd ? ODD_WRITERS : WRITERS)
        .forEach(name -> workload.addWriter(name, writes, MAX_THINK_MILLIS));
    workload.addReaders();
    workload.expectService();
    Runnable repeatOldRequests = () -> {
      if (tactics.contains(Tactic.ABANDON)) {
        workload.repeatOldRequests();
      }
    };
    for (Round round : rounds) {
      new Tactics(level, round, cluster, workload, sniffer, nemesis).play();
      repeatOldRequests.run();
    }
    nemesis.setLatency(1, 2);
    workload.expectService();
    repeatOldRequests.run();
    workload.expectService();
    workload.audit();
    if (hasDeafLeader) {
      expectServiceWithDeafLeader(workload, nemesis);
    }
    if (level.includes(StoreLevel.FAILOVER)) {
      nemesis.inflict(lastHarm(), workload.serving());
      workload.expectService();
      repeatOldRequests.run();
      workload.expectService();
      workload.audit();
    }
  }

  private static void expectServiceWithDeafLeader(Workload workload, Nemesis nemesis) {
    nemesis.inflict(Harm.DEAF, workload.serving());
    workload.expectService();
    workload.audit();
    nemesis.healAll();
    workload.expectService();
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

    private final boolean isOdd;
    private int count;

    Writes(boolean isOdd) {
      this.isOdd = isOdd;
    }

    @Override
    public Command apply(RandomGenerator random) {
      int number = count++ / WRITES_PER_KEY;
      String key = isOdd && number < ODD_TEXTS.size() ? ODD_TEXTS.get(number) : "k" + number;
      String value = isOdd && random.nextBoolean()
          ? ODD_TEXTS.get(random.nextInt(ODD_TEXTS.size()))
          : "v" + count;
      if (hasRegisters) {
        return new Command.Put(key, value);
      }
      return switch (random.nextInt(16)) {
        case 0 -> new Command.Delete(key);
        case 1 -> new Command.CompareAndSet(key, null, value);
        case 2 ->
          new Command.CompareAndSet(key, "v" + (count - 1), random.nextBoolean() ? value : null);
        case 3, 4 -> new Command.Put(key, value);
        default -> new Command.Append(key, value);
      };
    }
  }
}
