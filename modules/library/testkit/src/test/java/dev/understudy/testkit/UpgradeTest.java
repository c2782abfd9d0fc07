package dev.understudy.testkit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.TypeRules;
import dev.understudy.raft.StateMachine;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings("SameNameButDifferent") // each release has its own record of the same name
class UpgradeTest {
  static class First implements StateMachine<First.Pay, Integer, First.Till> {
    record Pay(int cents) {}

    record Till(int sum) {}

    private int sum;

    @Override
    public Integer apply(Pay pay) {
      sum += pay.cents();
      return sum;
    }

    @Override
    public Till snapshot() {
      return new Till(sum);
    }

    @Override
    public void restore(Till till) {
      sum = till.sum();
    }
  }

  /** Adds a command and a field. Each subclass makes one mistake. */
  static class Second implements StateMachine<Second.Order, Integer, Second.Till> {
    sealed interface Order {}

    record Pay(int cents) implements Order {}

    record Tip(int coins) implements Order {}

    record Till(int sum, int tips) {}

    int sum;
    int tips;

    @Override
    public Integer apply(Order order) {
      if (order instanceof Pay pay) {
        pay(pay.cents());
      } else if (order instanceof Tip tip) {
        tips += tip.coins();
      }
      return sum;
    }

    void pay(int cents) {
      sum += cents;
    }

    @Override
    public Till snapshot() {
      return new Till(sum, tips);
    }

    @Override
    public void restore(Till till) {
      sum = till.sum();
      tips = till.tips();
    }
  }

  /** Holds one number, and its commands are one number. */
  static class Bare implements StateMachine<Integer, Integer, Integer> {
    private int last;

    @Override
    public Integer apply(Integer number) {
      last = number;
      return last;
    }

    @Override
    public Integer snapshot() {
      return last;
    }

    @Override
    public void restore(Integer state) {
      last = state;
    }
  }

  record Receipt(int sum, String note) {}

  record ShortReceipt(int sum) {}

  abstract static class Printer<R> implements StateMachine<Integer, R, Integer> {
    @Override
    public Integer snapshot() {
      return 0;
    }

    @Override
    public void restore(Integer state) {}
  }

  static final class Wordy extends Printer<Receipt> {
    @Override
    public Receipt apply(Integer cents) {
      return new Receipt(cents, "thank you");
    }
  }

  static final class Curt extends Printer<ShortReceipt> {
    @Override
    public ShortReceipt apply(Integer cents) {
      return new ShortReceipt(cents);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A release that removes a field of a result passes")
  void shorterResult() {
    assertThatCode(() -> MachineChaos.of(Wordy::new, random -> random.nextInt(9))
            .upgradingTo(Curt::new, random -> random.nextInt(9))
            .run(1))
        .doesNotThrowAnyException();
  }

  private static MachineChaos<First.Pay, Integer, First.Till> first() {
    return MachineChaos.of(First::new, random -> new First.Pay(random.nextInt(1, 9)));
  }

  private static MachineChaos<Second.Order, Integer, Second.Till> to(Supplier<Second> machines) {
    return first()
        .upgradingTo(
            machines,
            random ->
                random.nextBoolean() ? new Second.Tip(1) : new Second.Pay(random.nextInt(-3, 9)));
  }

  @Test
  @DisplayName("A numbered release with a doubt fails with the rule to write")
  void doubt() {
    class Numbered extends Second {
      @SuppressWarnings("UnusedVariable") // rules are found by type
      static final TypeRules TYPES =
          TypeRules.defaults().release(2).dropping(Second.Till.class, "tax");
    }
    assertThatThrownBy(() -> to(Numbered::new).run(1))
        .hasMessageContainingAll("would not start", "\"tax\") names nothing");
  }

  @Test
  @DisplayName("A release that adds a command and a field passes")
  void sound() {
    to(Second::new).run(Integer.getInteger("understudy.chaos.seeds", 3));
  }

  @Test
  @DisplayName("To change what an old command does: it is found, also if only a new field shows it")
  void oldCommands() {
    Supplier<Second> rounding = () -> new Second() {
      @Override
      void pay(int cents) {
        sum += cents / 2 * 2;
      }
    };
    assertThatThrownBy(() -> to(rounding).run(1))
        .hasMessageContainingAll("SM9", "from the old class");
    Supplier<Second> counting = () -> new Second() {
      @Override
      void pay(int cents) {
        super.pay(cents);
        tips++;
      }
    };
    assertThatThrownBy(() -> to(counting).run(1))
        .hasMessageContainingAll("SM9", "tips=0", "upgraded before has", "tips=1");
  }

  @Test
  @DisplayName("A new class that cannot read what is stored is found")
  void unreadable() {
    assertThatThrownBy(() -> first().upgradingTo(Bare::new, random -> 1).run(1))
        .hasMessageContainingAll("would not start", "the value was Till");
  }

  @Test
  @Tag("thorough")
  @DisplayName("Members of both releases differ over a new use of an old command")
  void mixedCluster() {
    Supplier<Second> refunding = () -> new Second() {
      @Override
      void pay(int cents) {
        sum += cents < 0 ? 2 * cents : cents; // the first release never sent a negative amount
      }
    };
    assertThatThrownBy(() -> to(refunding).run(20)).hasMessageContainingAll("SM2", "cents=-");
  }
}
