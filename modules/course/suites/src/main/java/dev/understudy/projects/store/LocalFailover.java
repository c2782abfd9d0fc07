package dev.understudy.projects.store;

import dev.understudy.chaos.store.StoreLevel;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Outcome.Cause;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.function.Supplier;

/** A store in real time, on event loops of this process, through a crash of the serving node. */
final class LocalFailover {
  private static final int WRITES = 100;
  private static final int MAX_ATTEMPTS = 4; // of 10 s each, for a busy machine

  private LocalFailover() {}

  static String of(Supplier<Node> store) {
    try (Cluster cluster = Cluster.local()) {
      cluster.start(store, "athens", "byzantium", "cyrene");
      Client alice = cluster.client("alice");
      StringBuilder repeats = new StringBuilder();
      for (int i = 0; i < WRITES; i++) {
        execute(cluster, alice, new Command.Put("k" + i, "v" + i), repeats);
      }
      String victim = cluster.state("alice", Client.State.class).target();
      cluster.crash(victim);
      Duration crashed = cluster.now();
      execute(cluster, alice, new Command.Put("after", "the crash"), repeats);
      long outage = cluster.now().minus(crashed).toMillis();
      String heir = cluster.state("alice", Client.State.class).target();
      for (int i = 0; i < WRITES; i++) {
        String found = execute(cluster, alice, new Command.Get("k" + i), repeats);
        InvariantBroken.unless(
            ("v" + i).equals(found),
            StoreLevel.SAFETY,
            "alice put v" + i + " into k" + i + ", and finds " + found + " after the crash");
      }
      return "In real time, on three event loops of this machine:\n"
          + "  alice made " + WRITES + " writes, and then " + victim
          + ", which served her, crashed.\n"
          + "  " + outage + " ms later " + heir + " served her, and she read all " + WRITES
          + " back." + repeats;
    }
  }

  /** The command must be idempotent, because an attempt without an answer may have had its effect. */
  private static String execute(
      Cluster cluster, Client client, Command command, StringBuilder repeats) {
    for (int attempt = 1; ; attempt++) {
      Outcome<String> outcome = cluster.await(client.execute(command));
      if (outcome instanceof Outcome.Ok<String> ok) {
        return ok.value();
      } else if (attempt == MAX_ATTEMPTS || outcome.cause() != Cause.TIMEOUT) {
        throw new InvariantBroken(StoreLevel.LIVENESS, "in real time " + command + ": " + outcome);
      }
      repeats.append("\n  She had to repeat " + command + " after " + outcome + ".");
    }
  }
}
