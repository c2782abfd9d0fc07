package dev.understudy.crdt.suite;

import dev.understudy.cluster.Cluster;
import dev.understudy.coach.Trial;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges a counter and a basket that replicas change without asking each other. After each change
 * and each merge, the value of a replica must be the result of the changes that have reached it.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class TwoCrdtsSuite {
  private static final int FEW = 3;
  private static final int MANY = 10;
  private static final List<String> NAMES = List.of("athens", "byzantium", "cyrene");

  /** The counter under test. */
  protected abstract OnTrial.Counter<?> counter();

  /** The basket under test. */
  protected abstract OnTrial.Basket<?> basket();

  private void count(BiConsumer<Cluster, Counting<?>> story) {
    Trial.withSeeds(
        FEW, cluster -> story.accept(cluster, new Counting<>(cluster, NAMES, counter())));
  }

  private void shop(BiConsumer<Cluster, Shopping<?>> story) {
    Trial.withSeeds(
        FEW, cluster -> story.accept(cluster, new Shopping<>(cluster, NAMES, basket())));
  }

  @Test
  @Order(11)
  @Tag("counter")
  @DisplayName("Three replicas count separately, then merge, and the sum is right everywhere")
  void countsAlone() {
    count((cluster, counting) -> {
      cluster.partition("athens", "byzantium", "cyrene");
      NAMES.forEach(name -> counting.await(counting.add(name, 5)));
      NAMES.forEach(name -> counting.await(counting.add(name, 2)));
      counting.meet();
    });
  }

  @Test
  @Order(12)
  @Tag("counter")
  @DisplayName("Additions at one replica and subtractions at another are both counted")
  void countsDown() {
    count((cluster, counting) -> {
      counting.await(counting.add("athens", 5));
      counting.await(counting.add("athens", -3));
      counting.meet();
      counting.await(counting.add("byzantium", -4));
      counting.meet();
    });
  }

  @Test
  @Order(13)
  @Tag("counter")
  @DisplayName("Amounts may be zero or beyond an int, and the counter may be negative")
  void anyAmount() {
    count((cluster, counting) -> {
      for (long amount : List.of(0L, -1L, -1L, 1L, 1L << 60, 1L, 0L, -(1L << 61), -1L)) {
        counting.await(counting.add("athens", amount));
        counting.meet();
      }
    });
  }

  @Test
  @Order(14)
  @Tag("counter")
  @DisplayName("Counters merge in any order, repeatedly, and with old copies of themselves")
  void countersMix() {
    count((cluster, counting) ->
        counting.mix((name, random) -> counting.add(name, random.nextInt(-2, 3))));
  }

  @Test
  @Order(19)
  @Tag("counter")
  @DisplayName("Under random faults, every replica has the sum of the changes that reached it")
  void countsUnderChaos() {
    Trial.underChaos(MANY, Counting.subject(counter()));
  }

  @Test
  @Order(21)
  @Tag("basket")
  @DisplayName("Items added on both sides of a partition are in the basket afterwards")
  void addsAlone() {
    shop((cluster, shopping) -> {
      cluster.partition("athens", "byzantium", "cyrene");
      shopping.await(shopping.add("athens", "milk"));
      shopping.await(shopping.add("athens", "eggs"));
      shopping.await(shopping.add("byzantium", "bread"));
      shopping.meet();
    });
  }

  @Test
  @Order(22)
  @Tag("basket")
  @DisplayName(
      "An item removed at one replica does not return from another, and can be added again")
  void removes() {
    shop((cluster, shopping) -> {
      shopping.await(shopping.add("athens", "milk"));
      shopping.meet();
      cluster.isolate("cyrene");
      shopping.await(shopping.remove("byzantium", "milk"));
      shopping.meet();
      shopping.await(shopping.add("cyrene", "milk"));
      shopping.meet();
    });
  }

  @Test
  @Order(23)
  @Tag("basket")
  @DisplayName("An item stays if one replica adds it while another one removes it")
  void additionWins() {
    shop((cluster, shopping) -> {
      shopping.await(shopping.add("athens", "milk"));
      shopping.meet();
      cluster.isolate("athens");
      shopping.await(shopping.add("athens", "milk"));
      shopping.await(shopping.remove("byzantium", "milk"));
      shopping.meet();
    });
  }

  @Test
  @Order(24)
  @Tag("basket")
  @DisplayName("A removal takes all additions of exactly that item, and may find none")
  void removesAllAdditions() {
    shop((cluster, shopping) -> {
      shopping.await(shopping.remove("athens", "tea"));
      cluster.partition("athens", "byzantium", "cyrene");
      NAMES.forEach(name -> shopping.await(shopping.add(name, "tea")));
      List.of("tea", "teapot", "te", "Tea")
          .forEach(item -> shopping.await(shopping.add("athens", item)));
      shopping.meet();
      shopping.await(shopping.remove("athens", "tea"));
      shopping.meet();
    });
  }

  @Test
  @Order(25)
  @Tag("basket")
  @DisplayName("An item that both sides have is gone if each has removed the addition of the other")
  void mergesAdditions() {
    shop((cluster, shopping) -> {
      cluster.partition("athens", "byzantium", "cyrene");
      shopping.await(shopping.add("athens", "milk"));
      shopping.await(shopping.add("byzantium", "milk"));
      shopping.pass("athens", "cyrene");
      shopping.await(shopping.remove("athens", "milk"));
      shopping.pass("byzantium", "athens");
      shopping.await(shopping.remove("byzantium", "milk"));
      shopping.pass("cyrene", "byzantium");
      shopping.pass("athens", "byzantium");
      shopping.meet();
    });
  }

  @Test
  @Order(26)
  @Tag("basket")
  @DisplayName("Baskets merge in any order, repeatedly, and with old copies of themselves")
  void basketsMix() {
    Trial.withSeeds(MANY, cluster -> {
      Shopping<?> shopping = new Shopping<>(cluster, NAMES, basket());
      shopping.mix((name, random) -> {
        String item = random.pick(List.of("eggs", "milk"));
        return random.chance(0.5) ? shopping.add(name, item) : shopping.remove(name, item);
      });
    });
  }

  @Test
  @Order(27)
  @Tag("basket")
  @DisplayName("A merge that changes no item still passes on what was removed")
  void learnsOfRemovals() {
    shop((cluster, shopping) -> {
      cluster.partition("athens", "byzantium", "cyrene");
      shopping.await(shopping.add("athens", "milk"));
      shopping.pass("athens", "cyrene");
      shopping.await(shopping.remove("athens", "milk"));
      shopping.pass("athens", "byzantium"); // both are empty
      shopping.pass("cyrene", "byzantium");
    });
  }

  @Test
  @Order(29)
  @Tag("basket")
  @DisplayName("Under random faults, every basket has what must be in it, and nothing else")
  void shopsUnderChaos() {
    Trial.underChaos(MANY, Shopping.subject(basket()));
  }
}
