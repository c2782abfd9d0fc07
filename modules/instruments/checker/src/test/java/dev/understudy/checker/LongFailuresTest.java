package dev.understudy.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Outcome;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One wrong outcome in a long history is found within steps that follow its length. */
class LongFailuresTest {
  private static final int SIZE = 4000;
  private static final long STEPS = 100L * SIZE;

  @ParameterizedTest
  @CsvSource({
    "store, gp, 1, 0",
    "store, gp, 5, 20",
    "store, gc, 10, 5",
    "store, gpa, 5, 5",
    "register, gp, 20, 10",
    "register, gpc, 5, 2",
    "append, gpaaa, 10, 5"
  })
  @Tag("thorough")
  @DisplayName("The smallest part has the stale read, at the start, in the middle and at the end")
  void staleRead(String name, String kinds, int clients, int unknownPercent) {
    Model<?, Command, String> model = switch (name) {
      case "store" -> new KeyValueModel();
      case "register" -> new RegisterModel();
      default -> new AppendModel();
    };
    LongHistories histories = new LongHistories(model, kinds, clients, unknownPercent);
    List<Operation<Command, String>> correct = histories.history(SIZE, SIZE, 0);
    for (int at : List.of(150, SIZE / 2, SIZE - 50)) {
      List<Operation<Command, String>> spoiled = histories.history(SIZE, at, 40);
      assertThat(smallestPart(spoiled, model))
          .hasSizeLessThan(5)
          .anyMatch(one -> !correct.contains(one));
    }
  }

  @Test
  @DisplayName("An unknown write that was seen long ago cannot explain a second read of its value")
  void unknownWriteReturns() {
    List<Operation<Command, String>> all = new ArrayList<>();
    add(all, new Command.Put("k", "old"), Outcome.unknown("?"));
    add(all, new Command.Get("k"), Outcome.ok("old"));
    for (int i = 0; i < SIZE; i++) {
      add(all, new Command.Put("k", "v" + i), Outcome.ok(i == 0 ? "old" : "v" + (i - 1)));
    }
    add(all, new Command.Get("k"), Outcome.ok("old"));
    assertThat(smallestPart(all, new KeyValueModel()))
        .hasSize(3)
        .startsWith(all.get(1))
        .endsWith(all.get(all.size() - 1));
  }

  @Test
  @DisplayName("Two holders of a lock are found behind many unknown outcomes")
  void twoHolders() {
    List<Operation<LockModel.Step, String>> all = new ArrayList<>();
    for (int i = 0; i < SIZE / 2; i++) {
      Outcome<String> outcome = i % 5 == 0 ? Outcome.unknown("?") : Outcome.ok(null);
      add(all, new LockModel.Acquire("l", "owner" + i), outcome);
      add(all, new LockModel.Release("l", "owner" + i), outcome);
    }
    add(all, new LockModel.Acquire("l", "alice"), Outcome.ok(null));
    add(all, new LockModel.Acquire("l", "bob"), Outcome.ok(null));
    assertThat(smallestPart(all, new LockModel())).isEqualTo(all.subList(SIZE, SIZE + 2));
  }

  private static <C> void add(List<Operation<C, String>> all, C command, Outcome<String> outcome) {
    Duration called = Duration.ofSeconds(all.size());
    all.add(new Operation<>("alice", all.size(), command, outcome, called, called.plusMillis(1)));
  }

  private static <C> List<Operation<C, String>> smallestPart(
      List<Operation<C, String>> all, Model<?, C, String> model) {
    History<C, String> history = History.of(all);
    Verdict verdict = Linearizability.check(history, model, 10 * STEPS);
    assertThat(verdict).isInstanceOf(Verdict.NotLinearizable.class);
    OffendingPart<C, String> part =
        Linearizability.offendingPart(history, model, (Verdict.NotLinearizable) verdict, STEPS);
    assertThat(part.isSmallest()).isTrue();
    return part.operations();
  }
}
