package dev.understudy.raft;

import static dev.understudy.raft.Shelves.VOTERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.understudy.cluster.TypeRules;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release without a number guesses nothing, and the rule that its refusal names lets it start. */
// Releases share names, and rules are found by their type.
@SuppressWarnings({"SameNameButDifferent", "UnusedVariable", "EffectivelyPrivate"})
class UnnumberedReleaseScenarioTest {
  private static final TypeRules NONE = TypeRules.defaults();

  /** Keeps every value. Its subclasses only name the type and the rules. */
  private abstract static class Box<T> implements StateMachine<T, String, List<T>> {
    private List<T> all = new ArrayList<>();

    @Override
    public String apply(T value) {
      all.add(value);
      return all.toString();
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

  private interface Before {
    record Customer(String name, String street) {}

    record Order(Customer customer) {}

    record Euros(long amount) {}

    record Toy(Euros price) {}

    sealed interface Loan {}

    record Lend(int books) implements Loan {}

    record Guest(String name) {}
  }

  private interface After {
    record Customer(String name) {}

    record Order(Customer customer, String shipTo) {}

    record Cents(long amount) {}

    record Toy(Cents price) {}

    sealed interface Loan {}

    record Borrow(int books, int days) implements Loan {}

    record Guest(String name, String fax) {}
  }

  private static final class Orders extends Box<Before.Order> {}

  private static final class MovedOrders extends Box<After.Order> {}

  private static final class Toys extends Box<Before.Toy> {}

  private static final class CheapToys extends Box<After.Toy> {}

  private static final class Guests extends Box<Before.Guest> {}

  private static final class FaxGuests extends Box<After.Guest> {}

  private static final Before.Order ORDER = new Before.Order(new Before.Customer("ann", "Elm"));

  @AutoClose
  private final OldFolder folder = new OldFolder();

  private Shelves shop;

  @AfterEach
  void close() {
    if (shop != null) {
      shop.close();
    }
  }

  private <T> Future<String> submit(Class<? extends Box<T>> release, T value) {
    Future<String> call = shop.ended(RaftClient.of(release, shop.client()).submit(value));
    shop.pass(200);
    return call;
  }

  private void snapshotsIf(boolean isWanted) {
    for (String member : isWanted ? VOTERS : List.<String>of()) {
      shop.cluster.await(shop.nodes.get(member).snapshot());
    }
  }

  private void assertRefused(Supplier<StateMachine<?, ?, ?>> release, String... words) {
    assertThatThrownBy(() -> shop.restart("athens", release)).hasMessageContainingAll(words);
    shop.cluster.crash("athens");
  }

  private void assertRuns(Supplier<StateMachine<?, ?, ?>> release, String state) {
    shop.roll(release, VOTERS);
    assertThat(shop.states()).containsExactly(state);
    snapshotsIf(true);
    shop.roll(release, VOTERS);
    assertThat(shop.states()).containsExactly(state);
    assertThat(shop.warnings("athens")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A field that has moved is kept by an upgrade of the enclosing record")
  void moved(boolean hasSnapshot) {
    record OldCustomer(String name, String street) {}
    record OldOrder(OldCustomer customer) {}
    class Upgraded extends Box<After.Order> {
      static final TypeRules TYPES = NONE.upgrade(
          OldOrder.class,
          After.Order.class,
          old -> new After.Order(
              new After.Customer(old.customer().name()), old.customer().street()));
    }
    shop = new Shelves(1, 1000, Orders::new);
    submit(Orders.class, ORDER);
    snapshotsIf(hasSnapshot);
    assertRefused(
        MovedOrders::new,
        "Customer has lost street",
        "upgrade the record that encloses both places instead, from a copy that contains OldCustomer",
        "start the member with the release before");
    assertRuns(Upgraded::new, "[{\"customer\":{\"name\":\"ann\"},\"shipTo\":\"Elm\"}]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("Euros are not read as cents, neither from the folder nor from a client")
  void retyped(boolean hasSnapshot) {
    class Upgraded extends Box<After.Toy> {
      static final TypeRules TYPES = NONE.upgrade(
          Before.Euros.class, After.Cents.class, old -> new After.Cents(100 * old.amount()));
    }
    shop = new Shelves(1, 1000, Toys::new);
    submit(Toys.class, new Before.Toy(new Before.Euros(5)));
    assertThat(submit(CheapToys.class, new After.Toy(new After.Cents(5))).cause())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("the client has the types of a release that the voters do not run");
    snapshotsIf(hasSnapshot);
    assertRefused(CheapToys::new, "TypeRules.upgrade(Euros.class, Cents.class, old -> …)");
    assertRuns(Upgraded::new, "[{\"price\":{\"amount\":500}}]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("A case that is gone is kept by an upgrade to its interface")
  void lostCase(boolean hasSnapshot) {
    class Loans extends Box<Before.Loan> {}
    class Upgraded extends Box<After.Loan> {
      static final TypeRules TYPES = NONE.upgrade(
          Before.Lend.class, After.Loan.class, old -> new After.Borrow(old.books(), 14));
    }
    shop = new Shelves(1, 1000, Loans::new);
    submit(Loans.class, new Before.Lend(2));
    snapshotsIf(hasSnapshot);
    assertRefused(() -> new Box<After.Loan>() {}, "upgrade(Lend.class, Loan.class, old -> …)");
    assertRuns(Upgraded::new, "[{\"Borrow\":{\"books\":2,\"days\":14}}]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "A release that removes the last one's field looks like a rollback, and is told its rule")
  void addedThenRemoved(boolean hasSnapshot) {
    class Dropping extends Box<Before.Guest> {
      static final TypeRules TYPES = NONE.dropping(Before.Guest.class, "fax");
    }
    shop = new Shelves(1, 1000, Guests::new);
    shop.pass(1000);
    shop.roll(FaxGuests::new, VOTERS);
    submit(FaxGuests.class, new After.Guest("ada", "0123"));
    snapshotsIf(hasSnapshot);
    assertRefused(Guests::new, "rollback is refused", "TypeRules.dropping(Guest.class, \"fax\")");
    assertRuns(Dropping::new, "[{\"name\":\"ada\"}]");
  }

  @Test
  @DisplayName("A rollback does not ignore a value because an annotation would let it")
  void ignoreUnknown() {
    interface Older {
      @JsonIgnoreProperties(ignoreUnknown = true)
      record Guest(String name) {}
    }
    interface Newer {
      @JsonIgnoreProperties(ignoreUnknown = true)
      record Guest(String name, String fax) {}
    }
    class Faxes extends Box<Newer.Guest> {}
    shop = new Shelves(1, 1000, () -> new Box<Older.Guest>() {});
    shop.pass(1000);
    shop.roll(Faxes::new, VOTERS);
    submit(Faxes.class, new Newer.Guest("ada", "0123"));
    assertRefused(() -> new Box<Older.Guest>() {}, "rollback is refused", "Guest");
  }

  @Test
  @DisplayName("A new member with a doubt waits for its upgrade, also after a restart")
  void newMember() {
    shop = new Shelves(1, 1000, Toys::new);
    submit(Toys.class, new Before.Toy(new Before.Euros(5)));
    shop.restart("delphi", CheapToys::new);
    shop.admin().add("delphi");
    for (int i = 0; i < 2; i++) {
      shop.until(() -> shop.warnings("delphi").contains("was Euros and is Cents"));
      assertThat(shop.nodes.get("delphi").status().lastIndex()).isZero();
      shop.restart("delphi");
    }
  }

  @Test
  @DisplayName("A late founder with a doubt has not run its release, although its log says so")
  void lateFounder() {
    shop = new Shelves(1, 1000, RaftOptions.defaults().batchBytes(), Toys::new);
    shop.cluster.crash("cyrene");
    submit(Toys.class, new Before.Toy(new Before.Euros(5)));
    shop.restart("cyrene", CheapToys::new);
    shop.until(() -> shop.warnings("cyrene").contains("was Euros and is Cents"));
    shop.pass(200);

    assertThatThrownBy(() -> shop.restart("cyrene")).hasMessageContaining("was Euros and is Cents");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName(
      "A folder on which the release has run with its doubt opens, whatever the others ran")
  void hasRun(boolean isEverywhere) {
    folder
        .ran(new Orders())
        .append(
            Encoding.<Before.Order, String>of(Orders.class).writeCommand().apply(ORDER),
            RequestKind.ONCE)
        .ran(new MovedOrders(), isEverywhere ? List.of(OldFolder.NAME) : VOTERS);
    for (int i = 0; i < 2; i++) {
      RaftServer server = folder.start(new MovedOrders());
      assertThat(server.data().get("state")).contains("ann");
      folder.cluster.await(server.snapshot());
    }
  }

  @Test
  @DisplayName("A value in data that names no form is ignored only if a rule says so")
  void withoutForm() {
    class Dropping extends Box<Before.Guest> {
      static final TypeRules TYPES = NONE.dropping(Before.Guest.class, "fax");
    }
    folder.append(Encoding.pack("{\"name\":\"ada\",\"fax\":\"0123\"}"), RequestKind.ONCE);
    assertThatThrownBy(() -> folder.start(new Guests()))
        .hasMessageContainingAll("Guest.fax", "TypeRules.dropping");
    assertThat(folder.start(new Dropping()).data()).containsValue("[{\"name\":\"ada\"}]");
  }
}
