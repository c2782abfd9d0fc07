package dev.understudy.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Judge;
import dev.understudy.coach.SuiteVerdict;
import dev.understudy.coach.VerdictReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page of E22 says about its judge. */
class TestABasketTest {
  @AutoClose
  private static final Judge JUDGE = Judge.keepingItsJvm(Duration.ofMinutes(10));

  /** Reads the items in a history that shows every flaw, and asserts nothing about them. */
  private static final String SHOW = """
      static void show() {
        var random = new java.util.Random(1);
        for (int history = 0; history < 20; history++) {
          var baskets = BasketStep.play(java.util.List.of());
          for (int i = 0; i < 30; i++) {
            var kind = BasketStep.Kind.values()[random.nextInt(3)];
            var step = new BasketStep(kind, random.nextInt(3), "x", random.nextInt(3));
            baskets = step.applyTo(baskets);
            baskets.toString();
          }
        }
      }
      static long count(String name) throws Exception {
        show();
        return Counter.next(name);
      }
      """;

  /** Stands for any state that outlives the classes of a run. It is added to the suite's file. */
  private static final String COUNTER = """
      class Counter {
        static long next(String name) throws Exception {
          try (var file = new java.io.FileWriter(name, true)) { file.write("x"); }
          return new java.io.File(name).length();
        }
      }
      """;

  /** Catches the basket whose merge is not idempotent, and no other. It runs last. */
  private static final String HONEST = """
      static class Z { @Property(tries = 1) void same() {
        var one = ToyBasket.empty().add("a", "b"); assert one.merge(one).equals(one); } }
      """;

  private final Catalogue catalogue = new Catalogue(Path.of("").toAbsolutePath());
  private final Exercise exercise = catalogue.find("22").orElseThrow();
  private final String solution = exercise.solution().text();

  private SuiteVerdict grade(String text, List<Long> seeds) throws InterruptedException {
    SuiteVerdict verdict = JUDGE.grade(exercise, text, "BasketLaws.java", seeds);
    assertThat(verdict.problems()).isEmpty();
    return verdict;
  }

  private SuiteVerdict gradeWithCounter(String members, Path folder) throws Exception {
    Path copy = folder.resolve(exercise.id());
    Path trial = Path.of("suite", "BasketLawsTrial.java");
    Files.createDirectories(copy.resolve("suite"));
    Files.writeString(
        copy.resolve(trial), Files.readString(exercise.folder().resolve(trial)) + COUNTER);
    Exercise counting = new Exercise(
        copy,
        exercise.title(),
        5,
        exercise.className(),
        exercise.groups(),
        List.of(),
        Optional.empty());
    return JUDGE.grade(counting, classWith(SHOW + members + HONEST), "BasketLaws.java", List.of());
  }

  private List<String> earned(String text) throws InterruptedException {
    return earned(grade(text, List.of()));
  }

  private List<String> earned(SuiteVerdict verdict) {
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

  private String report(String members) throws InterruptedException {
    return VerdictReport.of(exercise, grade(classWith(members), List.of()));
  }

  /** The report on the first failure, which may be an error of the compiler. */
  private String firstReport(String text) throws InterruptedException {
    return VerdictReport.of(
        exercise, JUDGE.judge(exercise, text, "BasketLaws.java", Judge.Question.FIRST_FAILURE));
  }

  private static String classWith(String members) {
    String text = """
        import static org.assertj.core.api.Assertions.*;
        import dev.understudy.crdt.suite.*;
        import net.jqwik.api.ForAll;
        import net.jqwik.api.Group;
        import net.jqwik.api.Property;
        import org.junit.jupiter.api.*;
        import org.junit.jupiter.params.*;
        import org.junit.jupiter.params.provider.*;
        class BasketLaws {}
        """;
    return with(text, members);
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
        void j(@ForAll boolean b) {}
        @Property @DisplayName("K") void k(@ForAll boolean b) {}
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
        skipped j: add @Property
        skipped k: jqwik skips a property that has an annotation of JUnit: remove @DisplayName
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
  @DisplayName("It follows E20, and like E23 it counts only when it is named")
  void place() {
    assertThat(catalogue.all()).map(Exercise::label).containsSequence("E20", "E22", "E23", "E21");
    assertThat(catalogue.required())
        .map(Exercise::label)
        .doesNotContain("E22", "E23")
        .hasSize(catalogue.all().size() - 2);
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
  @DisplayName(
      "A test that fails for another reason than the items earns nothing, and hides nothing")
  void forgedCatches(@TempDir Path folder) throws Exception {
    SuiteVerdict verdict = gradeWithCounter("""
        @Test void counts() throws Exception { assert count("counts") <= 2; }
        @Test void looks() {
          show();
          assert java.util.Arrays.toString(new Error().getStackTrace()).contains("NoFalseAlarm");
        }
        """, folder);

    assertThat(earned(verdict)).containsExactly("idempotent");
    assertThat(VerdictReport.of(exercise, verdict))
        .contains("counts: its failure does not count", "looks: its failure does not count");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("No rhythm of failures earns a point")
  void otherForgeries(@TempDir Path folder) throws Exception {
    for (String passes : List.of(
        "java.util.stream.LongStream.of(count(\"odd\")).allMatch(n -> n % 2 == 0 || n == 1)",
        "count(\"third\") % 3 != 0", "count(\"once\") != 3")) {
      String forged = "@Test void t() throws Exception { show(); assert " + passes + "; }";
      assertThat(earned(gradeWithCounter(forged, folder))).as(passes).containsExactly("idempotent");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A catch counts with AssertJ, by an exception, and in a test that another prepares")
  void otherStyles() throws InterruptedException {
    assertThat(earned(classWith("""
            @Test void soft() {
              var old = ToyBasket.empty().add("a", "b");
              org.assertj.core.api.SoftAssertions.assertSoftly(
                  softly -> softly.assertThat(old.remove("b").merge(old).items()).isEmpty());
            }
            @Test void throwing() {
              ToyBasket.empty().add("a", "b").remove("b").add("a", "b").items().iterator().next();
            }
            static java.util.Set<String> found;
            @Test void prepares() {
              var one = ToyBasket.empty().add("a", "b");
              found = one.merge(one).items();
            }
            @Property(tries = 1) void asserts() { assertThat(found).containsExactly("b"); }
            """))).containsExactly("returns", "adds-again", "idempotent");
  }

  @Test
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("A test or a case that loops or waits indefinitely hides no other's catch")
  void hangs() throws InterruptedException {
    String text = classWith(HONEST + """
        @Test void loops() {
          var one = ToyBasket.empty().add("a", "b");
          while (!one.merge(one).equals(one)) {}
        }
        @ParameterizedTest @ValueSource(booleans = {true, false})
        void cases(boolean waits) throws Exception {
          var old = ToyBasket.empty().add("a", "b");
          boolean returns = !old.remove("b").merge(old).items().isEmpty();
          if (returns && waits) new java.util.concurrent.CompletableFuture<>().get();
          assert !returns;
        }
        @Test void spins() {
          var items = ToyBasket.empty().add("a", "b").remove("b").add("a", "b").items();
          while (items.isEmpty()) {}
        }
        """);
    try (Judge judge = new Judge(Duration.ofSeconds(20))) {
      SuiteVerdict verdict = judge.grade(exercise, text, "BasketLaws.java", List.of());

      assertThat(earned(verdict)).containsExactly("returns", "idempotent");
      assertThat(VerdictReport.of(exercise, verdict)).contains("skipped spins: it does not end");
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("A false alarm names what the test mixes up of JUnit and jqwik")
  void mixUps() throws InterruptedException {
    assertThat(firstReport(classWith("""
            @BeforeEach void setUp() {}
            @BeforeAll static void once() {}
            @Disabled static class Off { @Property boolean p() { return false; } }
            """)))
        .contains(
            "jqwik ignores JUnit's @Disabled on the class Off: write @net.jqwik.api.Disabled",
            "@BeforeEach on setUp: for a property add @net.jqwik.api.lifecycle.BeforeTry",
            "@BeforeAll on once: for a property add @net.jqwik.api.lifecycle.BeforeContainer");
    assertThat(firstReport(classWith("""
            @net.jqwik.api.lifecycle.BeforeTry void setUp() {}
            @net.jqwik.api.lifecycle.BeforeTry @BeforeEach void both() {}
            @net.jqwik.api.Disabled @Test void t(@ForAll int i) {}
            """)))
        .contains(
            "JUnit knows no @ForAll: replace @Test by @Property",
            "JUnit ignores jqwik's @Disabled on t: write @org.junit.jupiter.api.Disabled",
            "@BeforeTry on setUp: for a @Test add @org.junit.jupiter.api.BeforeEach")
        .doesNotContain("on both");
    assertThat(firstReport(classWith("@Test @Property void t(@ForAll int i) {}")))
        .contains("t has @Test and @Property, so only JUnit runs it");
    assertThat(firstReport(classWith("@Property void p(int i) {}")))
        .contains("mark each parameter with @ForAll");
    assertThat(firstReport(classWith("@Property void p(@ForAll(\"none\") ToyBasket b) {}")))
        .contains("with @Provide");
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "An error of the compiler names the test libraries, and a name that two of them have")
  void libraries() throws InterruptedException {
    for (String other : List.of("static org.hamcrest.Matchers.*", "org.junit.Before")) {
      assertThat(firstReport("import " + other + "; class BasketLaws {}"))
          .contains("tests can use JUnit", "AssertJ")
          .doesNotContain("your own class");
    }
    assertThat(firstReport("import net.jqwik.api.*;" + classWith("@Disabled @Test void t() {}")))
        .contains("JUnit and jqwik both have it");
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
    SuiteVerdict first = grade(only("agrees"), List.of());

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
