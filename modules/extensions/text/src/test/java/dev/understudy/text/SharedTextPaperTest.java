package dev.understudy.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.understudy.text.SharedText.CharId;
import dev.understudy.text.SharedText.Delete;
import dev.understudy.text.SharedText.Insert;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.SharedText.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SharedTextPaperTest {

  static Stream<Function<String, SharedText>> classes() {
    return Stream.of(Text::new, SimpleText::new);
  }

  @ParameterizedTest
  @MethodSource("classes")
  @DisplayName("Two shopping lists written during a partition do not interleave")
  void noInterleaving(Function<String, SharedText> newText) {
    SharedText paris = newText.apply("paris");
    SharedText tokyo = newText.apply("tokyo");
    tokyo.merge(paris.insert(0, "Buy: ."));
    List<Operation> fromParis = type(paris, 5, "milk, eggs");
    List<Operation> fromTokyo = typeBackwards(tokyo, 5, "rice, fish");
    paris.merge(fromTokyo);
    tokyo.merge(fromParis);
    assertEquals("Buy: milk, eggsrice, fish.", paris.toString());
    assertEquals("Buy: milk, eggsrice, fish.", tokyo.toString());
  }

  private static List<Operation> type(SharedText text, int position, String word) {
    List<Operation> operations = new ArrayList<>();
    for (int i = 0; i < word.length(); i++) {
      operations.addAll(text.insert(position + i, word.substring(i, i + 1)));
    }
    return operations;
  }

  private static List<Operation> typeBackwards(SharedText text, int position, String word) {
    List<Operation> operations = new ArrayList<>();
    for (int i = word.length() - 1; i >= 0; i--) {
      operations.addAll(text.insert(position, word.substring(i, i + 1)));
    }
    return operations;
  }

  @ParameterizedTest
  @MethodSource("classes")
  @DisplayName("A delta contains only what the other replica lacks")
  void delta(Function<String, SharedText> newText) {
    SharedText paris = newText.apply("paris");
    SharedText tokyo = newText.apply("tokyo");
    tokyo.merge(paris.insert(0, "Hello"));
    paris.insert(5, " world");
    List<Operation> delta = paris.since(tokyo.version());
    assertEquals(1, delta.size());
    tokyo.merge(delta);
    assertEquals("Hello world", tokyo.toString());
    assertEquals(List.of(), paris.since(tokyo.version()));
  }

  @ParameterizedTest
  @MethodSource("classes")
  @DisplayName("A surrogate pair is never split, neither here nor by another replica")
  void surrogatePairs(Function<String, SharedText> newText) {
    SharedText text = newText.apply("paris");
    text.insert(0, "a😀b");
    CharId id = new CharId("mallory", 0);
    assertRefused("surrogate pair", () -> text.insert(2, "x"));
    assertRefused("surrogate pair", () -> text.delete(0, 2));
    assertRefused("surrogate pair", () -> text.delete(2, 1));
    assertRefused("surrogate pair", () -> text.insert(0, "\uD83D"));
    assertRefused("surrogate pair", () -> text.apply(new Delete(id, new CharId("paris", 1), 1)));
    assertRefused("surrogate pair", () -> text.apply(new Delete(id, new CharId("paris", 2), 1)));
    assertRefused(
        "surrogate pair",
        () -> text.apply(new Insert(id, new CharId("paris", 1), Side.RIGHT, "x")));
    assertRefused(
        "surrogate pair", () -> text.apply(new Insert(id, new CharId("paris", 2), Side.LEFT, "x")));
    assertEquals("a😀b", text.toString());
    text.delete(1, 2);
    assertEquals("ab", text.toString());
  }

  @ParameterizedTest
  @MethodSource("classes")
  @DisplayName("An operation that arrives too early is refused and can be applied later")
  void missingOperations(Function<String, SharedText> newText) {
    SharedText paris = newText.apply("paris");
    SharedText tokyo = newText.apply("tokyo");
    List<Operation> first = paris.insert(0, "one");
    List<Operation> second = paris.insert(0, "two");
    List<Operation> third = paris.delete(4, 1);
    assertRefused("missing", () -> tokyo.merge(second));
    assertRefused("missing", () -> tokyo.merge(third));
    assertRefused(
        "missing",
        () -> tokyo.apply(new Insert(new CharId("x", 0), new CharId("y", 7), Side.RIGHT, "z")));
    assertEquals("", tokyo.toString());
    assertEquals(Map.of(), tokyo.version());
    Stream.of(first, second, third).forEach(tokyo::merge);
    assertEquals("twooe", tokyo.toString());
  }

  @ParameterizedTest
  @MethodSource("classes")
  @DisplayName("Positions outside the text are refused")
  void positions(Function<String, SharedText> newText) {
    SharedText text = newText.apply("paris");
    text.insert(0, "abc");
    assertThat(assertThrows(IndexOutOfBoundsException.class, () -> text.insert(4, "x")))
        .hasMessage("position 4 is outside the text: give one from 0 to 3");
    assertThrows(IndexOutOfBoundsException.class, () -> text.insert(-1, "x"));
    assertThrows(IndexOutOfBoundsException.class, () -> text.delete(2, 2));
    assertThrows(IndexOutOfBoundsException.class, () -> text.delete(-1, 2));
    assertThrows(RuntimeException.class, () -> text.delete(2, -1));
    assertEquals("abc", text.toString());
    assertEquals(List.of(), text.insert(1, ""));
    assertEquals(List.of(), text.delete(3, 0));
  }

  static void assertRefused(String reason, Runnable action) {
    String message = assertThrows(IllegalArgumentException.class, action::run).getMessage();
    assertTrue(message.contains(reason), message);
  }
}
