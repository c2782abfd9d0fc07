package dev.understudy.postgres;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A primary and two standbys on loopback, for measuring. The settings are those of initdb, except
 * that checkpoints wait for {@link #settle}.
 */
public final class PostgresCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final List<PostgresServer> servers;
  private final PostgresServer primary;
  private final int awaited;

  /** Prepares servers in this empty folder, whose commits wait for 0, 1 or 2 standbys. */
  public PostgresCluster(Installation installation, Path folder, int awaited) {
    this.awaited = awaited;
    installation.own(folder);
    String password = UUID.randomUUID().toString();
    servers = Stream.of("athens", "byzantium", "cyrene")
        .map(name -> new PostgresServer(installation, folder, name, password))
        .toList();
    primary = servers.get(0);
  }

  /** Starts the servers, and returns the ids of their first processes, the primary's first. */
  public List<Long> start() throws IOException, InterruptedException, SQLException {
    primary.create();
    primary.execute("alter system set checkpoint_timeout = '1h'");
    servers.get(1).follow(primary);
    servers.get(2).follow(primary);
    String names = awaited == 0 ? "" : "ANY " + awaited + " (*)";
    primary.execute("alter system set synchronous_standby_names = '" + names + "'");
    primary.execute("select pg_reload_conf()");
    await("current_setting('synchronous_standby_names') = '" + names + "'");
    primary.execute("checkpoint"); // the checkpointer makes commits wait; now it has the setting
    settle();
    return List.of(primary.pid(), servers.get(1).pid(), servers.get(2).pid());
  }

  /** A new connection to the primary, whose commits wait for disks and not for the replay. */
  public Connection connect() throws SQLException {
    Connection connection = primary.connect();
    try (Statement statement = connection.createStatement()) {
      statement.execute("set synchronous_commit = on");
    }
    return connection;
  }

  /**
   * Waits until both standbys have replayed everything. After two segments of log it takes a
   * checkpoint, so that the servers recycle segments as they do after long use.
   *
   * @throws IllegalStateException unless fsync is on and both standbys are as synchronous as asked
   */
  public void settle() throws SQLException, InterruptedException {
    String replayed = "current_setting('fsync') = 'on' and 2 = (select count(*)"
        + " from pg_stat_replication where replay_lsn >= pg_current_wal_flush_lsn()"
        + " and sync_state = '" + (awaited == 0 ? "async" : "quorum") + "')";
    await(replayed);
    if (holds("pg_current_wal_lsn() - redo_lsn > 32 << 20 from pg_control_checkpoint()")) {
      for (PostgresServer server : servers) {
        server.execute("checkpoint");
        await(replayed);
      }
    }
  }

  private void await(String condition) throws SQLException, InterruptedException {
    long began = System.nanoTime();
    while (!holds(condition)) {
      if (System.nanoTime() - began > TIMEOUT.toNanos()) {
        throw new IllegalStateException("PostgreSQL has not reached this state: " + condition);
      }
      Thread.sleep(20);
    }
  }

  private boolean holds(String condition) throws SQLException {
    try (Connection connection = primary.connect();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select " + condition)) {
      return row.next() && row.getBoolean(1);
    }
  }

  /** Ends all servers. Any thread may call this, more than once. */
  @Override
  public synchronized void close() {
    servers.forEach(PostgresServer::stop);
  }
}
