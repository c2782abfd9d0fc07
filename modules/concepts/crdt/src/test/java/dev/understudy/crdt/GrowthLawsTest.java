package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Ten times the items allocate about 14 times the bytes. With their square it would be 100. */
@Isolated("it measures the JVM")
class GrowthLawsTest {
  private static final int ITEMS = 400;
  private static final int MAX_FACTOR = 30;

  private interface Change<S> {
    S delta(S value, String replica, String item);
  }

  @Test
  @DisplayName("Adding to a set and removing from it cost about the same at any size")
  void sets() {
    check(OrSet.EMPTY, OrSet::add, (set, replica, item) -> set.remove(item));
    check(GSet.EMPTY, (set, replica, item) -> set.add(item), (set, replica, item) -> set.add(item));
    check(
        TwoPhaseSet.EMPTY,
        (set, replica, item) -> set.add(item),
        (set, replica, item) -> set.remove(item));
  }

  @Test
  @DisplayName("A change to a counter costs about the same with any number of replicas")
  void counters() {
    check(
        PnCounter.ZERO,
        (counter, replica, item) -> counter.add(item, 1),
        (counter, replica, item) -> counter.add(item, -1));
  }

  @Test
  @DisplayName("A change to a map costs about the same at any size, also in a nested one")
  void maps() {
    check(
        OrMap.<LwwRegister>empty(),
        (map, replica, item) ->
            map.update(replica, item, LwwRegister.EMPTY, value -> value.write(replica, 1, "x")),
        (map, replica, item) -> map.remove(item));
    check(
        OrMap.<OrSet>empty(),
        (map, replica, item) ->
            map.update(replica, "k", OrSet.EMPTY, set -> set.add(replica, item)),
        (map, replica, item) -> map.update(replica, "k", OrSet.EMPTY, set -> set.remove(item)));
  }

  @Test
  @DisplayName("Deltas behind a lost one cost no more than others")
  void afterAGap() {
    assertLinear(items -> {
      OrSet source = OrSet.EMPTY.add("a", "lost");
      OrSet behind = OrSet.EMPTY;
      for (int i = 0; i < items; i++) {
        OrSet delta = source.add("a", "e" + i);
        source = source.merge(delta);
        behind = behind.merge(delta);
      }
      assertThat(behind.context().detached()).hasSize(items);
    });
  }

  private static <S extends Crdt<S>> void check(S empty, Change<S> first, Change<S> second) {
    assertLinear(items -> {
      S value = empty;
      for (int i = 0; i < 2 * items; i++) {
        value =
            value.merge((i < items ? first : second).delta(value, "r" + i % 3, "e" + i % items));
      }
    });
  }

  private static void assertLinear(IntConsumer program) {
    program.accept(20); // loads the classes
    long few = allocatedBy(() -> program.accept(ITEMS));
    long many = allocatedBy(() -> program.accept(10 * ITEMS));
    assertThat(many).isLessThan(MAX_FACTOR * few);
  }

  private static long allocatedBy(Runnable program) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    program.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
