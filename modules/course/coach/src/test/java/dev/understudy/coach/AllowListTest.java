package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only compiles: none of these sources runs. */
class AllowListTest {
  private static final String IMPORTS = "import java.io.*; import java.util.*;"
      + " import java.util.concurrent.*; import java.util.stream.*; import dev.understudy.cluster.*;"
      + " import org.junit.jupiter.params.*; import org.junit.jupiter.params.provider.*;"
      + " import static org.assertj.core.api.Assertions.*; import static java.lang.System.*;";

  @AutoClose
  private static final Javac JAVAC = new Javac();

  @TempDir
  private static Path folder;

  private static Exercise tiny;

  @BeforeAll
  static void writeExercise() {
    tiny = TinyExercise.in(folder);
  }

  private static List<String> problems(Exercise exercise, String source) {
    return Compilation.of(exercise, source, "Tiny.java", folder, JAVAC).problems();
  }

  private static void assertRefused(String source, String name) {
    assertThat(problems(tiny, IMPORTS + source))
        .anyMatch(problem -> problem.lines().findFirst().orElseThrow().contains(name))
        .allMatch(problem -> problem.matches("(?s)Tiny.java:\\d+: .* is not allowed\\..*"));
  }

  private static String withMethod(String body) {
    return TinyExercise.with("return 0; } void other() throws Exception { " + body);
  }

  @Test
  @DisplayName("The methods that Cluster inherits are allowed like its own")
  void inheritedByCluster() {
    String body = "Cluster c = Cluster.simulated(1); c.members().forEach(c::crash); c.heal();";
    assertThat(problems(tiny, IMPORTS + withMethod(body))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      java.nio.file.Files.readString(null);                   | java.nio.file.Files.readString(
      new FileWriter("marks.csv");                            | new java.io.FileWriter(
      new java.net.Socket();                                  | new java.net.Socket()
      Runtime.getRuntime().halt(0);                           | Runtime.halt(int)
      new Thread(() -> {}) {};                                | new java.lang.Thread(
      Thread.startVirtualThread(() -> {});                    | Thread.startVirtualThread(
      class Early { Early() { getenv(); super(); } }          | System.getenv()
      switch ("") { case String _ when getenv() == null -> {} default -> {} } | System.getenv()
      if ((Object) 1 instanceof dev.understudy.coach.Exercise(var at, _, _, _, _, _, _, _)) {} | Exercise.folder()
      new Timer();                                            | new java.util.Timer()
      getenv("UNDERSTUDY_SEEDS");                             | System.getenv(
      Callable<Object> all = System::getProperties;           | System.getProperties()
      Object orders = System.in;                              | System.in
      Long.getLong("a");                                      | Long.getLong(
      Locale.setDefault(Locale.ROOT);                         | Locale.setDefault(
      Class.forName("a");                                     | Class.forName(
      getClass().getClassLoader();                            | Class.getClassLoader()
      Object type = FileOutputStream[].class;                 | java.io.FileOutputStream
      new ObjectInputStream(null);                            | new java.io.ObjectInputStream(
      new PrintStream("marks.csv");                           | new java.io.PrintStream(
      new PrintWriter("marks.csv", "UTF-8") {};               | new java.io.PrintWriter(
      new Formatter("marks.csv");                             | new java.util.Formatter(
      new Scanner((File) null);                               | new java.util.Scanner(java.io.File)
      new java.util.zip.ZipFile("in.zip");                    | new java.util.zip.ZipFile(
      List.of().parallelStream();                             | parallelStream()
      Gatherers.mapConcurrent(2, one -> one);                 | Gatherers.mapConcurrent(
      java.math.BigInteger.ONE.parallelMultiply(null);        | BigInteger.parallelMultiply(
      IO.readln();                                            | IO.readln()
      IntStream.of().parallel();                              | IntStream.parallel()
      StreamSupport.stream(List.of().spliterator(), true);    | without the argument false
      new ConcurrentHashMap<>().forEach(1, (a, b) -> {});     | ConcurrentHashMap.forEach(long
      CompletableFuture.runAsync(() -> {});                   | CompletableFuture.runAsync(
      io.vertx.core.Vertx.vertx();                            | Vertx.vertx()
      io.vertx.core.Vertx.currentContext().owner().fileSystem(); | Vertx.fileSystem()
      new io.vertx.core.json.JsonObject().mapTo(Tiny.class);  | JsonObject.mapTo(
      Cluster.local();                                        | Cluster.local()
      Cluster.simulated(1).trace();                           | Cluster.trace()
      new dev.understudy.storage.RealDisk(null, null);        | RealDisk(
      dev.understudy.coach.Trial.withSeeds(1, cluster -> {}); | Trial.withSeeds(
      new TinyTrial().three();                                | TinyTrial.three()
      new RecordCodec().decode(null, out.getClass());         | without a class literal
      class Bean { public Formatter text; } new RecordCodec().decode(null, Bean.class); | Formatter(
      record Saved(List<PrintStream> files) {}                | new java.io.PrintStream(
      assertThat(this).extracting("class.classLoader");       | extracting(java.lang.String)
      net.jqwik.api.Arbitraries.forType(Formatter.class);     | Arbitraries.forType(
      """)
  @Tag("thorough")
  void aUseOutsideTheListIsRefusedByItsName(String code, String name) {
    assertRefused(withMethod(code), name);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      abstract class A implements java.lang.reflect.InvocationHandler {}        | InvocationHandler
      class A extends B {} class B extends ClassLoader {}                       | ClassLoader
      class A extends B {} class B { Object all = getenv(); }                   | System.getenv()
      enum A { ONE { static { exit(0); } } }                                    | System.exit(int)
      interface I { Object thenRunAsync(Runnable r); } class A extends CompletableFuture<A> implements I {} | thenRunAsync(
      class A { @org.junit.jupiter.api.io.TempDir Object folder; }              | TempDir
      class A { @org.junit.jupiter.api.AutoClose("a") Object any; }             | AutoClose
      class A { @CsvFileSource(files = "marks.csv") void a() {} }               | CsvFileSource
      class A { @MethodSource({"a", "java.lang." + "System#getenv"}) void a() {} } | System#getenv
      @FieldSource("a") @FieldSource("a.B#c") @interface A {}                   | a.B#c
      class A { @ParameterizedTest void a(FileWriter file) {} }                 | java.io.FileWriter
      class A { @ParameterizedTest <T extends PrintStream> void a(T file) {} }  | PrintStream(
      class A { void a(@net.jqwik.api.constraints.UseType Formatter any) {} }   | UseType
      """)
  void soIsADeclarationOrAnAnnotation(String classes, String name) {
    assertRefused(TinyExercise.with("return 0;") + classes, name);
  }

  @Test
  @DisplayName("The syntax and the harmless library of Java 25 are allowed")
  void java25() {
    String source = withMethod("""
        enum Role { LEADER, FOLLOWER }
        record Vote(int term, Role role) {}
        Object message = List.of(1, "a").reversed().getFirst();
        IO.println(switch (message) {
          case Vote(int term, _) when term > 0 -> "vote";
          case Role.LEADER -> "leader";
          case String text -> text;
          case null, default -> Stream.of(1).gather(Gatherers.windowFixed(1)).toList();
        });
        IO.println(switch (Role.LEADER) {
          case LEADER -> 1;
          case Role other -> other.ordinal();
        });
        /// A *Markdown* comment.
        class Early {
          final int term;
          Early(int term) { this.term = Math.clamp(term, 0, 9); super(); }
          Early() { var _ = new ArrayDeque<>().reversed(); this(1); }
          void main() { new LinkedHashMap<>().sequencedKeySet().forEach(_ -> {}); }
        }
        ScopedValue<Vote> vote = ScopedValue.newInstance();
        try (var _ = new StringReader("")) {
          ScopedValue.where(vote, null).call(() -> message instanceof Position(var _, long _));
        } catch (MatchException _) {
          Pattern.compile("from the module");
        }
        """);
    assertThat(problems(tiny, "import module java.base;" + IMPORTS + source)).isEmpty();
  }

  @Test
  @DisplayName("A main method outside the class hides that class, and the judge says so")
  void compactSourceFile() {
    assertThat(problems(tiny, TinyExercise.with("return 0;") + "void main() {}"))
        .singleElement()
        .asString()
        .contains("outside any class");
  }

  @Test
  void theHarmlessNeighboursOfWhatIsRefusedPass() {
    String source = withMethod("""
        PrintStream log = err;
        new Error().printStackTrace(new PrintWriter(new StringWriter()));
        new Formatter(new StringBuilder()).format("%s", new Scanner("1").nextInt());
        StreamSupport.stream(List.of().spliterator(), false);
        new ConcurrentHashMap<>().forEach((a, b) -> {});
        var mixed = List.of(1, "a", int[].class, new int[0].clone().length, getClass().getName());
        record Saved(Map<String, List<Saved>> next) { void dump(PrintStream to) {} }
        new RecordCodec().decode(null, Saved.class);
        assertThat(List.of("a")).extracting(String::length).containsExactly(1);
        class Thread { void start() {} }
        new Thread().start(); // new java.io.File("a")
        class Laws { @ParameterizedTest @MethodSource("Tiny#cases") void a(String text) {} }
        """);
    assertThat(problems(tiny, IMPORTS + source)).isEmpty();
  }

  @Test
  void aLearnerMayUseWhatIsGivenButNeitherMoreThroughItNorAHelperOfTheSuite(@TempDir Path other)
      throws IOException {
    Exercise own = TinyExercise.in(other);
    Files.writeString(
        Files.createDirectories(own.folder().resolve("given")).resolve("Ledger.java"),
        "package school; public class Ledger extends java.io.File { public Ledger() { super(\"\"); }"
            + " public record Entry(int cents) {} public Runtime leak() { return Runtime.getRuntime(); } }");
    Files.writeString(
        own.folder().resolve("suite/Oracle.java"),
        "class Oracle { static class Inner { static int answer() { System.gc(); return 1; } } }");
    Map<String, String> refusals = Map.of(
        "new school.Ledger().delete();", "java.io.File.delete() is not allowed",
        "new school.Ledger().leak().gc();", "java.lang.Runtime.gc() is not allowed",
        "Oracle.Inner.answer();", "Oracle.Inner.answer() is not allowed",
        "new Oracle();", "new Oracle() is not allowed");

    assertThat(problems(own, TinyExercise.with("return new school.Ledger.Entry(1).cents();")))
        .isEmpty();
    refusals.forEach(
        (code, refusal) -> assertThat(problems(own, TinyExercise.with(code + " return 0;")))
            .anyMatch(problem -> problem.contains(refusal)));
    assertThat(problems(own, TinyExercise.with("return 0;") + " class Oracle { { System.gc(); } }"))
        .isNotEmpty();
  }

  @Test
  void theFileOfAnEarlierExerciseIsJudgedTooAndCannotReplaceAClassOfOurs() {
    Exercise earlier =
        new Exercise(folder, "base", 5, "Base", List.of(), List.of(), Optional.empty());
    Exercise later = new Exercise(
        tiny.folder(),
        "tiny",
        5,
        "Tiny",
        tiny.groups(),
        List.of(),
        Optional.of(Foundation.learners(earlier)));
    String source = TinyExercise.with("return 0; // extends Base");

    assertThat(problems(later.on("class Base { { System.gc(); } }", "Base.java"), source))
        .singleElement()
        .asString()
        .startsWith("Base.java:1: java.lang.System.gc() is not allowed.");
    assertThat(problems(later.on("package dev.understudy; class Suite {}", "Base.java"), source))
        .singleElement()
        .asString()
        .startsWith("Base.java:1: package dev.understudy is not allowed.");
  }
}
