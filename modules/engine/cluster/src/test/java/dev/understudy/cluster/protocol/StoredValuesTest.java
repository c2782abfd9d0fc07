package dev.understudy.cluster.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.understudy.cluster.TypeRules;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class StoredValuesTest {
  enum Size {
    SMALL
  }

  record Item(String name, int count, BigDecimal price, Size size, Optional<String> note) {}

  record Name(String name) {}

  record Box(List<Name> names) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Lenient(String name) {}

  record Hiding(String name, @JsonIgnore String secret) {}

  record Trimmed(String name) {
    static final TypeRules TYPES = TypeRules.defaults().dropping(Trimmed.class, "colour");
  }

  record Titled(String title) {
    static final TypeRules TYPES =
        TypeRules.defaults().upgrade(Name.class, Titled.class, old -> new Titled(old.name()));
  }

  private final StoredValues<Item> items = StoredValues.of(Item.class);

  @Test
  @DisplayName("A value reads back equal, and a field that an old value lacks gets its default")
  void readsOwnAndOldValues() {
    var bear = new Item("bear", 2, new BigDecimal("9.90"), Size.SMALL, Optional.of("soft"));
    assertThat(items.decode("toy", items.encode(bear))).isEqualTo(bear);
    assertThat(items.decode("toy", "{\"name\":\"bear\"}"))
        .isEqualTo(new Item("bear", 0, null, null, Optional.empty()));
  }

  @Test
  @DisplayName(
      "An unknown field is refused, even if it is zero, nested, or ignored by an annotation")
  void refusesUnknownFields() {
    assertRefused(Name.class, "{\"name\":\"bear\",\"colour\":\"red\"}", "Name.colour");
    assertRefused(Name.class, "{\"name\":\"bear\",\"count\":0}", "Name.count");
    assertRefused(Box.class, "{\"names\":[{\"name\":\"bear\",\"count\":1}]}", "Name.count");
    assertRefused(Lenient.class, "{\"name\":\"bear\",\"count\":1}", "Lenient.count");
  }

  @Test
  @DisplayName("A value of another type is refused with its key and its field")
  void namesKeyAndField() {
    assertRefused(Item.class, "{\"name\":\"bear\",\"count\":\"two\"}", "Item.count");
    assertRefused(Item.class, "{\"name\":\"bear\",\"size\":\"HUGE\"}", "Item.size");
    assertRefused(Name.class, "{\"title\":\"bear\"}", "[title]");
    assertRefused(Name.class, "bear", "not JSON");
    assertRefused(Name.class, "null", "not a Name but null");
  }

  @Test
  @DisplayName("The rules of a type drop a field and upgrade an old record")
  void followsRules() {
    assertThat(
            StoredValues.of(Trimmed.class).decode("toy", "{\"name\":\"bear\",\"colour\":\"red\"}"))
        .isEqualTo(new Trimmed("bear"));
    assertThat(StoredValues.of(Titled.class).decode("toy", "{\"name\":\"bear\"}"))
        .isEqualTo(new Titled("bear"));
    assertRefused(Titled.class, "{\"title\":\"bear\",\"count\":0}", "Titled.count");
  }

  @Test
  @DisplayName("Null is not written, nor is a value that would lose a field")
  void refusesWhatWouldNotReadBack() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> items.encode(null))
        .withMessageContaining("the Item is null");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StoredValues.of(Hiding.class).encode(new Hiding("bear", "brown")))
        .withMessageContaining("secret");
  }

  @Test
  @DisplayName("A value that is too large for a node is refused with the limit")
  void refusesWhatNoNodeSaves() {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> StoredValues.of(Name.class).encodeForNode("toy", new Name("x".repeat(1_000_000))))
        .withMessageContaining("the limit is 1000000");
  }

  private static void assertRefused(Class<?> type, String text, String field) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> StoredValues.of(type).decode("toy", text))
        .withMessageContainingAll("'toy'", field);
  }
}
