package dev.understudy.zoo.games;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import java.util.List;

/** One server, and a vault from which it restores its log after it has lost its disk. */
public record BackupGame(String name, String design, Durability durability) implements Game {
  /** Where a write must be before the server acknowledges it. */
  public enum Durability {
    /** In memory. It reaches the disk with the next backup. */
    MEMORY,
    /** On the server's disk. */
    DISK,
    /** In the vault, to which each entry is sent at once. */
    VAULT
  }

  /** One game for each durability. */
  public static List<Game> all() {
    return List.of(
        new BackupGame("backup", "save, then answer", Durability.DISK),
        new BackupGame("backup-no-fsync", "answer first", Durability.MEMORY),
        new BackupGame("backup-archive", "archive, then answer", Durability.VAULT));
  }

  @Override
  public Label label() {
    return new Label(
        "Backup and restore",
        design,
        "Athens sends a backup to the vault every 0.5 s. If it starts with an empty disk, it restores from there.");
  }

  @Override
  public List<Integer> sizes() {
    return List.of(1);
  }

  @Override
  public void setUp(Cluster cluster, List<String> nodes, Match match) {
    cluster.attach(Vault::new, Vault.NAME);
    cluster.start(() -> new BackedUpServer(durability), nodes.get(0));
    Writer.join(cluster, match);
    Logs.watch(cluster, match, List.of(nodes.get(0), Vault.NAME), Request.class);
  }
}
