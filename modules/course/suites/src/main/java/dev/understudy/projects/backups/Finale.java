package dev.understudy.projects.backups;

import static dev.understudy.projects.backups.Caller.STORE;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.OffloadTime;
import dev.understudy.cluster.trace.Recorder.Keep;
import dev.understudy.projects.backups.BackupMessage.Change;
import dev.understudy.projects.backups.BackupMessage.Data;
import dev.understudy.projects.backups.BackupMessage.Read;
import dev.understudy.projects.backups.BackupMessage.Write;
import dev.understudy.projects.backups.Level.Move;
import dev.understudy.projects.backups.Workload.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What follows a pass: the scorecard, and a run in real time. */
final class Finale {
  private static final int ROUNDS = 10;
  private static final int REAL_WRITES = 20;
  private static final Duration REAL_LIMIT = Duration.ofSeconds(25); // the machine may be busy

  private Finale() {}

  static String scorecard(Supplier<Node> store) {
    return "Scorecard: five days at the full rate of writes. Now and then an upload is lost, then the disk.\n"
        + String.format(
            Locale.ROOT,
            "%-26s %10s %10s %12s %15s\n",
            "",
            "worst RPO",
            "worst RTO",
            "peak bytes",
            "bytes uploaded")
        + row("yours", store)
        + row("daily full backup and log", FullBackupAndLog::new)
        + String.format(
            Locale.ROOT,
            "%-26s %8d s %8d s %,12d\n",
            "allowed",
            Contract.SAFE_AFTER.toSeconds(),
            Contract.RESTORE_LIMIT.toSeconds(),
            Contract.MAX_VAULT_BYTES);
  }

  private static String row(String name, Supplier<Node> store) {
    List<Move> moves = new ArrayList<>(List.of(new Move(48 * 60, Load.FULL, Scene.NOTHING, 0)));
    for (int i = 1; i <= ROUNDS; i++) {
      moves.add(new Move(7 * 60, Load.FULL, Scene.LOSS_BEFORE_A_RETRY, i));
    }
    try (Cluster cluster = Cluster.simulated(1).offloadTime(OffloadTime.FIXED)) {
      cluster.keep(Keep.NOTHING);
      Stage stage = new Stage(cluster, store, Scene.LOSS.level, line -> {});
      stage.play(moves);
      Run run = stage.run;
      return String.format(
          Locale.ROOT,
          "%-26s %8.1f s %8.1f s %,12d %,15d\n",
          name,
          run.worstRpo().toMillis() / 1e3,
          run.worstRto().toMillis() / 1e3,
          run.vault.peakBytes(),
          run.vault.uploadedBytes());
    }
  }

  static String forReal(Supplier<Node> store) {
    try (Cluster cluster = Cluster.local()) {
      Caller caller = cluster.join("client", new Caller(() -> {}));
      SlowVault vault = cluster.join(BackupMessage.VAULT, new SlowVault(false));
      cluster.start(store, STORE);
      readWhenBack(cluster, caller);
      Map<String, String> written = new TreeMap<>();
      for (int i = 1; i <= REAL_WRITES; i++) {
        Change change = new Change("k" + i, "v" + i);
        caller.submit(caller.next(id -> new Write(id, List.of(change))));
        cluster.runUntil("the store acknowledges", () -> caller.answer() != null, REAL_LIMIT);
        written.put(change.key(), change.value());
      }
      cluster.crash(STORE);
      // In place of the 15 s of downtime, in which the old requests end.
      cluster.runUntil(
          "the vault is idle",
          () -> cluster.read(BackupMessage.VAULT, SlowVault.class, SlowVault::isIdle),
          REAL_LIMIT);
      vault.disconnect();
      Duration restarted = cluster.now();
      cluster.restart(STORE);
      Map<String, String> found = readWhenBack(cluster, caller);
      InvariantBroken.unless(
          found.equals(written),
          Contract.DURABLE,
          () -> "these keys differ after the restart: " + History.differing(found, written));
      return "For real, on event loops of this machine:\n  Your store acknowledged " + REAL_WRITES
          + " writes and was crashed.\n  It was back "
          + cluster.now().minus(restarted).toMillis() + " ms after its restart, with all of them.";
    }
  }

  private static Map<String, String> readWhenBack(Cluster cluster, Caller caller) {
    Read read = caller.next(Read::new);
    Duration end = cluster.now().plus(REAL_LIMIT);
    while (cluster.now().compareTo(end) < 0) {
      caller.submit(read);
      if (cluster.waitFor(() -> caller.answer() != null, Duration.ofMillis(200))) {
        return ((Data) caller.answer()).values();
      }
    }
    throw new InvariantBroken(
        "the store is soon back", "it answered no Read in " + REAL_LIMIT.toSeconds() + " s");
  }
}
