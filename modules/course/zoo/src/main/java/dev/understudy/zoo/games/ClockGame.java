package dev.understudy.zoo.games;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ActiveActiveMessage.Context;
import dev.understudy.activeactive.ActiveActiveMessage.Read;
import dev.understudy.activeactive.ActiveActiveMessage.Refused;
import dev.understudy.activeactive.ActiveActiveMessage.Values;
import dev.understudy.activeactive.ActiveActiveMessage.Write;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.activeactive.ConflictStrategy.LastWriterWins;
import dev.understudy.activeactive.Version;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** Replicas that all accept writes to one key, and keep the value with the latest timestamp. */
public record ClockGame(String name, boolean isHybrid) implements Game {
  private static final String KEY = "x";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** One game for each kind of timestamp. */
  public static List<Game> all() {
    return List.of(new ClockGame("clocks", false), new ClockGame("clocks-hybrid", true));
  }

  @Override
  public Label label() {
    return new Label(
        "Last writer wins",
        isHybrid ? "hybrid clock" : "wall clock",
        "Alice writes 1, 2, 3 … to one key, at each replica in turn. The latest timestamp wins.");
  }

  @Override
  public void setUp(Cluster cluster, List<String> nodes, Match match) {
    var strategy = isHybrid ? LastWriterWins.BY_HYBRID_CLOCK : LastWriterWins.BY_WALL_CLOCK;
    Supplier<Node> replica = () -> new ActiveActiveNode(strategy, Duration.ofHours(1));
    cluster.start(replica, nodes.toArray(String[]::new));
    ReplicatedKey key = new ReplicatedKey(
        KEY,
        new Copies<>(
            cluster, ActiveActiveNode.State.class, (other, node) -> other.start(replica, node)),
        strategy,
        ClockGame::writesIn);
    Ledger ledger = match.ledger();
    match.promise(
        Harm.LOST_WRITE, () -> key.lost(ledger.acknowledged().keySet()).forEach(ledger::lose));
    match.onWake(cluster.join(Writer.CLIENT, new Traveller(match))::wake);
    nodes.forEach(node ->
        match.describe(node, () -> value(cluster.state(node, ActiveActiveNode.State.class))));
  }

  /** A value rightly replaces the earlier ones, so it stands for them too. */
  private static IntPredicate writesIn(String value) {
    int number = Integer.parseInt(value);
    return write -> write <= number;
  }

  private String value(ActiveActiveNode.State state) {
    if (state.versions().isEmpty()) {
      return "no value";
    }
    Version kept = state.versions().get(KEY).get(0);
    Instant stamp = Instant.ofEpochMilli(isHybrid ? kept.time().millis() : kept.wallClock());
    return "x = " + kept.value() + "; stamped " + TIME.format(stamp)
        + (isHybrid ? " + " + kept.time().counter() : "");
  }

  /** The client, which goes from replica to replica. */
  private static final class Traveller extends Node {
    private final Match match;
    private final Ledger ledger;
    private boolean isWaiting; // volatile
    private Context seen = Context.NONE; // volatile: a client does not restart
    private int reads; // volatile

    Traveller(Match match) {
      this.match = match;
      this.ledger = match.ledger();
    }

    void wake() {
      begin(_ -> write());
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().answers(Values.class, Refused.class);
    }

    @Override
    protected void onStart() {
      write();
    }

    /** A client that may not write reads instead, to learn when an outage ends. */
    private void write() {
      if (!isWaiting && match.takeWrite()) {
        int number = ledger.begin();
        visit(number, new Write(KEY, Integer.toString(number), seen), kept -> {
          ledger.acknowledge(number);
          seen = kept.context();
        });
      } else if (!isWaiting && ledger.waits().hasGivenUp(self())) {
        visit(++reads, new Read(KEY), kept -> {});
      }
    }

    private void visit(int turn, Record request, Consumer<Values> onAnswer) {
      isWaiting = true;
      ledger.waits().onRequest(self());
      String replica = peers().get(turn % peers().size());
      ask(replica, request, Writer.PACE, ActiveActiveMessage.class, answer -> {
        isWaiting = false;
        ledger.waits().onOutcome(self(), answer.isOk());
        if (answer instanceof Outcome.Ok<ActiveActiveMessage> ok
            && ok.value() instanceof Values kept) {
          onAnswer.accept(kept);
        }
        setTimer("write", Writer.PACE, this::write);
      });
    }
  }
}
