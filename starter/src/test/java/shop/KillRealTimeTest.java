package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static shop.Customer.until;
import static shop.ThreeInstances.NAMES;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop as three real processes. */
class KillRealTimeTest {
  private static final int BEARS = 900_000;

  private final Map<String, String> acknowledged = new ConcurrentHashMap<>(); // numbers, by id
  private final Set<String> unanswered = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isOpen = new AtomicBoolean(true);

  @Test
  void everyAcknowledgedOrderSurvivesAKillAndARestore(@TempDir Path data) throws SQLException {
    Path backup;
    try (var shop = new ThreeInstances(data.resolve("first"), Customer.freePorts())) {
      NAMES.forEach(shop::start);
      Customer customer = new Customer(shop);
      String victim = killTheLeaderUnderLoad(shop, customer);

      shop.start(victim);
      unanswered.forEach(id -> acknowledged.put(id, customer.get(victim, order(id))));
      assertHasEachOrderOnce(customer, victim);
      String report = acknowledged.size() + " orders";
      until("the report says " + report, () -> customer.get(victim, "GET /report").equals(report));
      backup = Path.of(customer.get(victim, "POST /backup"));
    }
    try (var shop = new ThreeInstances(data.resolve("restored"), Customer.freePorts())) {
      shop.restore(backup);
      NAMES.forEach(shop::start);
      assertHasEachOrderOnce(new Customer(shop), "athens");
    }
  }

  private String killTheLeaderUnderLoad(ThreeInstances shop, Customer customer) {
    NAMES.forEach(name -> customer.get(name, "GET /ready"));
    customer.get("athens", "PUT /delivery?id=monday&toy=bear&count=" + BEARS);
    assertEquals(400, customer.send("athens", order("a;b")).status());
    try (var customers = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        NAMES.forEach(name -> customers.execute(() -> keepOrdering(customer, name)));
        until("100 orders are acknowledged", () -> acknowledged.size() >= 100);
        String leader = customer.get("athens", "GET /ready");
        shop.kill(leader);
        int wanted = acknowledged.size() + 100;
        until("the other two have taken 100 more", () -> acknowledged.size() >= wanted);
        return leader;
      } finally {
        isOpen.set(false);
      }
    }
  }

  /** Orders at one instance, until that is gone. */
  private void keepOrdering(Customer customer, String instance) {
    for (int i = 0; isOpen.get(); i++) {
      String id = instance + "-" + i;
      Customer.Answer answer = customer.send(instance, order(id));
      if (answer.status() == 200) {
        acknowledged.put(id, answer.body());
      } else {
        unanswered.add(id);
        if (answer.status() == 0) {
          return;
        }
      }
    }
  }

  private void assertHasEachOrderOnce(Customer customer, String instance) {
    acknowledged.forEach(
        (id, number) -> assertEquals(number, customer.get(instance, "GET /order?id=" + id)));
    int left = BEARS - acknowledged.size();
    assertEquals(String.valueOf(left), customer.get(instance, "GET /stock?toy=bear"));
  }

  private static String order(String id) {
    return "PUT /order?toy=bear&id=" + id;
  }
}
