package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.trials.PrintedText;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NewSyntaxTest {
  @AutoClose
  private final CellEngine engine = CellEngine.open(new PrintedText());

  private int number;

  private CellResult run(String source) {
    return engine.run(++number, source, Duration.ofMinutes(10));
  }

  /** Runs cells that must succeed, and returns the value of the last one. */
  private String valueOf(String... cells) {
    CellResult result = null;
    for (String cell : cells) {
      result = run(cell);
      assertThat(result.asFailure()).as(cell).isNull();
    }
    return ((CellResult.Value) result).content().get("text/plain");
  }

  @Test
  @DisplayName("A variable _ breaks nothing when an import has the notebook compiled again")
  void unnamedVariable() {
    assertThat(valueOf(
            "var toys = new ArrayList<String>(); var _ = toys.add(\"ball\");",
            "import java.util.regex.*; toys"))
        .isEqualTo("[ball]");
  }

  @Test
  @DisplayName("A sealed type hides an imported class of the same name")
  void ownSealedType() {
    assertThat(valueOf("""
        sealed interface Period permits Day {}
        record Day() implements Period {}
        (Period) new Day()
        """)).isEqualTo("Day[]");
  }

  @Test
  @Tag("thorough")
  @DisplayName("So do its subtypes, in any order, against any import, and when they are edited")
  void ownFamilies() {
    String family = """
        record Ok(int value) implements Timer {}
        sealed interface Timer permits Ok, Error%s {}
        non-sealed interface Error extends Timer {}
        """;
    assertThat(valueOf(
            "import java.util.Timer;",
            family.formatted(""),
            family.formatted(""),
            family.formatted(", Path") + "enum Path implements Timer { NEAR }",
            """
            int code(Timer timer) {
              return switch (timer) { case Ok(int n) -> n; case Error _ -> 10; case Path.NEAR -> 100; };
            }
            code(new Ok(1)) + code(new Error() {}) + code(Path.NEAR)
            """))
        .isEqualTo("111");
    assertThat(run("""
        sealed interface Period permits Day { default int hours() { return new Day(); } }
        record Day() implements Period {}
        """).asFailure().traceback().getFirst())
        .contains("line 1", "cannot be converted to int");
  }

  @Test
  @Tag("thorough")
  @Tag("later-jdk")
  @DisplayName("Cells take the syntax of Java 25, also after a record is declared again")
  void java25() {
    String box = "/// Holds a `}`.\nrecord Box(Object content) { %s }";
    assertThat(run("int _ = 1, two = 2; Object _ = List.of().getFirst();")
            .asFailure()
            .name())
        .endsWith("NoSuchElementException");
    assertThat(valueOf(box.formatted(""), """
            import module java.base;
            Box _ = new Box(two);
            String look(Object any) {
              return switch (any) {
                case Box(Box(String text)) when !text.isEmpty() -> text;
                case Box(_) -> "box";
                case null, default -> "nothing";
              };
            }
            class Early extends AtomicReference<Object> {
              final int size;
              Early(int size) {
                for (var _ : List.of(1, 2)) size++;
                this.size = Math.clamp(size, 0, 9);
                super(new Box(size > 0 ? "full" : "empty"));
              }
            }
            """, box.formatted("int weight() { return 1; }"), """
            var seen = new LinkedList<Object>();
            var name = ScopedValue.<String>newInstance();
            void main() { ScopedValue.where(name, "rome").run(() -> seen.addLast(name.get())); }
            Thread.startVirtualThread(() -> main()).join();
            Stream.of(look(new Box(new Early(1).get())), look(null), seen.getFirst())
                .gather(Gatherers.windowFixed(2)).toList().reversed()
            """))
        .isEqualTo("[[rome], [full, nothing]]");
  }
}
