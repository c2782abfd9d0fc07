package dev.understudy.testkit;

import static java.time.ZoneOffset.UTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.raft.StateMachine;
import dev.understudy.testkit.MachineChaos.Check;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The check for clocks reaches a machine, whatever its constructor takes. */
@SuppressWarnings({"TimeInStaticInitializer", "UnnecessaryLambda"}) // what the check must cope with
class ArgumentsTest {
  private static final int SEEDS = Integer.getInteger("understudy.arguments.seeds", 1);
  private static final int THIS_YEAR = LocalDate.now(UTC).getYear();
  private static final List<String> SHELF = new ArrayList<>();

  private final List<Book> ownBooks = List.of(new Book("book 1", Term.OPEN));
  private final IntSupplier oneYear = () -> 2001;
  private final IntSupplier anotherYear = () -> 2002;

  record Loan(String title) {}

  enum Term {
    FIXED,
    OPEN
  }

  record Book(String title, Term term) {}

  static final class Config {
    final List<Book> books = new ArrayList<>();
    final Map<Term, Optional<Book>> favourites = new EnumMap<>(Term.class);
    final Config fallback = this;

    Config(Term term) {
      books.add(new Book("book 1", term));
      favourites.put(term, Optional.of(books.getFirst()));
    }
  }

  /** Reads the date only when it lends a book with an open term. No field keeps an argument. */
  static class Library implements StateMachine<Loan, Integer, Map<String, Term>> {
    private Map<String, Term> terms = new TreeMap<>();

    Library(List<Book> books) {
      books.forEach(book -> terms.put(book.title(), book.term()));
    }

    Library(int books, Term term) {
      for (int number = 0; number < books; number++) {
        terms.put("book " + number, term);
      }
    }

    @Override
    public Integer apply(Loan loan) {
      if (!terms.containsKey(loan.title())) {
        throw new IllegalArgumentException("no such book");
      }
      return terms.get(loan.title()) == Term.OPEN ? LocalDate.now(UTC).getYear() : 2000;
    }

    @Override
    public Map<String, Term> snapshot() {
      return terms;
    }

    @Override
    public void restore(Map<String, Term> state) {
      terms = new TreeMap<>(state);
    }
  }

  record Desk(ToIntFunction<Loan> year) implements StateMachine<Loan, Integer, String> {
    @Override
    public Integer apply(Loan loan) {
      return year.applyAsInt(loan);
    }

    @Override
    public String snapshot() {
      return "";
    }

    @Override
    public void restore(String state) {}
  }

  private static <S> MachineChaos<Loan, Integer, S> chaos(
      Supplier<? extends StateMachine<Loan, Integer, S>> machines) {
    return MachineChaos.of(machines, random -> new Loan("book " + random.nextInt(2)));
  }

  private static void readsDate(MachineChaos<?, ?, ?> chaos) {
    assertThatThrownBy(() -> chaos.run(SEEDS)).hasMessageContainingAll("SM7", "LocalDate.now");
  }

  private static void onlyOpenTermsFail(Function<Term, MachineChaos<?, ?, ?>> chaosWith) {
    chaosWith.apply(Term.FIXED).run(SEEDS);
    readsDate(chaosWith.apply(Term.OPEN));
  }

  @Test
  @DisplayName("Numbers, enums, lists and records reach the copy, though no field keeps them")
  void values() {
    onlyOpenTermsFail(term -> chaos(() -> new Library(2, term)));
    onlyOpenTermsFail(term -> {
      List<Book> books = List.of(new Book("book 1", term));
      return chaos(() -> new Library(books));
    });
    readsDate(chaos(() -> new Library(ownBooks)));
  }

  @Test
  @DisplayName("An object of the user's own class is copied with its collections and cycles")
  void config() {
    onlyOpenTermsFail(term -> {
      Config config = new Config(term);
      return chaos(
          () -> new Library(config.fallback.favourites.get(term).stream().toList()));
    });
  }

  @Test
  @DisplayName("Of two suppliers that look the same, the one that answers like the user's counts")
  void lookAlikes() {
    chaos(() -> new Library(2, Term.FIXED)).run(SEEDS);
    readsDate(chaos(() -> new Library(2, Term.OPEN)));
  }

  @Test
  @DisplayName("If no answer tells two suppliers apart, both are checked, and a finding says so")
  void sameAnswers() {
    char marker = "x".charAt(0); // only these two capture a char
    var quiet = chaos(() -> new Desk(_ -> marker));
    var timed = chaos(() -> new Desk(_ -> Math.random() < 2 ? marker : 0));
    for (var chaos : List.of(quiet, timed)) {
      assertThatThrownBy(() -> chaos.run(SEEDS))
          .hasMessageContainingAll("Math.random", "may come from another supplier");
    }
  }

  @Test
  @DisplayName("A lambda that the constructor gets is checked too, also one from outside")
  void lambdas() {
    chaos(() -> new Desk(loan -> loan.title().length())).run(SEEDS);
    readsDate(chaos(() -> new Desk(_ -> LocalDate.now(UTC).getYear())));
    Callable<LocalDate> today = LocalDate::now;
    readsDate(chaos(() -> new Desk(_ -> today == null ? 0 : 1)));
  }

  @Test
  @DisplayName("A test's static fields are copied, unless the machine itself reads one")
  void staticFields() {
    SHELF.add("book 1");
    chaos(() -> new Library(List.of(new Book(SHELF.getFirst(), Term.FIXED)))).run(SEEDS);
    Catalogue.term = Term.OPEN;
    readsDate(chaos(() -> new Library(2, Catalogue.term)));
    var dated = chaos(() -> new Library(2, Term.FIXED) {
      @Override
      public Integer apply(Loan loan) {
        return -THIS_YEAR;
      }
    });
    assertThatThrownBy(() -> dated.run(SEEDS)).hasMessageContaining("ArgumentsTest.<clinit> calls");
  }

  @Test
  @DisplayName("A machine that cannot be copied does not pass, until the check is waived")
  void noCopy() {
    IntSupplier year = oneYear;
    assertThat(year).isNotSameAs(anotherYear);
    var chaos = chaos(() -> new Desk(_ -> year.getAsInt()));
    assertThatThrownBy(() -> chaos.run(SEEDS))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(
            "unknown", "any of the lines", ".waiving(MachineChaos.Check.DETERMINISM)");
    chaos
        .upgradingTo(() -> new Desk(_ -> year.getAsInt()), _ -> new Loan("book 1"))
        .waiving(Check.DETERMINISM)
        .run(SEEDS);
  }

  @Test
  @DisplayName("A generator from outside does not pass, however seldom it changes an answer")
  void outsideGenerator() {
    Random random = new Random(1);
    assertThatThrownBy(() -> chaos(() -> new Desk(_ -> random.nextInt(1))).run(SEEDS))
        .hasMessageContainingAll("unknown", "a random generator from outside");
  }

  static final class Catalogue {
    static final List<String> TITLES = new ArrayList<>();
    static Term term;
  }

  @Test
  @DisplayName("A copy that answers otherwise than the original proves nothing")
  void otherAnswers() {
    Catalogue.TITLES.addAll(List.of("book 0", "book 1"));
    long marker = 0; // no other supplier captures a long
    assertThatThrownBy(() -> chaos(
                () -> new Library(Catalogue.TITLES.size() + (int) marker, Term.OPEN))
            .run(SEEDS))
        .hasMessageContainingAll("could not be checked", "a refusal in a copy of it");
  }
}
