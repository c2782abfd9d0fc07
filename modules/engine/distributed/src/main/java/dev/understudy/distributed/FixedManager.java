package dev.understudy.distributed;

import io.vertx.core.Completable;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A cluster manager that asks no other process: it reads the {@link Directory}, and has no shared
 * data. Therefore no membership protocol can delay a message, and a paused process does not block
 * the others.
 *
 * <p>Each process has one address, {@link #addressOf}. Every other address stays within its
 * process. The id of another process contains its IP address, so one that moves gets a new connection.
 */
final class FixedManager implements ClusterManager {
  private static final String PREFIX = "understudy.process.";
  private static final long REFRESH_MILLIS = 500;

  private final JoinOptions options;
  private final Directory directory;
  private final Troubles troubles;
  private final Map<String, Address> cached = new ConcurrentHashMap<>(); // by the event bus
  private volatile RegistrationListener cache;
  private volatile HostNames hostNames;
  private volatile NodeInfo own;
  private volatile boolean isActive;

  FixedManager(JoinOptions options, Directory directory, Troubles troubles) {
    this.options = options;
    this.directory = directory;
    this.troubles = troubles;
  }

  /** The event bus address at which a process receives messages from the others. */
  static String addressOf(String process) {
    return PREFIX + process;
  }

  @Override
  public void init(Vertx vertx) {
    hostNames = new HostNames(vertx, System.getProperty("jdk.net.hosts.file"));
    vertx.setPeriodic(REFRESH_MILLIS, timer -> refresh());
  }

  /** Makes the event bus ask again, so that it follows members and forgets clients that have left. */
  private void refresh() {
    hostNames.refresh();
    cached.forEach((process, at) -> {
      boolean isSure = directory.members().contains(process)
          && directory.addressOf(process).equals(Optional.of(at))
          && HostNames.isIpAddress(at.host());
      if (!isSure) {
        cached.remove(process);
        cache.registrationsUpdated(new RegistrationUpdateEvent(addressOf(process), List.of()));
      }
    });
  }

  @Override
  public String getNodeId() {
    return options.name();
  }

  @Override
  public List<String> getNodes() {
    return directory.members();
  }

  @Override
  public NodeInfo getNodeInfo() {
    return own;
  }

  @Override
  public void getNodeInfo(String id, Completable<NodeInfo> found) {
    try {
      found.succeed(Address.of(id.substring(id.lastIndexOf('@') + 1)).info());
    } catch (IllegalArgumentException unknown) {
      found.fail(unknown);
    }
  }

  @Override
  public void setNodeInfo(NodeInfo info, Completable<Void> done) {
    own = info;
    done.succeed();
  }

  @Override
  public void getRegistrations(String address, Completable<List<RegistrationInfo>> found) {
    String process = address.startsWith(PREFIX) ? address.substring(PREFIX.length()) : "";
    Optional<Address> listed = directory.addressOf(process);
    if (listed.isEmpty()) {
      found.succeed(List.of());
      return;
    }
    hostNames
        .addressOf(listed.get().host())
        .map(host -> List.of(registration(process, host, listed.get().port())))
        .onSuccess(registrations -> cached.put(process, listed.get()))
        .onComplete(found);
  }

  private RegistrationInfo registration(String process, InetAddress host, int port) {
    if (options.tls().isEmpty() && !host.isLoopbackAddress()) {
      throw new IllegalArgumentException(
          host.getHostAddress() + " can only be reached with mutual TLS");
    }
    troubles.onDial(process, new InetSocketAddress(host, port));
    return new RegistrationInfo(process + "@" + host.getHostAddress() + ":" + port, 0, false);
  }

  @Override
  public void addRegistration(String address, RegistrationInfo info, Completable<Void> done) {
    done.succeed();
  }

  @Override
  public void removeRegistration(String address, RegistrationInfo info, Completable<Void> done) {
    done.succeed();
  }

  @Override
  public void registrationListener(RegistrationListener listener) {
    cache = listener;
  }

  @Override
  public void nodeListener(NodeListener listener) {}

  @Override
  public void join(Completable<Void> done) {
    isActive = true;
    done.succeed();
  }

  @Override
  public void leave(Completable<Void> done) {
    isActive = false;
    done.succeed();
  }

  @Override
  public boolean isActive() {
    return isActive;
  }

  @Override
  public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> made) {
    made.fail(nothingShared("map", name));
  }

  @Override
  public <K, V> Map<K, V> getSyncMap(String name) {
    throw nothingShared("map", name);
  }

  @Override
  public void getLockWithTimeout(String name, long millis, Completable<Lock> made) {
    made.fail(nothingShared("lock", name));
  }

  @Override
  public void getCounter(String name, Completable<Counter> made) {
    made.fail(nothingShared("counter", name));
  }

  private static UnsupportedOperationException nothingShared(String what, String name) {
    return new UnsupportedOperationException(
        "no shared " + what + " '" + name
            + "': these processes exchange messages only; choose another cluster manager for shared data");
  }
}
