package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A release reads what another one wrote, or says why it cannot. It never guesses. */
@SuppressWarnings({"UnusedVariable", "SameNameButDifferent"
}) // rules are found by type; releases share names
class TypeRulesTest {
  private interface First {
    record Lend(String book, int days) {}

    record Shelf(Map<Integer, Lend> loans, String owner) {}

    enum Cover {
      SOFT
    }
  }

  private interface Second {
    sealed interface Order {}

    record Lend(String book, int days, List<String> notes, Boolean remind) implements Order {}

    record Find(String book) implements Order {}

    record Shelf(Map<Integer, Order> loans) {}

    enum Cover {
      SOFT,
      HARD
    }
  }

  private interface Twins {
    sealed interface Order {}

    record Extend(String book, int days) implements Order {}

    record Lend(String book, int days, boolean remind) implements Order {}
  }

  private record Loan(String title, int days) {}

  private abstract static class Release<T> {
    ValueCodec<T> codec() {
      return ValueCodec.ofArgument(getClass(), Release.class, 0);
    }
  }

  private static final String LEND = json("{'book':'Emma','days':3}");
  private static final ValueCodec<First.Lend> OLD = ValueCodec.of(First.Lend.class);
  private static final ValueCodec<Second.Order> NEW = ValueCodec.of(Second.Order.class);

  private static String json(String text) {
    return text.replace('\'', '"');
  }

  private static Optional<String> whyOldCannotRead(Second.Order order) {
    return ValueCodec.whyUnreadable(OLD.form(), NEW.encode(order), List.of(OLD.form(), NEW.form()));
  }

  @Test
  @DisplayName("An added field is null, zero, false or empty")
  void addedFields() {
    record Grown(
        long n,
        char c,
        boolean b,
        String s,
        Set<Loan> set,
        Map<Loan, Long> map,
        Optional<Loan> o) {}
    assertThat(ValueCodec.of(Grown.class).decode("{}"))
        .isEqualTo(new Grown(0, '\0', false, null, Set.of(), Map.of(), Optional.empty()));
  }

  @Test
  @DisplayName("A state loses a field, while a record inside it gains two and becomes a case")
  void nested() {
    List<String> parts = ValueCodec.of(First.Shelf.class)
        .encodeInParts(new First.Shelf(Map.of(7, OLD.decode(LEND)), "Ada"), 5);
    assertThat(ValueCodec.of(Second.Shelf.class).decodeParts(parts).loans())
        .isEqualTo(Map.of(7, new Second.Lend("Emma", 3, List.of(), null)));
  }

  @Test
  @DisplayName("The old release reads its own record among the new cases, and no other")
  void newerText() {
    assertThat(OLD.decode(NEW.encode(new Second.Lend("Emma", 3, List.of("torn"), true))))
        .isEqualTo(new First.Lend("Emma", 3));
    assertThatThrownBy(() -> OLD.decode("{\"Extend\":" + LEND + "}"))
        .hasMessageContaining("unknown case Extend");
    assertThatThrownBy(() -> NEW.decode("{\"Extend\":" + LEND + "}"))
        .hasMessageContaining("unknown case Extend");
  }

  @Test
  @DisplayName("A form tells what its release would lose")
  void forms() {
    assertThat(ValueCodec.whyUnreadable(NEW.form(), LEND, List.of(OLD.form()))).isEmpty();
    assertThat(whyOldCannotRead(new Second.Lend("Emma", 3, List.of(), null))).isEmpty();
    assertThat(whyOldCannotRead(new Second.Lend("Emma", 3, null, null))).isEmpty();
    assertThat(whyOldCannotRead(new Second.Lend("Emma", 3, List.of("torn"), null)))
        .contains("unknown field Lend.notes with a value");
    assertThat(whyOldCannotRead(new Second.Lend("Emma", 3, List.of(), false)))
        .contains("unknown field remind with a value");
    assertThat(whyOldCannotRead(new Second.Find("Emma"))).contains("unknown case Find");
    assertThat(ValueCodec.isReadable(OLD.form(), json("{'book':'a','days':1,'more':1}")))
        .isTrue();
    assertThat(ValueCodec.isReadable(OLD.form(), json("{'book':'a','days':3000000000}")))
        .isFalse();
    String hard = ValueCodec.of(Second.Cover.class).encode(Second.Cover.HARD);
    assertThat(ValueCodec.whyUnreadable(ValueCodec.of(First.Cover.class).form(), hard, List.of()))
        .contains("unknown constant HARD of Cover");
  }

  @Test
  @DisplayName("Forms are equal for equal types, wherever and in whatever order they are declared")
  void equalForms() {
    record Lend(int days, String book) {}
    assertThat(ValueCodec.of(Lend.class).form()).isEqualTo(OLD.form()).isNotEqualTo(NEW.form());
  }

  @Test
  @DisplayName("A renamed field is refused until an upgrade converts the JSON")
  void renamedField() {
    assertThatThrownBy(() -> ValueCodec.of(Loan.class).decode(LEND))
        .hasMessageContainingAll("[book]", "[title]", "TypeRules.upgrade");
    ValueCodec<List<Loan>> codec = new Release<List<Loan>>() {
      static final TypeRules TYPES = TypeRules.defaults()
          .upgrade(
              JsonObject.class,
              Loan.class,
              old -> old.containsKey("book") ? old.put("title", old.remove("book")) : old);
    }.codec();
    assertThat(codec.decode("[" + LEND + json(",{'title':'Kim','days':1}]")))
        .containsExactly(new Loan("Emma", 3), new Loan("Kim", 1));
    assertThat(ValueCodec.isReadable(codec.form(), json("[{'future':1}]"))).isFalse();
  }

  @Test
  @DisplayName("A bare record that fits two cases is refused until an upgrade names its case")
  void twoCasesFit() {
    assertThatThrownBy(() -> ValueCodec.of(Twins.Order.class).decode(LEND))
        .hasMessageContainingAll("[Extend, Lend]", "TypeRules.upgrade");
    ValueCodec<Twins.Order> codec = new Release<Twins.Order>() {
      static final TypeRules TYPES =
          TypeRules.defaults().upgrade(Twins.Lend.class, Twins.Order.class, lend -> lend);
    }.codec();
    assertThat(codec.decode(LEND)).isEqualTo(new Twins.Lend("Emma", 3, false));
    assertThat(codec.decode("{\"Extend\":" + LEND + "}")).isInstanceOf(Twins.Extend.class);
    assertThat(ValueCodec.whyUnreadable(codec.form(), LEND, List.of(OLD.form())))
        .isEmpty();
    String tagged = codec.encode(codec.decode(LEND));
    assertThat(ValueCodec.whyUnreadable(OLD.form(), tagged, List.of(codec.form())))
        .isEmpty();
  }

  @Test
  @DisplayName("Upgrades follow each other, and may give an added field another default")
  void chain() {
    record Fined(String title, int days, int fine) {}
    ValueCodec<Fined> codec = new Release<Fined>() {
      static final TypeRules TYPES = TypeRules.defaults()
          .upgrade(First.Lend.class, Loan.class, old -> new Loan(old.book(), old.days()))
          .upgrade(Loan.class, Fined.class, old -> new Fined(old.title(), old.days(), 5));
    }.codec();
    assertThat(codec.decode(LEND)).isEqualTo(new Fined("Emma", 3, 5));
    assertThat(codec.decode(json("{'title':'Kim','days':1}"))).isEqualTo(new Fined("Kim", 1, 5));
  }

  @Test
  @DisplayName("Upgrades change the types of keys, of values and of the whole")
  void changedTypes() {
    record Price(BigDecimal amount) {}
    record Prices(Map<Loan, Price> all) {}
    ValueCodec<Prices> codec = new Release<Prices>() {
      static final TypeRules TYPES = TypeRules.defaults()
          .upgrade(String.class, Loan.class, title -> new Loan(title, 1))
          .upgrade(Long.class, Price.class, cents -> new Price(BigDecimal.valueOf(cents, 2)))
          .upgrade(JsonObject.class, Prices.class, old -> new JsonObject().put("all", old));
    }.codec();
    assertThat(codec.decode(json("{'Emma':150}")).all())
        .isEqualTo(Map.of(new Loan("Emma", 1), new Price(new BigDecimal("1.50"))));
  }

  @Test
  @DisplayName("A value of another type, and keys that become equal, are refused")
  void noCoercion() {
    record Day(LocalDate day, First.Cover cover, Map<Loan, Integer> counts) {}
    assertThatThrownBy(() -> OLD.decode(json("{'book':5,'days':3}")))
        .hasMessageContainingAll("Lend.book", "TypeRules.upgrade");
    assertThatThrownBy(() -> OLD.decode(json("{'book':'a','days':null}")))
        .hasMessageContaining("Lend.days");
    ValueCodec<Day> days = ValueCodec.of(Day.class);
    assertThatThrownBy(() -> days.decode(json("{'day':null,'cover':0,'counts':[]}")))
        .hasMessageContaining("unknown constant 0");
    assertThatThrownBy(() -> days.decode(json("{'counts':[{'key':{'title':'a','days':1,'copy':1}},"
            + "{'key':{'title':'a','days':1,'copy':2}}]}")))
        .hasMessageContaining("would keep only 1 of 2");
  }

  @Test
  @DisplayName("An upgrade that throws, and rules that a client could not find, are reported")
  void mistakes() {
    ValueCodec<Loan> codec = new Release<Loan>() {
      static final TypeRules TYPES = TypeRules.defaults()
          .upgrade(First.Lend.class, Loan.class, old -> new Loan(old.book().substring(9), 1));
    }.codec();
    assertThatThrownBy(() -> codec.decode(LEND)).hasMessageContaining("upgrade to Loan failed");
    record Misplaced(TypeRules rules) {}
    assertThatThrownBy(() -> ValueCodec.of(Misplaced.class)).hasMessageContaining("must be static");
  }
}
