package dev.understudy.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.Report;
import dev.understudy.coach.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the page of E22 says about its judge. */
class TestABasketTest {
  @AutoClose
  private static final Judge JUDGE = Judge.keepingItsJvm(Duration.ofMinutes(10));

  private final Catalogue catalogue = new Catalogue(Path.of("").toAbsolutePath());
  private final Exercise exercise = catalogue.find("22").orElseThrow();
  private final String solution = exercise.solution().text();

  private Verdict grade(String text, List<Long> seeds) throws InterruptedException {
    Verdict verdict = JUDGE.grade(exercise, text, "BasketLaws.java", seeds);
    assertThat(verdict.problems()).isEmpty();
    return verdict;
  }

  private List<String> earned(String text) throws InterruptedException {
    Verdict verdict = grade(text, List.of());
    return exercise.groups().stream()
        .filter(verdict::hasEarned)
        .map(Exercise.Group::name)
        .toList();
  }

  /** The solution in which only the tests with such a name run. */
  private String only(String names) {
    return solution.replaceAll("@(Test|Property).*\n  void (?!" + names + ")", "void ");
  }

  private static String with(String text, String members) {
    return text.replace("class BasketLaws {", "class BasketLaws {" + members);
  }

  /** The report on a class with only these members. */
  private String report(String members) throws InterruptedException {
    String text = """
        import dev.understudy.crdt.suite.*;
        import net.jqwik.api.ForAll;
        import net.jqwik.api.Group;
        import net.jqwik.api.Property;
        import org.junit.jupiter.api.*;
        import org.junit.jupiter.params.*;
        import org.junit.jupiter.params.provider.*;
        class BasketLaws {}
        """;
    return Report.of(exercise, grade(with(text, members), List.of()));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A report on a missed basket counts the tests, and names each skipped one")
  void skipped() throws InterruptedException {
    String report = report("""
        @RepeatedTest(2) void runs() {}
        @Nested class Laws { @Test void t() {} @Property void a(@ForAll boolean b) {} }
        @Group class Examples { @Property void p(@ForAll boolean b) {} @Test void b() {} }
        @Test private void c() {}
        @Test @Disabled void d() {}
        @Property @net.jqwik.api.Disabled void e() {}
        @Test boolean f() { return false; }
        @Disabled static class Off { @Test void g() {} }
        private static class Hidden { @Test void h() {} }
        @Test void i() { Assumptions.assumeTrue(false); }
        """);

    assertThat(report).startsWith("We promised").contains("""
        no test failed on this broken basket (3 ran in BasketLaws)
        skipped a: move it from the class Laws to one with @net.jqwik.api.Group
        skipped b: move it from the class Examples to one with @org.junit.jupiter.api.Nested
        skipped c: remove "private"
        skipped d: remove @Disabled
        skipped e: remove @Disabled
        skipped f: make it void, and assert its result
        skipped g: remove @Disabled from the class Off
        skipped h: remove "private" from the class Hidden
        skipped i: check its assumptions and annotations
        [seed 1]
        """);
    assertThat(report("")).contains("no test ran: BasketLaws needs a method with @Test");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A report names the method of a case, shows a sample once, and speaks of no node")
  void wording() throws InterruptedException {
    assertThat(report("""
        @ParameterizedTest @ValueSource(strings = "x") void cases(String s) { assert false; }
        """)).contains("cases [1] ");
    assertThat(report("@Property boolean small(@ForAll int i) { return i < 10; }"))
        .contains("small\n  returned false\n  shrunk sample: 10\n  [seed 1]");
    assertThat(report("""
        static ToyBasket one = ToyBasket.empty().add("a", "bear");
        double luck = Math.random();
        @Test void stays() { assert one.remove("bear").merge(one).items().isEmpty(); }
        """))
        .contains("what your tests caught and printed:", "a parameter with @ForAll")
        .doesNotContain("node");
  }

  @Test
  @DisplayName("It follows E20, and is the only exercise that counts only when it is named")
  void place() {
    assertThat(catalogue.all()).map(Exercise::label).containsSequence("E20", "E22", "E21");
    assertThat(catalogue.required())
        .doesNotContain(exercise)
        .hasSize(catalogue.all().size() - 1);
  }

  @Test
  @DisplayName("A test that fails a right basket costs all points")
  void falseAlarm() throws InterruptedException {
    assertThat(earned(with(solution, "@Test void wrong() { assertEquals(1, 2); }")))
        .isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("The examples catch two baskets, each law its own, and five baskets obey the laws")
  void steps() throws InterruptedException {
    assertThat(earned(only("anOld|aRemoved"))).containsExactly("returns", "adds-again");
    for (String law : List.of("commutative", "associative", "idempotent")) {
      assertThat(earned(only(law)))
          .contains(law)
          .isSubsetOf("commutative", "associative", "idempotent");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("The stub earns nothing, even if it counts the baskets in a static field")
  void loadedAgain() throws InterruptedException {
    String counting = "static int runs; @Test void counts() { assertEquals(true, ++runs <= 2); }";
    assertThat(earned(with(exercise.stub(), counting))).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("An assert in a nested class earns points")
  void asserts() throws InterruptedException {
    String nested = "static class More { @Test void same() {"
        + " var one = ToyBasket.empty().add(\"a\", \"b\"); assert one.merge(one).equals(one); } }";
    assertThat(earned(with(exercise.stub(), nested))).containsExactly("idempotent");
  }

  @Test
  @Tag("thorough")
  @DisplayName("The model alone catches all, and shows the same shrunk samples each time")
  void repeats() throws InterruptedException {
    Verdict first = grade(only("agrees"), List.of());

    assertThat(first.passed()).isTrue();
    assertThat(first.printed().lines().filter(line -> line.contains("shrunk sample: [r")))
        .hasSize(8)
        .allSatisfy(line -> assertThat(line.split(",", -1)).hasSizeLessThan(10));
    assertThat(grade(only("agrees"), List.of())).isEqualTo(first);
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("The solution catches every flaw with each of 50 other seeds")
  void otherSeeds() throws InterruptedException {
    List<Long> seeds = LongStream.rangeClosed(2, 51).boxed().toList();
    assertThat(grade(solution, seeds).firstFailure()).isEmpty();
  }
}
