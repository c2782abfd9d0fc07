package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.LossDrill.Cost;
import dev.understudy.choosing.LossDrill.Rescue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExampleScenarioTest {
  private static final int SEEDS = 3;

  @ParameterizedTest(name = "{0} without {1}")
  @Tag("thorough")
  @DisplayName("A design meets its objectives, and misses them without the part that earns them")
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
          PAYMENTS  | copies that a write waits for | FAILOVER | quorum -> async                                  | FAILOVER
          PAYMENTS  | a majority to elect           | FAILOVER | "patras", "role" -> "piraeus", "role"            | PERSON
          SHOP      | a standby elsewhere           | PERSON   | "patras", "role" -> "piraeus", "role"            | BACKUP
          ANALYTICS | a backup elsewhere            | BACKUP   | "site": "patras", "restored" -> "site": "piraeus", "restored" | NOBODY
          """)
  void earned(Example example, String part, Rescue rescue, String change, Rescue without) {
    Design design = Changed.design(example);
    Cost cost = new LossDrill(design, SEEDS).measure(Loss.SITE);
    assertThat(cost.rescue()).isEqualTo(rescue);
    assertThat(cost.meets(design.objectives())).as(cost.toString()).isTrue();

    Design lacking = Changed.design(example, change);
    Cost missed = new LossDrill(lacking, SEEDS).measure(Loss.SITE);
    assertThat(missed.rescue()).isEqualTo(without);
    assertThat(missed.meets(design.objectives())).as(missed.toString()).isFalse();
  }
}
