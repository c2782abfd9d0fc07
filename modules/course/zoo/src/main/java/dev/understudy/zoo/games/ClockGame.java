package dev.understudy.zoo.games;

import dev.understudy.activeactive.ActiveActiveMessage;
import dev.understudy.activeactive.ActiveActiveMessage.Context;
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

/** Replicas that all accept writes to one key, and keep the value with the latest timestamp. */
public record ClockGame(String name, boolean isHybrid) implements Game {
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
    cluster.start(
        () -> new ActiveActiveNode(strategy, Duration.ofHours(1)), nodes.toArray(String[]::new));
    match.onWake(cluster.join(Writer.CLIENT, new Traveller(match))::wake);
    nodes.forEach(node ->
        match.describe(node, () -> value(cluster.state(node, ActiveActiveNode.State.class))));
  }

  private String value(ActiveActiveNode.State state) {
    if (state.versions().isEmpty()) {
      return "no value";
    }
    Version kept = state.versions().get("x").get(0);
    Instant stamp = Instant.ofEpochMilli(isHybrid ? kept.time().millis() : kept.wallClock());
    return "x = " + kept.value() + "; stamped " + TIME.format(stamp)
        + (isHybrid ? " + " + kept.time().counter() : "");
  }

  /** A write is lost if its acknowledgement shows that an earlier value has won. */
  private static final class Traveller extends Node {
    private final Match match;
    private final Ledger ledger;
    private boolean isWaiting; // volatile
    private Context seen = Context.NONE; // volatile: a client does not restart

    Traveller(Match match) {
      this.match = match;
      this.ledger = match.ledger();
    }

    void wake() {
      begin(unused -> write());
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().answers(Values.class, Refused.class);
    }

    @Override
    protected void onStart() {
      write();
    }

    private void write() {
      if (isWaiting || !match.takeWrite()) {
        return;
      }
      isWaiting = true;
      int number = ledger.begin();
      Write write = new Write("x", Integer.toString(number), seen);
      ask(
          peers().get(number % peers().size()),
          write,
          Writer.PACE,
          ActiveActiveMessage.class,
          answer -> {
            isWaiting = false;
            if (answer instanceof Outcome.Ok<ActiveActiveMessage> ok
                && ok.value() instanceof Values kept) {
              ledger.acknowledge(number);
              seen = kept.context();
              if (!kept.values().contains(write.value())) {
                ledger.lose(number);
              }
            }
            setTimer("write", Writer.PACE, this::write);
          });
    }
  }
}
