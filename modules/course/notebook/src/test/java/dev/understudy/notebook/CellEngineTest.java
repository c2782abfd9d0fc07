package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.trials.PrintedText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

public class CellEngineTest {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final PrintedText printed = new PrintedText();

  @AutoClose
  private final CellEngine engine = CellEngine.open(printed);

  private int number;

  private CellResult run(String source) {
    return engine.run(++number, source, LIMIT);
  }

  private CellResult.Failure failing(String source) {
    return (CellResult.Failure) run(source);
  }

  private static CellResult text(String text) {
    return new CellResult.Value(Map.of("text/plain", text));
  }

  @Test
  @DisplayName("The value of a cell is that of its last expression, with or without a semicolon")
  void valueOfLastExpression() {
    assertThat(run("int a = 20; int twice(int n) { return 2 * n; } twice(a) + 2"))
        .isEqualTo(text("42"));
    assertThat(run("a;")).isEqualTo(text("20"));
    assertThat(run("\"two words\".length();")).isEqualTo(text("9"));
    assertThat(run("new int[][] {{1, 2}, {3}}")).isEqualTo(text("[[1, 2], [3]]"));
    assertThat(run("new int[] {1, 2}")).isEqualTo(text("[1, 2]"));
  }

  @Test
  @DisplayName("A declaration, an assignment, a statement and null show nothing")
  void nothingToShow() {
    for (String source : new String[] {
      "int b = 1",
      "b = 2",
      "b++; for (;;) break;",
      "String none = null;",
      "none",
      "// only a comment",
      "",
      "import java.sql.*;"
    }) {
      assertThat(run(source)).as(source).isEqualTo(new CellResult.Nothing());
    }
  }

  @Test
  @DisplayName("A class of a cell has a class file, as MachineChaos needs it")
  void classFile() {
    run("record Toy() {}");
    run("var toyFile = \"/\" + Toy.class.getName().replace('.', '/') + \".class\";");
    assertThat(run("Toy.class.getResourceAsStream(toyFile).read()")).isEqualTo(text("" + 0xCA));
  }

  @Test
  @DisplayName("What a cell declares is there for the next, and may be declared anew")
  void declarationsLive() {
    run("record Point(int x) {}\nsealed interface S { record A() implements S {} }");
    run("var p = new Point(1);");
    assertThat(run("p")).isEqualTo(text("Point[x=1]"));
    run("record Point(int x, int y) {}");
    assertThat(run("new Point(1, 2)")).isEqualTo(text("Point[x=1, y=2]"));
    assertThat(run("new S.A()")).isEqualTo(text("A[]"));
  }

  @Test
  @DisplayName(
      "A method may use what a later snippet declares; a class that lacks something is an error")
  void forwardReferences() {
    assertThat(run("int even() { return odd() + 1; }\nint odd() { return 1; }\neven()"))
        .isEqualTo(text("2"));
    assertThat(failing("class Lion extends Animal {}").traceback())
        .containsExactly("CompilationError: Lion needs class Animal, which is not declared yet");
    run("int early() { return late(); }");
    assertThat(failing("early()").message())
        .isEqualTo("early needs method late(), which is not declared yet");
  }

  @Test
  @DisplayName("Declaring something again leaves the values of other variables alone")
  void valuesStay() {
    run("int half(int x) { return x / 2; }\nString name = \"alice\";");
    run("var result = half(8);\nvar greeting = \"hello \" + name.strip();");
    run("int half(int x) { return x >> 1; }\nString name = \"bob\";");
    assertThat(run("result + \", \" + greeting")).isEqualTo(text("4, hello alice"));
    printed.take();
    run("class Toy {}");
    run("Toy bear = new Toy();\nvar cat = new Toy();");
    run("class Toy { int age; }");
    assertThat(printed.take().toString())
        .contains("bear has lost its value: its class was declared again")
        .contains("cat has lost its value");
    assertThat(run("bear")).isEqualTo(new CellResult.Nothing());
    run("int age = 1;");
    run("long age = 2;");
    assertThat(printed.take()).as("age has just been set").isEmpty();
  }

  @Test
  @DisplayName("An object of a class that was declared again since is called so")
  void objectOfAnOlderClass() {
    run("class Toy {}\nList<Toy> toys = new ArrayList<>(List.of(new Toy()));");
    run("class Toy { int age; }");
    assertThat(failing("Toy first = toys.get(0);").message())
        .startsWith("this Toy was made before Toy was declared again");
  }

  @Test
  @DisplayName(
      "Types of one cell may need each other, and a wrong @Override is an error all the same")
  void typesInACycle() {
    String shapes = """
        abstract class Shape {
          static Shape of(String name) { return name.equals("dot") ? new Dot() : new Line(); }
          abstract String draw();
        }
        class Dot extends Shape { @Override String draw() { return "@Override ."; } }
        class Line extends Shape { @Override String %s() { return "-"; } String draw() { return "-"; } }
        Shape.of("dot").draw()
        """;
    assertThat(run(shapes.formatted("toString")).asFailure().message())
        .contains("cannot override toString()");
    assertThat(failing(shapes.formatted("paint")).traceback().get(0))
        .contains("line 6", "does not override");
    assertThat(run(shapes.replace("@Override String %s() { return \"-\"; }", "")))
        .isEqualTo(text("@Override ."));
  }

  @Test
  @DisplayName("A sealed type may come before its subtypes, and a pattern switch tells them apart")
  void patternSwitch() {
    assertThat(run("""
        sealed interface Message permits Vote, Other { int term(); }
        non-sealed class Other implements Message { @Override public int term() { return 0; } }
        record Vote(int term, String voter) implements Message {
          @Override public int term() { return term; }
        }
        class Ping extends Other { @Override public int term() { return 7; } }
        int termOf(Message message) {
          return switch (message) {
            case Vote(int term, _) -> term;
            case Other other -> other.term();
          };
        }
        termOf(new Vote(2, "athens")) + termOf(new Ping())
        """)).isEqualTo(text("9"));
  }

  @Test
  @DisplayName("A cell on which the compiler itself fails is an error of that cell")
  void compilerFails() {
    assertThat(failing("int deep = 1" + " + 1".repeat(20_000) + ";").message())
        .contains("too deeply nested");
    assertThat(run("2 + 2")).isEqualTo(text("4"));
    assertThat(failing("String text = \"" + "x".repeat(70_000) + "\";").message())
        .isEqualTo("constant string too long");
    assertThat(run("3 + 3")).isEqualTo(text("6"));
  }

  @Test
  @DisplayName("A magic of another kernel is called so")
  void magic() {
    assertThat(failing("%maven org.example:toys:1.0\nimport java.util.List;").message())
        .startsWith("%maven is a magic of another kernel");
  }

  @Test
  @DisplayName("A compile error shows cell, line, source and a caret")
  void compileError() {
    assertThat(failing("int a = 1;\n\nint b = 1 +\n    a.foo();").traceback())
        .startsWith(
            "CompilationError in cell 1, line 4: int cannot be dereferenced",
            "      a.foo();",
            "       ^");
    assertThat(failing("List.of(1").traceback())
        .containsExactly(
            "CompilationError in cell 2, line 1: the cell ends in the middle of this",
            "  List.of(1",
            "  ^");
  }

  @Test
  @DisplayName("A traceback names the frames in cells, by cell and line, and no others")
  void traceback() {
    run("\nint half(int n) {\n  return 100 / n;\n}");
    assertThat(failing("int none = 0;\n\nStream.of(1).map(i -> half(none)).toList()")
            .traceback())
        .first()
        .isEqualTo("java.lang.ArithmeticException: / by zero");
    assertThat(failing("half(none)").traceback())
        .containsExactly(
            "java.lang.ArithmeticException: / by zero",
            "    at half (cell 1, line 3)",
            "    at cell 3, line 1");
    run("class Half { int of(int n) { return Optional.of(n).map(i -> 1 / i).get(); } }");
    assertThat(failing("Stream.of(0).map(i -> new Half().of(i)).toList()").traceback())
        .containsExactly(
            "java.lang.ArithmeticException: / by zero",
            "    at a lambda in Half.of (cell 4, line 1)",
            "    at Half.of (cell 4, line 1)",
            "    at a lambda (cell 5, line 1)",
            "    at cell 5, line 1");
    assertThat(failing(
                "throw new IllegalStateException(\"outer\", new java.io.IOException(\"inner\"));")
            .traceback())
        .containsExactly(
            "java.lang.IllegalStateException: outer",
            "    at cell 6, line 1",
            "Caused by: java.io.IOException: inner",
            "    at cell 6, line 1");
  }

  /** Stands for code of the course. */
  public static final class Library {
    private Library() {}

    public static void refuse() {
      throw new IllegalStateException("nobody leads\nathens is down");
    }

    public static void handle(Runnable handler) {
      try {
        handler.run();
      } catch (RuntimeException thrown) {
        throw new NotebookException("athens failed: " + thrown, thrown);
      }
    }
  }

  @Test
  @DisplayName("What the course explains is a sentence, but a bug in a handler keeps its trace")
  void sentences() {
    run("import dev.understudy.notebook.CellEngineTest.Library;");
    assertThat(failing("\nLibrary.refuse()").traceback())
        .containsExactly("nobody leads", "athens is down", "(cell 2, line 2)");
    assertThat(failing("Library.handle(() -> {\n  Library.refuse();\n})").traceback())
        .containsExactly("athens failed: nobody leads", "athens is down", "(cell 3, line 2)");
    assertThat(failing("Library.handle(() -> {\n  new Random().nextInt(0);\n})").traceback())
        .containsSubsequence(
            "Caused by: java.lang.IllegalArgumentException: bound must be positive",
            "    at a lambda (cell 4, line 2)");
  }

  @Test
  @DisplayName("A non-sealed class runs, and a sealed type without subtypes says what to write")
  void sealedTypes() {
    assertThat(run("""
        sealed interface Shape permits Blob {}
        non-sealed class Blob implements Shape { String kind = "non-sealed class"; }
        class Drop extends Blob {}
        Shape.class.isSealed() + ", " + new Drop().kind // no semicolon
        """)).isEqualTo(text("true, non-sealed class"));
    assertThat(failing("sealed interface M {}\nrecord A() implements M {}").traceback())
        .anyMatch(line -> line.contains("nest the subtypes"));
  }

  @Test
  @DisplayName("A recursion without end shows both ends of its stack")
  void longStack() {
    run("int down(int n) { return down(n + 1) + 1; }");
    assertThat(failing("down(0)").traceback())
        .hasSize(22)
        .contains("    at down (cell 1, line 1)")
        .anyMatch(line -> line.matches(" {4}\\.\\.\\. and \\d+ more"));
  }

  @Test
  @DisplayName("What both streams print arrives in order, in few chunks, with its characters whole")
  void printing() {
    run(
        "System.out.println(\"é€😀\"); System.out.print(1); System.err.print(2); System.out.println(3);");
    assertThat(printed.take())
        .containsExactly(
            new CellOutput.Printed("stdout", "é€😀\n1"),
            new CellOutput.Printed("stderr", "2"),
            new CellOutput.Printed("stdout", "3\n"));
    run("for (int i = 0; i < 30_000; i++) System.out.print(\"€\");");
    assertThat(printed.take())
        .containsExactly(new CellOutput.Printed("stdout", "€".repeat(30_000)));
  }

  @Test
  @DisplayName("A cell must not end the JVM")
  void exit() {
    assertThat(failing("System.exit(0);").message()).startsWith("System.exit(0) in a cell");
  }

  @Test
  @DisplayName(
      "A value says itself how it looks, even when its class is not public or its method fails")
  void mimeBundle() {
    run("interface Drawn { Map<String, String> mimeBundle(); }");
    assertThat(run("((java.util.function.Supplier<Object>) () -> { class Inner implements Drawn {"
            + " public Map<String, String> mimeBundle() { return Map.of(\"text/html\", \"<i>\"); }"
            + " public String toString() { return \"inner\"; } } return new Inner(); }).get()"))
        .isEqualTo(new CellResult.Value(Map.of("text/html", "<i>", "text/plain", "inner")));
    assertThat(failing(
                "new Drawn() { public Map<String, String> mimeBundle() { throw new IllegalStateException(\"no\"); } }")
            .message())
        .isEqualTo("no");
  }

  @Test
  @DisplayName("Completion replaces what was begun, also in the middle of a cell")
  void completion() {
    run("String animal = \"lion\";");
    Completions found = engine.complete("int a = 1;\nanimal.toUp", 22);
    assertThat(found.texts()).contains("toUpperCase(");
    assertThat(found.start()).isEqualTo(18);
    assertThat(found.end()).isEqualTo(22);
    assertThat(engine.complete("ani", 3).texts()).contains("animal");
    assertThat(engine.complete("zzzz", 4).texts()).isEmpty();
  }

  @Test
  @DisplayName("An open bracket is incomplete, nonsense is invalid")
  void readiness() {
    assertThat(engine.readiness("int a = 1; a")).isEqualTo(Readiness.COMPLETE);
    assertThat(engine.readiness("void f() {")).isEqualTo(Readiness.INCOMPLETE);
    assertThat(engine.readiness("1 )")).isEqualTo(Readiness.INVALID);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Inspection shows our Javadoc: of a class, a constant, and each overload of a method")
  void javadoc() {
    run("import dev.understudy.launch.*; import dev.understudy.notebook.*;");
    assertThat(inspect("int a = 1;\nProgram.ja|va(x)"))
        .anyMatch(text -> text.contains("(Class<?>") && text.contains("override javaFlags."))
        .anyMatch(text -> text.contains("(String") && text.contains("not compiled against"));
    Map.of(
            "class A implements OutputListener { void f() { onText(|",
            "Receives a chunk",
            "JavaCommand.ofThis|Jvm",
            "class path of this process",
            "Temporary|Files",
            "Replaces files",
            "CellProblem.Kind.ERROR|",
            "failed unexpectedly",
            "new CellResult.TimedOut(|",
            "exceeded its time limit",
            "void f() { Program.of(\"ls\").withVariables(|",
            "Adds environment variables",
            "dev.understudy.http.Token.random()|",
            "128 random bits")
        .forEach((code, words) ->
            assertThat(inspect(code)).as(code).anyMatch(text -> text.contains(words)));
    assertThat(inspect("|")).isEmpty();
    assertThat(inspect("unknown|")).isEmpty();
  }

  private List<String> inspect(String withCursor) {
    return engine.inspect(withCursor.replace("|", ""), withCursor.indexOf('|'));
  }

  @Test
  @DisplayName("Inspection gives signatures")
  void inspection() {
    run("String animal = \"lion\";");
    assertThat(engine.inspect("animal.indexOf(", 15))
        .anyMatch(text -> text.contains("int String.indexOf(int ch)"));
  }
}
