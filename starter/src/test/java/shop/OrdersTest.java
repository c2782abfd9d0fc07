package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.understudy.testkit.MachineChaos;
import java.sql.SQLException;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import shop.Orders.Books;
import shop.Orders.Command;

class OrdersTest {
  @Test
  void aRetryGetsItsFirstAnswerEvenIfTheToyHasSoldOut() {
    Orders orders = new Orders();
    assertEquals(3, orders.apply(new Orders.Deliver("monday", "kite", 3)));
    assertEquals(3, orders.apply(new Orders.Deliver("monday", "kite", 3)));
    for (int i = 1; i <= 3; i++) {
      assertEquals(i, orders.apply(new Orders.Place("order-" + i, "kite")));
    }
    assertThrows(IllegalStateException.class, () -> orders.apply(new Orders.Place("late", "kite")));
    assertEquals(2, orders.apply(new Orders.Place("order-2", "kite")));
  }

  /** Three simulated members, under crashes, pauses and cuts in the network. Draw your own commands too. */
  @Test
  void theOrdersSurviveChaos() {
    MachineChaos.of(Orders::new, OrdersTest::anyCommand)
        .always("no stock is negative", books -> books.stock().values().stream().allMatch(n -> n >= 0))
        .always("each kite is in stock or in an order", books -> kites(books) == 2L * books.deliveries().size())
        .run(10);
  }

  private static Command anyCommand(RandomGenerator random) {
    String id = "order-" + random.nextInt(20);
    String toy = random.nextInt(5) == 0 ? "bear" : "kite";
    return switch (random.nextInt(8)) {
      case 0 -> new Orders.Find(id);
      case 1 -> new Orders.Left(toy);
      case 2 -> new Orders.Count();
      case 3, 4 -> new Orders.Deliver("delivery-" + random.nextInt(3), "kite", 2);
      default -> new Orders.Place(id, toy);
    };
  }

  private static long kites(Books books) {
    return books.stock().getOrDefault("kite", 0)
        + books.orders().values().stream().filter(order -> order.toy().equals("kite")).count();
  }

  @Test
  void theDatabaseRefusesAStaleToken() throws SQLException {
    Database database = new Database("jdbc:h2:mem:tokens;DB_CLOSE_DELAY=-1");
    database.create();
    assertTrue(database.store("first", 2));
    assertTrue(database.store("second", 2));
    assertFalse(database.store("late", 1));
    assertEquals("second", database.report());
  }
}
