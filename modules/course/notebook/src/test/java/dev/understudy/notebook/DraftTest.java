package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.trials.PrintedText;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code AbstractList} stands for a node: its {@code removeRange} is protected. */
@Tag("later-jdk")
class DraftTest {
  @AutoClose
  private final CellEngine engine = CellEngine.open(new PrintedText());

  @Test
  @DisplayName("Tab and Shift+Tab know a variable of the line above, even if it had another type")
  void lineAbove() {
    engine.run(1, "var toy = List.of(1);", Duration.ofMinutes(10));
    assertThat(tab("var toy = \"bear\";\ntoy.|\nint next;"))
        .contains("trim()")
        .doesNotContain("size()");
    assertThat(shiftTab("var toy = \"bear\";\ntoy.repeat(Math.abs(1), |"))
        .contains("String.repeat(int");
    assertThat(tab("int[] ages = {1};\nages.l|")).containsExactly("length");
  }

  @Test
  @DisplayName("A protected method is offered inside a subclass, and not outside")
  void onlyInside() {
    assertThat(tab("class A extends AbstractList<A> { void f() { removeR| } int removeRest; }"))
        .containsExactlyInAnyOrder("removeRange(", "removeRest");
    assertThat(tab("AbstractList<String> list = null; list.removeR|")).isEmpty();
  }

  @Test
  @Tag("thorough")
  @DisplayName("An inherited method is found in unfinished classes, anonymous ones and lambdas")
  void unfinished() {
    for (String code : List.of(
        "class A extends AbstractList<A> { void f() { this.",
        "class A extends AbstractList<A> { void f() { /* } */ f(\")\"); super.",
        "class A extends AbstractList<A> { void f() { forEach(one -> ",
        "class A extends AbstractList<A> { protected void ",
        "class A extends AbstractList<A> {}\nclass B extends A { B() { if (true) { ",
        "Stream.generate(() -> new AbstractList<String>() { void f() { ")) {
      assertThat(tab(code + "removeR|")).as(code).containsExactly("removeRange(");
      assertThat(shiftTab(code + "removeRange(|")).as(code).contains("removeRange(int");
    }
    assertThat(shiftTab("import dev.understudy.notebook.*;\nCellEngine e = null;\ne.inter|rupt()"))
        .contains("void CellEngine.interrupt()", "Stops the running cell");
    assertThat(tab("var toy = \"bear\"; 1 + toy.len|")).containsExactly("length()");
    assertThat(tab("int paws; 1 + paw|")).containsExactly("paws");
    assertThat(tab("int paws; // pa|")).doesNotContain("paws");
    assertThat(tab("new AbstractMap.SimpleE|")).hasSize(1);
  }

  private List<String> tab(String code) {
    return engine.complete(code.replace("|", ""), code.indexOf('|')).texts();
  }

  private String shiftTab(String code) {
    return String.join("\n", engine.inspect(code.replace("|", ""), code.indexOf('|')));
  }
}
