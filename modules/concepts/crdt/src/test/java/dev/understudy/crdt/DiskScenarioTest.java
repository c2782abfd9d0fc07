package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Log;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.cluster.WithCluster;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The disk holds a bounded number of copies of the value, and the latest one is among them. */
class DiskScenarioTest extends WithCluster {
  private static final int ITEMS = 200;
  private static final long MAX_COPIES = 40;

  private static class Items extends CrdtNode<GSet> {
    Items() {
      super(GSet.EMPTY);
    }
  }

  private static final class Diary extends Items {
    private Log<GSet> log;

    @Override
    protected void onStart() {
      super.onStart();
      log = openLogAfterSnapshot(GSet.class);
    }

    Future<Void> write(boolean compacts) {
      return begin(done -> {
        log.append(GSet.EMPTY);
        if (compacts) {
          log.compact(1, List.of());
        }
        done.complete();
      });
    }
  }

  @Test
  @DisplayName("The disk grows with the value, on the node that changes it and on its peer")
  void oneByOne() {
    cluster.start(Items::new, "athens", "cyrene");
    addOneByOne();
    assertSmallAndComplete("athens");
    cluster.runFor(Duration.ofSeconds(1));
    assertSmallAndComplete("cyrene");
  }

  @Test
  @DisplayName("The changes of one turn are saved once")
  void allAtOnce() {
    cluster.start(Items::new, "athens");
    Items node = cluster.read("athens", Items.class, it -> it);
    cluster.await(Future.all(IntStream.range(0, ITEMS)
        .mapToObj(item -> node.update((set, replica) -> set.add("item" + item)))
        .toList()));
    assertSmallAndComplete("athens");
  }

  @Test
  @DisplayName("Frequent crashes, also during a compaction, lose nothing and keep the disk small")
  void crashes() {
    cluster.start(Items::new, "athens");
    for (int item = 0; item < ITEMS; item++) {
      add(item);
      if (item % 15 < 2 || item % 15 == 3) {
        crashAndRestart("athens");
      }
    }
    assertSmallAndComplete("athens");
  }

  @Test
  @DisplayName("A subclass that sends no deltas still saves its changes")
  void withoutEndOfTurn() {
    cluster.start(
        () -> new Items() {
          @Override
          protected void endOfTurn() {}
        },
        "athens");
    addOneByOne();
    assertSmallAndComplete("athens");
  }

  @Test
  @DisplayName("A subclass that sends its deltas only sometimes saves every change")
  void rareEndOfTurn() {
    cluster.start(
        () -> new Items() {
          private int turns;

          @Override
          protected void endOfTurn() {
            if (turns++ == 0) {
              super.endOfTurn();
            }
          }
        },
        "athens");
    addOneByOne();
    assertSmallAndComplete("athens");
  }

  @Test
  @DisplayName("An update completes after the flush, also in a subclass that speaks before it")
  void speaksEarly() {
    cluster.start(
        () -> new Items() {
          @Override
          protected boolean speaksBeforeFlush() {
            return true;
          }
        },
        "athens");
    for (int item = 0; item < 20; item++) {
      add(item);
      crashAndRestart("athens");
    }
    assertThat(cluster.state("athens", GSet.class).elements()).hasSize(20);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A subclass keeps its own log, with or without a snapshot")
  void ownLog(boolean compacts) {
    cluster.start(Diary::new, "athens");
    cluster.await(cluster.read("athens", Diary.class, it -> it).write(compacts));
    addOneByOne();
    crashAndRestart("athens");
    long lastIndex = cluster.read("athens", Diary.class, it -> it.log.lastIndex());
    assertThat(lastIndex).isEqualTo(1);
  }

  @Test
  @DisplayName("The disk of a TombstoneNode grows with its value too")
  void tombstoneNode() {
    cluster.start(TombstoneNode::new, "athens");
    for (int item = 0; item < ITEMS; item++) {
      cluster.await(cluster.read("athens", TombstoneNode.class, it -> it).add("item" + item));
    }
    crashAndRestart("athens");
    TombstoneNode.State state = cluster.state("athens", TombstoneNode.State.class);
    assertThat(state.elements()).hasSize(ITEMS);
    assertSmall("athens", state);
  }

  private void addOneByOne() {
    IntStream.range(0, ITEMS).forEach(this::add);
  }

  private void add(int item) {
    Items node = cluster.read("athens", Items.class, it -> it);
    cluster.await(node.update((set, replica) -> set.add("item" + item)));
  }

  private void assertSmallAndComplete(String node) {
    crashAndRestart(node);
    GSet set = cluster.state(node, GSet.class);
    assertThat(set.elements()).hasSize(ITEMS);
    assertSmall(node, set);
  }

  private void assertSmall(String node, Record value) {
    assertThat(cluster.diskBytes(node))
        .isLessThan(MAX_COPIES * new RecordCodec().encode(value).length());
  }
}
