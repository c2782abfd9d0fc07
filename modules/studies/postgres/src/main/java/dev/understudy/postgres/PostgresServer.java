package dev.understudy.postgres;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.replication.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A PostgreSQL server of this machine: a primary, or a hot standby that streams from one. Its
 * methods block until they have finished.
 */
final class PostgresServer implements AutoCloseable {
  private static final String POSITION = """
      select timeline_id, case when pg_is_in_recovery()
        then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn())
        else pg_current_wal_flush_lsn() end - '0/0'
      from pg_control_checkpoint()""";

  /** The end of the write-ahead log on the disk. */
  record Position(long timeline, long bytes) {}

  private final Installation installation;
  private final String name;
  private final Path data;
  private final String password;

  private volatile int port; // of the latest start
  private volatile ServerProcess process; // null before the first start
  private volatile boolean isStandby;
  private volatile boolean isReady; // a standby that may be promoted
  private volatile Connection health; // of position()

  /** Creates a server that is not running and has no data. All servers of a pair have one password. */
  PostgresServer(Installation installation, Path folder, String name, String password) {
    this.installation = installation;
    this.name = name;
    this.data = folder.resolve(name);
    this.password = password;
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Starts a primary with an empty database. */
  void create() throws IOException, InterruptedException, SQLException {
    Path secret = PrivateFiles.write(
        data.resolveSibling("password"), password.getBytes(StandardCharsets.UTF_8));
    installation.own(secret);
    run(
        "initdb",
        "--username=postgres",
        "--auth=scram-sha-256",
        "--pwfile=" + secret,
        "--encoding=UTF8",
        "--no-locale",
        "--no-sync");
    Files.delete(secret);
    start();
  }

  /** Replaces the data with a copy of the primary's, and follows the primary from there. */
  void follow(PostgresServer primary) throws IOException, InterruptedException, SQLException {
    kill();
    isReady = false;
    TemporaryFiles.delete(data); // pg_basebackup refuses a folder in which anything is left
    run(
        "pg_basebackup",
        "--host=127.0.0.1",
        "--port=" + primary.port,
        "--username=postgres",
        "--checkpoint=fast",
        "--write-recovery-conf",
        "--no-sync");
    isStandby = true;
    start();
  }

  private void run(String program, String... arguments) {
    installation.run(
        data.getParent(),
        password,
        program,
        Stream.concat(Stream.of("--pgdata=" + data), Stream.of(arguments)).toArray(String[]::new));
  }

  private void start() throws InterruptedException, SQLException {
    port = freePort(); // not earlier, or another program may have taken it meanwhile
    List<String> command = installation.command(
        "postgres",
        "-D",
        data.toString(),
        "-c",
        "port=" + port,
        "-c",
        "listen_addresses=127.0.0.1",
        "-c",
        "unix_socket_directories=",
        "-c",
        "synchronous_commit=remote_apply"); // has no effect without a synchronous standby
    process = new ServerProcess(command, Map.of("PGPASSWORD", password));
    process.awaitLog("ready to accept");
    health = connect();
  }

  /**
   * Waits until this standby has caught up. With SYNC, commits wait for it from then on, so that it has
   * every acknowledged write.
   */
  void await(PostgresServer standby, Mode mode) throws SQLException, InterruptedException {
    String caughtUp = "select from pg_stat_replication where state = 'streaming'";
    if (mode == Mode.SYNC) {
      execute("alter system set synchronous_standby_names = '*'");
      execute("select pg_reload_conf()");
      caughtUp += " and sync_state = 'sync'";
    }
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      while (!statement.executeQuery(caughtUp).next()) {
        Thread.sleep(10);
      }
    }
    if (mode == Mode.SYNC) {
      execute("checkpoint"); // the checkpointer makes commits wait; now it has read the setting
    }
    standby.isReady = true;
  }

  /** Makes a standby a primary; does nothing to a primary. */
  synchronized void promote() throws SQLException, InterruptedException {
    if (isStandby) {
      execute("select pg_promote(false)");
      process.awaitLog("ready to accept connections"); // those of a standby are read-only
      isStandby = false;
      isReady = false;
    }
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** A new connection. */
  Connection connect() throws SQLException {
    String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?sslmode=disable";
    return DriverManager.getConnection(url, "postgres", password);
  }

  /** The end of the log. Call this from one thread at a time; it blocks while the server hangs. */
  Position position() throws SQLException {
    if (health.isClosed()) {
      health = connect();
    }
    try (Statement statement = health.createStatement();
        ResultSet row = statement.executeQuery(POSITION)) {
      row.next();
      return new Position(row.getLong(1), row.getLong(2));
    }
  }

  boolean isRunning() {
    return process != null && process.isAlive();
  }

  /** True if it is a standby that may be promoted. */
  boolean isReady() {
    return isReady && isRunning();
  }

  String name() {
    return name;
  }

  /** The process that accepts connections. */
  long pid() throws IOException {
    return Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).get(0));
  }

  /** Ends it at once. Unlike a kill, this gives its shared memory back to the system. */
  void stop() {
    try {
      run("pg_ctl", "stop", "--mode=immediate");
    } catch (IllegalStateException notRunning) {
      close();
    }
  }

  /** Kills the process that accepts connections. */
  void crash() {
    process.crash();
  }

  /** Suspends all its processes. */
  void pause() throws IOException {
    process.pause();
  }

  /** Kills it, and returns when none of its processes is left. */
  void kill() throws InterruptedException {
    if (process != null) {
      process.kill();
    }
  }

  @Override
  public void close() {
    try {
      kill();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt(); // its guard kills it when this JVM ends
    }
  }
}
