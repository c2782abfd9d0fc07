package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.internal.control.EngineAccess;
import dev.understudy.cluster.live.InspectedNode;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class NodeReaderTest {
  record Stock(int toys) {}

  @Test
  @DisplayName("A state without a role or a log is copied once, however often a picture looks")
  void copiesOnce() {
    int[] copies = {0};
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(
          () -> new Node() {
            @Override
            protected Handlers handlers() {
              return Handlers.of();
            }

            @Override
            public Record state() {
              return new Stock(++copies[0]);
            }
          },
          "athens");
      copies[0] = 0;
      for (int look = 0; look < 10; look++) {
        assertThat(EngineAccess.of(cluster)
                .look(InspectedNode::summary)
                .get(0)
                .result()
                .name())
            .isEqualTo("athens");
      }
    }
    assertThat(copies[0]).isOne();
  }
}
