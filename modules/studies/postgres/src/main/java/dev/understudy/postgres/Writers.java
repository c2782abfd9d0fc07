package dev.understudy.postgres;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.failover.FailoverMessage.Route;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that insert one row after the other, and record which were acknowledged, by which server
 * and when. The router tells them where the primary is. The first client keeps its connection as long
 * as it works, as a pool does, so an old primary that still takes writes is always seen.
 */
final class Writers extends Node {
  private static final int ROWS = 500; // through one connection
  private static final long BACK_OFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * A server that has acknowledged writes since this time. From then on the previous one did not.
   */
  record Service(String server, long sinceNanos) {}

  /** When the insertion of a row began, and when it was acknowledged. */
  record Row(long beganNanos, long acknowledgedNanos) {}

  /** The state as seen by the drill. */
  record State(long acknowledged, List<Service> services) {}

  private final Map<String, PostgresServer> servers;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final Map<String, Row> acknowledged = new LinkedHashMap<>(); // guarded by this
  private final List<Service> services = new ArrayList<>(); // guarded by this
  private volatile String primary = ""; // according to the router
  private volatile boolean isOver;

  Writers(Map<String, PostgresServer> servers) {
    this.servers = servers;
  }

  /** Creates the table on the primary, and starts this many clients. */
  void start(PostgresServer first, int count) throws SQLException {
    primary = first.name();
    first.execute("create table ledger (row text primary key)");
    for (int i = 0; i < count; i++) {
      String name = "client " + i;
      long rows = i == 0 ? Long.MAX_VALUE : ROWS;
      threads.add(new Thread(() -> write(name, rows), name));
    }
    threads.forEach(Thread::start);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Route.class, this::onRoute);
  }

  private void onRoute(String router, Route route) {
    primary = route.leader();
    threads.forEach(LockSupport::unpark); // no need to back off any longer
  }

  /** Writes rows. If an insertion fails, its outcome is unknown, and it is not repeated. */
  private void write(String client, long rowsPerConnection) {
    long row = 0;
    while (!isOver) {
      String server = primary;
      try (Connection connection = servers.get(server).connect();
          PreparedStatement insert = connection.prepareStatement("insert into ledger values (?)")) {
        for (long i = 0; i < rowsPerConnection && !isOver; i++) {
          String key = client + " row " + ++row;
          long began = System.nanoTime();
          insert.setString(1, key);
          insert.executeUpdate();
          acknowledged(key, server, began);
        }
      } catch (SQLException isDown) {
        LockSupport.parkNanos(BACK_OFF_NANOS);
      }
    }
  }

  private synchronized void acknowledged(String row, String server, long began) {
    long now = System.nanoTime();
    acknowledged.put(row, new Row(began, now));
    Service last =
        services.isEmpty() ? new Service("", began - 1) : services.get(services.size() - 1);
    if (!server.equals(last.server()) && began > last.sinceNanos()) {
      services.add(new Service(server, now));
    }
  }

  @Override
  public synchronized State state() {
    return new State(acknowledged.size(), List.copyOf(services));
  }

  /** Ends all clients, and returns the acknowledged rows that this server has, in their order. */
  List<Row> keptBy(PostgresServer server) throws SQLException, InterruptedException {
    end();
    for (Thread thread : threads) {
      thread.join();
    }
    Set<String> lost = new LinkedHashSet<>(acknowledged.keySet());
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select row from ledger")) {
      while (rows.next()) {
        lost.remove(rows.getString(1));
      }
    }
    return acknowledged.entrySet().stream()
        .filter(row -> !lost.contains(row.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  void end() {
    isOver = true;
  }
}
