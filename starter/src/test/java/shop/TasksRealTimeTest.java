package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static shop.Customer.until;
import static shop.ThreeInstances.NAMES;

import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tasks of the README. Each test fails until you have done its task. */
@Tag("task")
class TasksRealTimeTest {
  private final Vertx vertx = Vertx.vertx();
  private ThreeInstances shop;
  private Customer customer;
  private List<String> deployments;

  /** Here the instances share this JVM, so your debugger stops in them. */
  @BeforeEach
  void open(@TempDir Path data) throws SQLException {
    shop = new ThreeInstances(data, Customer.freePorts());
    customer = new Customer(shop);
    deployments = NAMES.stream()
        .map(name -> vertx.deployVerticle(new Shop(Settings.of(shop.variables(name)))).await())
        .toList();
    customer.get("athens", "PUT /delivery?id=monday&toy=kite&count=3");
  }

  @AfterEach
  void close() {
    vertx.close().await();
    shop.close();
  }

  @Test
  void task1EachToyHasItsSales() {
    assertEquals("0", customer.get("cyrene", "GET /sold?toy=kite"));
    for (String instance : NAMES) {
      customer.get(instance, "PUT /order?id=alice-1&toy=kite");
    }
    customer.get("athens", "PUT /order?id=bob-1&toy=kite");
    assertEquals("2", customer.get("cyrene", "GET /sold?toy=kite"));
    assertEquals("0", customer.get("cyrene", "GET /sold?toy=bear"));
  }

  @Test
  void task2ACancelledOrderStaysCancelled() {
    customer.get("athens", "PUT /order?id=alice-1&toy=kite");
    customer.get("byzantium", "DELETE /order?id=alice-1");
    customer.get("cyrene", "DELETE /order?id=alice-1");
    assertEquals("3", customer.get("athens", "GET /stock?toy=kite"));

    assertEquals(409, customer.ask("athens", "PUT /order?id=alice-1&toy=kite").status());
    assertEquals("3", customer.get("athens", "GET /stock?toy=kite"));
    assertEquals("2", customer.get("athens", "PUT /order?id=bob-1&toy=kite"));
  }

  @Test
  void task3TheShopWindowNeedsNoMajority() {
    customer.get("athens", "PUT /order?id=alice-1&toy=kite");
    until("cyrene shows the sale", () -> customer.get("cyrene", "GET /window").equals("2"));
    deployments.subList(0, 2).forEach(id -> vertx.undeploy(id).await());
    assertEquals(new Customer.Answer(200, "2"), customer.send("cyrene", "GET /window"));
  }
}
