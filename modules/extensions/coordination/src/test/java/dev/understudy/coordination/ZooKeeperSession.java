package dev.understudy.coordination;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.NoNodeException;
import org.apache.zookeeper.KeeperException.NodeExistsException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * {@link Coordination} on a real ZooKeeper, whose transaction ids are the revisions. ZooKeeper keeps
 * no history, so this keeps the changes since it was connected.
 *
 * <p>This is no production client: it does not find out whether a create succeeded after a lost
 * connection, and it does not replace an expired session. The suite covers neither.
 */
final class ZooKeeperSession implements Coordination {
  /** A client that can lose its connection without an end of its session. */
  @SuppressWarnings("try") // its close() may be interrupted, as ZooKeeper declares it
  private static final class Client extends ZooKeeper {
    Client(String address, Duration timeToLive) throws IOException {
      super(address, Math.toIntExact(timeToLive.toMillis()), event -> {});
    }

    /** Takes over a session, which has another time to live from then on. */
    Client(String address, Duration timeToLive, ZooKeeper before) throws IOException {
      super(
          address,
          Math.toIntExact(timeToLive.toMillis()),
          event -> {},
          before.getSessionId(),
          before.getSessionPasswd());
    }

    void disconnect() {
      cnxn.disconnect();
    }
  }

  private record Waiting(String prefix, long after, Promise<List<Change>> promise) {}

  /** What ZooKeeper is asked for. */
  private interface Question<T> {
    T ask() throws KeeperException, InterruptedException;
  }

  private final Vertx vertx;
  private final String address;
  private final String name;
  private final Client client;
  private final List<Change> history = new ArrayList<>(); // guarded by this, like what follows
  private final List<Waiting> watches = new ArrayList<>();

  ZooKeeperSession(Vertx vertx, String address, String name, Duration timeToLive)
      throws IOException {
    this.vertx = vertx;
    this.address = address;
    this.name = name;
    client = new Client(address, timeToLive);
    ask(() -> {
      client.addWatch("/", this::onEvent, AddWatchMode.PERSISTENT_RECURSIVE);
      return null;
    });
  }

  /** Disconnects for good. The session has no more than this time to live. */
  void crash(Duration timeToLive) throws IOException {
    client.disconnect();
    Client last = new Client(address, timeToLive, client);
    ask(() -> last.exists("/", false)); // until it is connected
    last.disconnect();
  }

  void close() throws InterruptedException {
    client.close();
  }

  private static <T> Future<T> ask(Question<T> question) {
    try {
      return Future.succeededFuture(question.ask());
    } catch (KeeperException refused) {
      return Future.failedFuture(refused);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return Future.failedFuture(stopped);
    }
  }

  private static String path(String key) {
    return "/" + key.replace('/', ':');
  }

  private static byte[] bytes(String value) {
    return value.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String self() {
    return name;
  }

  @Override
  public Future<String> get(String key) {
    return ask(() -> value(path(key)));
  }

  private String value(String path) throws KeeperException, InterruptedException {
    try {
      return new String(client.getData(path, false, null), StandardCharsets.UTF_8);
    } catch (NoNodeException none) {
      return null;
    }
  }

  @Override
  public Future<Long> put(String key, String value) {
    return ask(() -> {
      try {
        return create(key, value, CreateMode.PERSISTENT);
      } catch (NodeExistsException exists) {
        return client.setData(path(key), bytes(value), -1).getMzxid();
      }
    });
  }

  private long create(String key, String value, CreateMode mode)
      throws KeeperException, InterruptedException {
    Stat created = new Stat();
    client.create(path(key), bytes(value), Ids.OPEN_ACL_UNSAFE, mode, created);
    return created.getCzxid();
  }

  @Override
  public Future<Long> delete(String key) {
    return ask(() -> {
      client.delete(path(key), -1);
      return client.exists("/", false).getPzxid(); // the last change among its children
    });
  }

  @Override
  public Future<Claim> claim(String key) {
    return ask(() -> {
      while (true) {
        try {
          return new Claim(true, create(key, name, CreateMode.EPHEMERAL));
        } catch (NodeExistsException taken) {
          Stat found = client.exists(path(key), false);
          if (found != null) {
            return new Claim(false, found.getCzxid());
          }
        }
      }
    });
  }

  @Override
  public synchronized Future<List<Change>> changes(String prefix, long after) {
    Waiting waiting = new Waiting(prefix, after, Promise.promise());
    if (!answer(waiting)) {
      watches.add(waiting);
    }
    return waiting.promise().future();
  }

  private boolean answer(Waiting waiting) {
    List<Change> changes = history.stream()
        .filter(change -> change.revision() > waiting.after())
        .filter(change -> change.key().startsWith(waiting.prefix()))
        .toList();
    // Elsewhere, because ZooKeeper's own thread must not wait for the next answer.
    return !changes.isEmpty()
        && vertx.setTimer(1, timer -> waiting.promise().complete(changes)) >= 0;
  }

  private void onEvent(WatchedEvent event) {
    if (event.getType() == EventType.None || event.getPath().startsWith("/zookeeper")) {
      return;
    }
    Future<String> value =
        ask(() -> event.getType() == EventType.NodeDeleted ? null : value(event.getPath()));
    synchronized (this) {
      String key = event.getPath().substring(1).replace(':', '/');
      history.add(new Change(event.getZxid(), key, value.result()));
      watches.removeIf(this::answer);
    }
  }

  @Override
  public Future<Void> pause(Duration time) {
    return vertx.timer(time.toMillis(), TimeUnit.MILLISECONDS).mapEmpty();
  }
}
