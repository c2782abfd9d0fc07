package dev.understudy.coordination;

import dev.understudy.coordination.suite.CoordinationSuite;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A real ZooKeeper in this process, on a port of this machine, passes the suite of the interface. */
@Timeout(600)
class ZooKeeperRealTimeTest extends CoordinationSuite {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int TICK_MILLIS = 250; // a session lives for two of them at least
  private static final Duration SHORT = Duration.ofMillis(2 * TICK_MILLIS);
  private static final Duration LONG = Duration.ofMinutes(10); // a busy machine must end no session

  private final Vertx vertx = Vertx.vertx();
  private final SortedMap<String, ZooKeeperSession> sessions = new TreeMap<>();
  private TestingServer server;

  @BeforeEach
  void start() throws Exception {
    SortedMap<String, Object> onlyHere = new TreeMap<>();
    onlyHere.put("clientPortAddress", LOOPBACK); // else it listens on all addresses
    onlyHere.put("maxSessionTimeout", "" + LONG.toMillis());
    InstanceSpec spec =
        new InstanceSpec(null, -1, -1, -1, true, -1, TICK_MILLIS, -1, onlyHere, LOOPBACK);
    server = new TestingServer(spec, true);
  }

  @AfterEach
  void stop() throws Exception {
    for (ZooKeeperSession session : sessions.values()) {
      session.close();
    }
    server.close();
    await(vertx.close());
  }

  @Override
  protected Coordination join(String name) {
    try {
      ZooKeeperSession session = new ZooKeeperSession(vertx, server.getConnectString(), name, LONG);
      sessions.put(name, session);
      return session;
    } catch (IOException unreachable) {
      throw new IllegalStateException("no ZooKeeper at " + server.getConnectString(), unreachable);
    }
  }

  @Override
  protected void crash(String name) {
    try {
      sessions.remove(name).crash(SHORT);
    } catch (IOException unreachable) {
      throw new UncheckedIOException(unreachable);
    }
  }

  @Override
  protected <T> T await(Future<T> future) {
    return future.await();
  }
}
