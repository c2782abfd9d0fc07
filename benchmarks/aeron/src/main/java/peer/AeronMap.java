package peer;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.logbuffer.Header;
import io.aeron.samples.cluster.ClusterConfig;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * The map of {@code EmbeddedMap} on Aeron Cluster, with the same arguments. It takes no snapshots. A
 * command is a number, a key and a value, and its answer is that number and the previous value.
 */
public final class AeronMap implements ClusteredService {
  static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.1", "127.0.0.1");
  static final int MTU = 8192; // bytes, so that several commands share a datagram

  private final Map<String, String> map = new HashMap<>();
  private final ExpandableArrayBuffer answer = new ExpandableArrayBuffer();
  private Cluster cluster;

  /** Sleeps for at most 100 µs. With the default of 1 ms, a write takes four times as long. */
  static IdleStrategy idleStrategy() {
    return new BackoffIdleStrategy(10, 20, 1000, 100_000);
  }

  /** Aeron derives all its UDP ports from this one. */
  static int firstPort(String addresses) {
    return Integer.parseInt(addresses.split("[:,]")[1]);
  }

  @Override
  public void onStart(Cluster started, Image snapshot) {
    cluster = started;
  }

  @Override
  public void onSessionMessage(
      ClientSession session, long time, DirectBuffer command, int at, int length, Header header) {
    int key = at + Long.BYTES;
    int value = key + Integer.BYTES + command.getInt(key);
    String previous = map.put(command.getStringUtf8(key), command.getStringUtf8(value));
    if (cluster.role() == Cluster.Role.LEADER) {
      answer.putLong(0, command.getLong(at));
      int size = Long.BYTES + answer.putStringUtf8(Long.BYTES, previous == null ? "" : previous);
      while (session.offer(answer, 0, size) < 0) {
        cluster.idleStrategy().idle();
      }
    }
  }

  @Override
  public void onSessionOpen(ClientSession session, long time) {}

  @Override
  public void onSessionClose(ClientSession session, long time, CloseReason reason) {}

  @Override
  public void onTimerEvent(long id, long time) {}

  @Override
  public void onTakeSnapshot(ExclusivePublication publication) {}

  @Override
  public void onRoleChange(Cluster.Role role) {}

  @Override
  public void onTerminate(Cluster ending) {}

  /** Runs one member until its input ends. */
  public static void main(String[] arguments) throws IOException {
    ClusterConfig config = ClusterConfig.create(
        0,
        Integer.parseInt(arguments[1]),
        HOSTS,
        HOSTS,
        firstPort(arguments[0]),
        new File(arguments[2]),
        new AeronMap());
    config
        .mediaDriverContext()
        .dirDeleteOnStart(true)
        .mtuLength(MTU)
        .sharedIdleStrategy(idleStrategy());
    config
        .archiveContext()
        .fileSyncLevel(1) // by default it syncs nothing
        .catalogFileSyncLevel(1)
        .idleStrategySupplier(AeronMap::idleStrategy);
    config
        .consensusModuleContext()
        .fileSyncLevel(1)
        .ingressChannel("aeron:udp")
        .idleStrategySupplier(AeronMap::idleStrategy);
    config.clusteredServiceContext().idleStrategySupplier(AeronMap::idleStrategy);
    ClusteredMediaDriver.launch(
        config.mediaDriverContext(), config.archiveContext(), config.consensusModuleContext());
    ClusteredServiceContainer.launch(config.clusteredServiceContext());
    // Its buffers are in shared memory, outside the folder that the benchmark deletes.
    Runtime.getRuntime().addShutdownHook(new Thread(config.mediaDriverContext()::deleteDirectory));
    System.in.read();
    System.exit(0);
  }
}
