import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.understudy.testkit.MachineChaos;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StockChaosTest {
  @Test
  void stockSurvivesChaos() {
    MachineChaos.of(Stock::new, random -> new Stock.Change("bear", random.nextInt(-3, 4)))
        .always("no count is negative", counts -> counts.values().stream().allMatch(n -> n >= 0))
        .run(20);
  }

  @Test
  void laterReleasesTakeOver() {
    MachineChaos.of(Stock::new, random -> new Stock.Change("bear", random.nextInt(-3, 4)))
        .upgradingTo(second.Stock::new, random -> new second.Stock.Change("bear", 1, random.nextInt(100)))
        .upgradingTo(third.Stock::new, random -> new third.Stock.Change("bear", 1, random.nextInt(100)))
        .run(10);
  }

  @Test
  void aMistakeIsFoundAndShrunk() {
    class Forgetful extends Stock {
      public void restore(Map<String, Integer> state) {}
    }
    var chaos = MachineChaos.of(Forgetful::new, random -> new Stock.Change("bear", 1));
    IO.println(assertThrows(AssertionError.class, () -> chaos.run(20)).getMessage());
  }
}
