package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.trials.PrintedText;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BrokenDeclarationsTest {
  private static final String LAMP = "class Lamp { int watts() { return 40; } }";
  private static final String DIMMED = "class Lamp { int watts(int less) { return 40 - less; } }";
  private static final String BRIGHT =
      "class Bright extends Lamp {\n  @Override\n  int watts() { return 80; }\n}";

  private final PrintedText printed = new PrintedText();

  @AutoClose
  private final CellEngine engine = CellEngine.open(printed);

  private int number;

  private CellResult run(String source) {
    return engine.run(++number, source, Duration.ofMinutes(10));
  }

  /** Runs cells that must succeed, and returns what the last one printed. */
  private String declare(String... cells) {
    for (String cell : cells) {
      printed.take();
      assertThat(run(cell).asFailure()).as(cell).isNull();
    }
    return PrintedText.text(printed.take());
  }

  private String failure(String source) {
    return String.join("\n", run(source).asFailure().traceback());
  }

  @Test
  @DisplayName(
      "The edit of a base class, and each use of the subclass, name the method and the cure")
  void changedMethodOfBaseClass() {
    String explanation = """
        Bright (cell 2) no longer compiles since Lamp was declared again in cell 3:
          line 2: watts has @Override, but no supertype has such a method now
              @Override
              ^
        Change Bright to fit and run its cell again, or undo the change to Lamp.""";
    assertThat(declare(LAMP, BRIGHT, DIMMED)).isEqualToNormalizingNewlines(explanation + "\n");
    assertThat(failure("new Bright()")).contains("cannot find symbol").endsWith(explanation);
    assertThat(failure("Supplier<Lamp> make = Bright::new;")).endsWith(explanation);
    assertThat(failure("class Brighter extends Bright {}")).endsWith(explanation);
    assertThat(declare("1 + 1")).as("the warning is given once").isEmpty();
    assertThat(failure("new Candle()")).as("another mistake").doesNotContain("Bright");
  }

  @Test
  @DisplayName("Through two levels of subclasses, only the class that does not fit is blamed")
  void twoLevels() {
    String warning = declare(
        LAMP,
        BRIGHT,
        "class Flood extends Bright { @Override int watts() { return 3 * super.watts(); } }",
        "var flood = new Flood();\nint total() { return new Flood().watts(); }",
        DIMMED);
    assertThat(warning).containsOnlyOnce("no longer compiles").contains("Bright (cell 2)");
    for (String use : new String[] {"new Flood()", "total()", "flood.watts()"}) {
      assertThat(failure(use))
          .containsOnlyOnce("no longer compiles")
          .contains("Bright (cell 2)", "watts has @Override");
    }
    declare(LAMP);
    assertThat(run("total()")).isEqualTo(new CellResult.Value(Map.of("text/plain", "240")));
    assertThat(failure("flood"))
        .contains("flood (cell 4) has no value since Lamp was declared again")
        .endsWith("Run the cell that declares flood once more.");
  }

  @Test
  @DisplayName(
      "A changed record is blamed for the class, the method and the variable that it breaks")
  void changedRecord() {
    declare(
        "record Toy(int age) {}",
        "class Shelf { Toy first() { return new Toy(1); } }",
        "int ageOf(Toy toy) { return toy.age(); }",
        "var bear = new Toy(3);",
        "record Toy(String name, int years) {}");
    assertThat(failure("new Shelf()"))
        .contains("Shelf (cell 2) no longer compiles since Toy", "constructor Toy")
        .doesNotContain("not declared yet");
    assertThat(failure("ageOf(null)")).contains("ageOf (cell 3)", "it uses method age()");
    assertThat(failure("bear")).contains("bear (cell 4) has no value", "constructor Toy");
  }

  @Test
  @DisplayName("A new method of an interface is named")
  void changedInterface() {
    declare(
        "interface Toy {}", "record Bear() implements Toy {}", "interface Toy { void squeak(); }");
    assertThat(failure("new Bear()")).contains("Bear (cell 2)", "abstract method squeak()");
    assertThat(failure("Object make() { return new Bear(); }\nmake()"))
        .contains("make depends on Bear", "abstract method squeak()");
  }

  @Test
  @DisplayName("A changed constructor and a removed field are named")
  void changedConstructorAndField() {
    declare("class Toy { int age; }", "class Bear extends Toy { int next() { return age + 1; } }");
    assertThat(declare("class Toy {}")).contains("Bear (cell 2)", "it uses variable age");
    assertThat(failure("new Bear().next()")).contains("it uses variable age");
    declare("class Toy { int age; Toy(int age) {} }");
    assertThat(failure("new Bear()")).contains("constructor Toy", "required: int");
  }

  @Test
  @DisplayName("A method with another result is blamed, also when its caller's failure is wrapped")
  void changedMethod() {
    declare(
        "int age() { return 1; }", "int next() { return age(); }", "String age() { return \"\"; }");
    assertThat(failure("CompletableFuture.supplyAsync(() -> next(), Runnable::run).join()"))
        .contains(
            "next (cell 2) no longer compiles since age", "String cannot be converted to int");
  }

  @Test
  @DisplayName("Of two classes that need each other, the one with the error is blamed")
  void cycle() {
    declare(
        LAMP,
        "class Desk extends Lamp { Room room; @Override int watts() { return 1; } }\n"
            + "class Room { Desk desk; }",
        DIMMED);
    assertThat(failure("new Room()"))
        .containsOnlyOnce("no longer compiles")
        .contains("Desk (cell 2)", "watts has @Override");
  }

  @Test
  @DisplayName("An edit that does not compile is what has to be corrected")
  void rejectedEdit() {
    declare(LAMP, BRIGHT);
    assertThat(failure(LAMP.replace("40", "true"))).doesNotContain("Bright");
    assertThat(failure("new Bright()"))
        .endsWith("Correct the error in Lamp and run its cell again.");
    assertThat(declare(LAMP + "\nnew Bright();")).isEmpty();
  }

  @Test
  @DisplayName("A cell that mends what it breaks gets no warning")
  void mendedInTheSameCell() {
    assertThat(declare(LAMP, BRIGHT, DIMMED + BRIGHT.replace("watts()", "watts(int less)")))
        .isEmpty();
  }
}
