package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.TypeRules;
import dev.understudy.raft.Shelves.First;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@SuppressWarnings({"SameNameButDifferent", "UnusedVariable"
}) // releases share names; rules are found by type
class NumberedReleaseScenarioTest {
  private static final TypeRules NONE = TypeRules.defaults();

  /** Keeps every value. Its subclasses only name the type and the rules. */
  private abstract static class Box<T> implements StateMachine<T, Boolean, List<T>> {
    private List<T> all = new ArrayList<>();

    @Override
    public Boolean apply(T value) {
      return all.add(value);
    }

    @Override
    public List<T> snapshot() {
      return all;
    }

    @Override
    public void restore(List<T> state) {
      all = state;
    }
  }

  private interface Full {
    record Toy(String name, String colour, String size) {}
  }

  private interface Less {
    record Toy(String name, String colour) {}
  }

  private interface Bare {
    record Toy(String name) {}
  }

  private interface Other {
    record Toy(String name, String colour, boolean isNew) {}
  }

  private static final class Plain extends Box<Full.Toy> {}

  private static final class Forgetful extends Box<Bare.Toy> {}

  private static final class One extends Box<Less.Toy> {
    static final TypeRules TYPES = NONE.release(1);
  }

  private static final class Two extends Box<Full.Toy> {
    static final TypeRules TYPES = NONE.release(2);
  }

  private static final class Three extends Box<Full.Toy> {
    static final TypeRules TYPES = NONE.release(3);
  }

  private static final class OtherTwo extends Box<Other.Toy> {
    static final TypeRules TYPES = NONE.release(2)
        .upgrade(
            Less.Toy.class, Other.Toy.class, old -> new Other.Toy(old.name(), old.colour(), true));
  }

  /** {@link First} with a wider count. */
  private static class Wide implements StateMachine<First.Add, Integer, Wide.Shelf> {
    record Shelf(long books) {}

    private long books;

    @Override
    public Integer apply(First.Add add) {
      books += add.books();
      return 0;
    }

    @Override
    public Shelf snapshot() {
      return new Shelf(books);
    }

    @Override
    public void restore(Shelf shelf) {
      books = shelf.books();
    }
  }

  private static final class WideTwo extends Wide {
    static final TypeRules TYPES = NONE.release(2);
  }

  private static final Full.Toy BEAR = new Full.Toy("bear", "brown", "big");

  private static final List<String> BACKWARDS = List.of("cyrene", "byzantium", "athens");

  @AutoClose
  private Shelves shop;

  private void found(Supplier<StateMachine<?, ?, ?>> first) {
    shop = new Shelves(1, 1000, first);
    shop.pass(1000);
  }

  private <T> Future<Boolean> submit(Class<? extends Box<T>> release, T value) {
    Future<Boolean> call = shop.ended(RaftClient.of(release, shop.client()).submit(value));
    shop.pass(200);
    return call;
  }

  private void assertRefused(Supplier<StateMachine<?, ?, ?>> release, String... words) {
    assertThatThrownBy(() -> shop.restart("cyrene", release)).hasMessageContainingAll(words);
    shop.cluster.crash("cyrene");
  }

  private void snapshots() {
    VOTERS.forEach(member -> shop.cluster.await(shop.nodes.get(member).snapshot()));
  }

  @Test
  @DisplayName("A numbered release with a doubt does not start, and the cluster never learns of it")
  void doubt() {
    found(Plain::new);
    submit(Plain.class, BEAR);
    ReleaseTable before = shop.nodes.get("cyrene").releases.latest();
    assertThat(before.encode()).doesNotContain("number");
    assertRefused(
        () -> new Box<Less.Toy>() {
          static final TypeRules TYPES = NONE.release(2);
        },
        "cannot run release 2",
        "dropping(Toy.class, \"size\")");
    shop.roll(Plain::new, List.of("cyrene"));
    assertThat(shop.nodes.get("cyrene").releases.latest()).isEqualTo(before);
    assertThat(shop.states()).singleElement().asString().contains("big");
  }

  @Test
  @DisplayName("An upgrade that comes a release late names no difference")
  void late() {
    found(One::new);
    shop.roll(Two::new, VOTERS);
    assertRefused(
        () -> new Box<Full.Toy>() {
          static final TypeRules TYPES =
              NONE.release(3).upgrade(Less.Toy.class, Full.Toy.class, old -> BEAR);
        },
        "is for no type of the last release");
  }

  @Test
  @DisplayName("Release n follows n - 1 or itself, also if only the number changes")
  void order() {
    found(Plain::new);
    assertRefused(Three::new, "First run release 2");
    assertRefused(One::new, "not those that the cluster has run as release 1", "release(2)");
    shop.roll(Two::new, List.of("cyrene"));
    assertRefused(Three::new, "First run release 2");
    assertRefused(OtherTwo::new, "cannot run release 2");
    shop.roll(Two::new, BACKWARDS);
    snapshots();
    assertRefused(Forgetful::new, "without a number", "release(3)");
    assertRefused(OtherTwo::new, "release(3)");
    shop.roll(Three::new, BACKWARDS);
    assertRefused(Plain::new, "First run release 2");
    shop.roll(Two::new, BACKWARDS);
    shop.roll(Plain::new, VOTERS);
    assertThat(shop.warnings("athens")).isEmpty();
  }

  @Test
  @DisplayName("A number is used again only when nothing of its first use is left")
  void numberAgain() {
    found(One::new);
    shop.roll(Two::new, List.of("cyrene"));
    assertThat(submit(Two.class, new Full.Toy("fox", "red", null)).succeeded()).isTrue();
    assertRefused(OtherTwo::new, "cannot run release 2");
    shop.roll(One::new, List.of("cyrene"));
    assertRefused(OtherTwo::new, "taken back is still stored");
    shop.roll(One::new, List.of("cyrene"));
    snapshots();
    shop.roll(Two::new, List.of("athens"));
    assertRefused(OtherTwo::new, "athens was last seen with other types");
    shop.roll(One::new, BACKWARDS);
    shop.roll(OtherTwo::new, VOTERS);
    assertThat(submit(Two.class, new Full.Toy("owl", "red", null)).cause())
        .hasMessageContaining("voters do not run");
    assertThat(shop.states()).singleElement().asString().contains("fox", "true");
  }

  @Test
  @DisplayName("Data of an earlier release does not pass for that of a later one with its form")
  void formAgain() {
    found(Two::new);
    submit(Two.class, BEAR);
    Supplier<StateMachine<?, ?, ?>> third = () -> new Box<Less.Toy>() {
      static final TypeRules TYPES = NONE.release(3).dropping(Less.Toy.class, "size");
    };
    shop.roll(third, VOTERS);
    shop.roll(
        () -> new Box<Less.Toy>() {
          static final TypeRules TYPES = NONE.release(4);
        },
        VOTERS);
    assertRefused(
        () -> new Box<Full.Toy>() {
          static final TypeRules TYPES = NONE.release(5);
        },
        "would pass for its own");
  }

  @Test
  @DisplayName("A new member that skips a release waits for its upgrade, and stores no snapshot")
  void newMember() {
    found(Plain::new);
    submit(Plain.class, BEAR);
    shop.restart("delphi", Three::new);
    shop.admin().add("delphi");
    shop.until(() -> shop.warnings("delphi").contains("First run release 2"));
    assertThat(shop.nodes.get("delphi").status().lastIndex()).isZero();
  }

  @Test
  @DisplayName(
      "With a number, the command of a client whose release no voter has run is not guessed at")
  void unknownClient() {
    found(One::new);
    assertThat(submit(Forgetful.class, new Bare.Toy("fox")).cause())
        .isInstanceOf(RefusedException.class);
  }

  @Test
  @DisplayName("A rollback to a narrower state is refused once the newer release has had a command")
  void narrower() {
    found(First::new);
    shop.add(1);
    shop.roll(WideTwo::new, VOTERS);
    shop.roll(First::new, VOTERS);
    shop.roll(WideTwo::new, VOTERS);
    shop.add(1);
    shop.pass(200);
    assertRefused(First::new, "this rollback is refused", "Shelf.books is int here and long");
  }

  @Test
  @DisplayName("A number shows that a release is a rollback, so its refusal advises no rule")
  void noRule() {
    found(One::new);
    shop.roll(Two::new, VOTERS);
    submit(Two.class, BEAR);
    assertThatThrownBy(() -> shop.restart("cyrene", One::new))
        .hasMessageContaining("start the member with the newer release")
        .hasMessageNotContaining("TypeRules");
  }

  @Test
  @DisplayName("Without numbers that rollback is refused in the same way")
  void narrowerWithoutNumber() {
    found(First::new);
    shop.roll(Wide::new, VOTERS);
    shop.roll(First::new, VOTERS);
    shop.roll(Wide::new, VOTERS);
    shop.add(1);
    shop.pass(200);
    assertRefused(First::new, "this rollback is refused", "Shelf.books is int here and long");
  }

  @Test
  @DisplayName("A correct rename raises no alarm")
  void rename() {
    found(Plain::new);
    submit(Plain.class, BEAR);
    record Toy(String title) {}
    shop.roll(
        () -> new Box<Toy>() {
          static final TypeRules TYPES =
              NONE.upgrade(Full.Toy.class, Toy.class, old -> new Toy(old.name()));
        },
        VOTERS);
    assertThat(shop.warnings("cyrene")).isEmpty();
  }

  @Test
  @DisplayName("A member that is built from the log reads it with the releases that came later")
  void builtFromLog() {
    record Toy(String name, boolean isOld) {}
    Supplier<StateMachine<?, ?, ?>> third = () -> new Box<Toy>() {
      static final TypeRules TYPES =
          NONE.release(3).upgrade(Bare.Toy.class, Toy.class, old -> new Toy(old.name(), true));
    };
    interface Fourth {
      record Toy(String name, boolean isOld, int stock) {}
    }
    class Four extends Box<Fourth.Toy> {
      static final TypeRules TYPES = NONE.release(4)
          .upgrade(Bare.Toy.class, Fourth.Toy.class, old -> new Fourth.Toy(old.name(), true, 0));
    }
    found(One::new);
    submit(One.class, new Less.Toy("bear", "brown"));
    shop.roll(
        () -> new Box<Bare.Toy>() {
          static final TypeRules TYPES = NONE.release(2).dropping(Bare.Toy.class, "colour");
        },
        VOTERS);
    shop.roll(third, VOTERS);
    shop.roll(Four::new, VOTERS);
    submit(Four.class, new Fourth.Toy("fox", false, 0));
    shop.roll(third, VOTERS);
    shop.restart("delphi", third);
    assertThat(shop.ended(shop.admin().add("delphi")).succeeded()).isTrue();
    shop.pass(500);
    assertThat(shop.state("delphi")).isEqualTo(shop.state("athens"));
    assertThat(shop.ended(shop.nodes.get("delphi").snapshot()).cause())
        .hasMessageContaining("Toy.stock");
  }
}
