package dev.understudy.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** An application's constructors and codecs need not be thread-safe, unless it asks for a thread. */
class SnapshotThreadRealTimeTest {
  private static final Set<Thread> THREADS = ConcurrentHashMap.newKeySet();

  record Write(String text) {}

  record Page(String text) {
    Page {
      THREADS.add(Thread.currentThread());
    }
  }

  static final class Notepad implements StateMachine<Write, Integer, Page> {
    private Page page = new Page("");

    @Override
    public Integer apply(Write write) {
      page = new Page(write.text());
      return page.text().length();
    }

    @Override
    public Page snapshot() {
      return page;
    }

    @Override
    public void restore(Page state) {
      page = state;
    }
  }

  @Test
  @DisplayName("A large snapshot is read back on the thread that applies the commands")
  void oneThread() {
    try (Cluster cluster = Cluster.local()) {
      RaftServer server = new RaftServer(new Notepad(), RaftOptions.defaults());
      cluster.start(() -> server, "athens");
      cluster.awaitLeader();
      RaftClient<Write, Integer> alice = RaftClient.of(Notepad.class, cluster.client("alice"));
      THREADS.clear();
      for (String letter : new String[] {"a", "b"}) { // the first snapshot tells it the size
        cluster.await(alice.submit(new Write(letter.repeat(300_000))));
        cluster.await(server.snapshot());
      }
      assertThat(THREADS).hasSize(1);
    }
  }
}
