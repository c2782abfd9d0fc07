package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecondNodeRealTimeTest {
  record Count(long calls) {}

  static final class Counter extends Node {
    private long calls; // durable

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      calls = load(Count.class).map(Count::calls).orElse(0L);
    }

    Future<Long> count() {
      return begin(promise -> {
        save(new Count(++calls));
        promise.complete(calls);
      });
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @DisplayName("A second node in a member's process keeps what it has confirmed, attached or not")
  void keeps(boolean isAttached, @TempDir Path data) {
    ClusterFile list = ClusterFile.local("test", Duration.ofMinutes(5), List.of("athens"), 0);
    for (long start = 1; start <= 2; start++) {
      try (Cluster here =
          DistributedCluster.join(JoinOptions.member("athens", list, data, Count.class))) {
        Counter counter = new Counter();
        here.start(Counter::new, "athens");
        if (isAttached) {
          here.attach(() -> counter, "athens/counter");
        } else {
          here.start(() -> counter, "athens/counter");
        }
        assertThat(here.await(counter.count())).isEqualTo(start);
      }
    }
  }

  @Test
  @DisplayName("A node that is attached in a client's process confirms no save")
  void refuses() {
    ClusterFile list = ClusterFile.local("test", Duration.ofMinutes(5), List.of("athens"), 0);
    JoinOptions guest = JoinOptions.guest(list, Count.class);
    try (Cluster here = DistributedCluster.join(guest)) {
      Counter counter = new Counter();
      String name = guest.name() + "/counter";
      here.attach(() -> counter, name);
      assertThatThrownBy(() -> here.await(counter.count())).hasMessageContaining("has crashed");
      assertThat(here.failure(name).orElseThrow())
          .hasMessageContaining("cannot save, because a client's process has no folder");
    }
  }
}
