package peer;

import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.samples.cluster.ClusterConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.IdleStrategy;

/** Sets a key, and gets its previous value. It retries nothing, because that could apply it twice. */
public final class AeronClient implements BiFunction<String, String, CompletionStage<?>> {
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(1);

  private record Put(String key, String value, CompletableFuture<String> previous) {}

  private final Queue<Put> waiting = new ConcurrentLinkedQueue<>();

  // Only for the thread that polls.
  private final Map<Long, CompletableFuture<String>> unanswered = new HashMap<>(); // by number
  private final ExpandableArrayBuffer command = new ExpandableArrayBuffer();
  private final AeronCluster cluster;
  private long number;

  /** Takes the addresses of the members, with commas between them, and waits for their leader. */
  public AeronClient(String members) {
    MediaDriver.Context driver = new MediaDriver.Context()
        .aeronDirectoryName(CommonContext.getAeronDirectoryName() + "-client")
        .dirDeleteOnStart(true)
        .mtuLength(AeronMap.MTU)
        .threadingMode(ThreadingMode.SHARED)
        .sharedIdleStrategy(AeronMap.idleStrategy());
    MediaDriver.launch(driver);
    Runtime.getRuntime().addShutdownHook(new Thread(driver::deleteDirectory));
    cluster = AeronCluster.connect(new AeronCluster.Context()
        .aeronDirectoryName(driver.aeronDirectoryName())
        .messageTimeoutNs(Duration.ofMinutes(1).toNanos())
        .egressChannel("aeron:udp?endpoint=127.0.0.1:0")
        .ingressChannel("aeron:udp")
        .ingressEndpoints(ClusterConfig.ingressEndpoints(
            AeronMap.HOSTS, AeronMap.firstPort(members), ClusterConfig.CLIENT_FACING_PORT_OFFSET))
        .egressListener((session, time, answer, at, length, header) ->
            unanswered.remove(answer.getLong(at)).complete(answer.getStringUtf8(at + Long.BYTES))));
    new Thread(this::poll, "aeron client").start();
  }

  @Override
  public CompletionStage<?> apply(String key, String value) {
    Put put = new Put(key, value, new CompletableFuture<>());
    waiting.add(put);
    return put.previous();
  }

  private void poll() {
    IdleStrategy idle = AeronMap.idleStrategy();
    for (long keptAliveAt = System.nanoTime(); ; ) {
      int work = cluster.pollEgress();
      for (; !waiting.isEmpty(); work++) {
        send(waiting.remove());
      }
      if (System.nanoTime() - keptAliveAt > KEEP_ALIVE.toNanos()) {
        keptAliveAt = System.nanoTime();
        cluster.sendKeepAlive();
      }
      idle.idle(work);
    }
  }

  private void send(Put put) {
    unanswered.put(++number, put.previous());
    command.putLong(0, number);
    int size = Long.BYTES + command.putStringUtf8(Long.BYTES, put.key());
    size += command.putStringUtf8(size, put.value());
    while (cluster.offer(command, 0, size) < 0) {
      cluster.pollEgress();
    }
  }
}
