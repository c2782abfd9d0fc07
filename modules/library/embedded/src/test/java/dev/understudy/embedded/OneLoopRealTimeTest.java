package dev.understudy.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.raft.OutcomeUnknownException;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftServer;
import dev.understudy.raft.StateMachine;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A member shares an event loop with its network, and with nothing of the application. */
@Tag("real-time")
@Timeout(300)
class OneLoopRealTimeTest {
  static final class Till implements StateMachine<Integer, Integer, Integer> {
    final Semaphore permit = new Semaphore(0);
    volatile boolean blocks;
    volatile Context context;
    volatile Thread thread;
    volatile int sum;

    @Override
    public Integer apply(Integer added) {
      context = Vertx.currentContext();
      thread = Thread.currentThread();
      if (blocks) {
        permit.acquireUninterruptibly();
      }
      restore(sum + added);
      return sum;
    }

    @Override
    public Integer snapshot() {
      return sum;
    }

    @Override
    public void restore(Integer state) {
      sum = state;
    }

    void unblock() {
      blocks = false;
      permit.release();
    }
  }

  private static final Duration TIMEOUT = Duration.ofMillis(500);

  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private final Map<String, Till> tills = new TreeMap<>();

  @TempDir
  private Path data;

  @AfterEach
  void close() {
    tills.values().forEach(Till::unblock);
    vertx.close().await();
  }

  @Test
  @DisplayName(
      "The machine runs on the application's Vertx, and on a loop that ends with its member")
  void ownLoop() throws InterruptedException {
    EmbeddedMember<Integer, Integer> member = start(cluster("athens"), "athens");
    assertThat(member.submit(1).await()).isEqualTo(1);
    Till till = tills.get("athens");
    assertThat(till.context.owner()).isSameAs(vertx);
    assertThat(till.context.isEventLoopContext()).isTrue();
    assertThat(vertx.deploymentIDs()).contains(till.context.deploymentID());
    assertThat(till.thread)
        .isNotSameAs(vertx.timer(1).map(due -> Thread.currentThread()).await());
    member.close().await();
    till.thread.join();
    assertThat(vertx.deploymentIDs()).isEmpty();
  }

  @Test
  @DisplayName("A deadline passes while the member's loop is blocked")
  void deadline() {
    EmbeddedMember<Integer, Integer> member = start(cluster("athens").deadline(TIMEOUT), "athens");
    tills.get("athens").blocks = true;
    assertThatThrownBy(() -> member.submit(1).await()).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @Tag("thorough")
  @DisplayName("A leader that is blocked until it is replaced comes back, and all is applied once")
  void blocked() throws InterruptedException {
    MemberBuilder cluster = cluster("athens", "byzantium", "cyrene");
    Map<String, EmbeddedMember<Integer, Integer>> members = new TreeMap<>();
    List.of("athens", "byzantium", "cyrene")
        .forEach(name -> members.put(name, start(cluster, name)));
    RaftClient<Integer, Integer> client = cluster.connect(vertx, Till.class).await();
    assertThat(client.submit(1).await()).isEqualTo(1);
    String leader = members.values().stream()
        .map(EmbeddedMember::status)
        .max(Comparator.comparingLong(RaftServer.Status::commitIndex))
        .map(RaftServer.Status::leader)
        .filter(members::containsKey)
        .orElse("athens"); // a busy machine may be between two leaders

    tills.get(leader).blocks = true;
    assertThat(client.submit(10).await()).isEqualTo(11);
    Future<Integer> own = members.get(leader).submit(100);
    tills.get(leader).unblock();

    assertThat(own.await()).isEqualTo(111);
    assertThat(client.submit(1000).await()).isEqualTo(1111);
    while (!members.get(leader).status().isReady() || tills.get(leader).sum < 1111) {
      Thread.sleep(20);
    }
    assertThat(tills.get(leader).sum).isEqualTo(1111);
  }

  private MemberBuilder cluster(String... names) {
    return EmbeddedMember.inCluster("till")
        .members(ClusterFile.local("till", TIMEOUT, List.of(names), 0).members().entrySet().stream()
            .map(Object::toString)
            .collect(Collectors.joining(",")))
        .timeout(TIMEOUT)
        .deadline(Duration.ofMinutes(4));
  }

  private EmbeddedMember<Integer, Integer> start(MemberBuilder cluster, String name) {
    tills.put(name, new Till());
    return cluster
        .name(name)
        .folder(data.resolve(name))
        .start(vertx, tills.get(name))
        .await();
  }
}
