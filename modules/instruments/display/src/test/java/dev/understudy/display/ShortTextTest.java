package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.display.internal.scene.ShortText;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ShortTextTest {

  private static List<String> variants(Object message) {
    return ShortText.variants(String.valueOf(message));
  }

  @Test
  @DisplayName("Several entries are shown as a range")
  void range() {
    assertThat(variants(new Stories.Word.Append(2, 3, 5, List.of("a", "b"))))
        .containsExactly("Append(term 2, 3..5)", "Append(3..5)", "Append");
  }

  @Test
  @DisplayName("A flag is shown by its name, preceded by not if it is false")
  void flag() {
    assertThat(variants(new Stories.Word.Vote(2, false)))
        .containsExactly("Vote(term 2, not granted)", "Vote(not granted)", "Vote");
  }

  @Test
  @DisplayName("Nested values are left out, even with commas inside")
  void nested() {
    assertThat(variants("Wrap[inner=X[a=1, b=2], key=paw]")).containsExactly("Wrap(paw)", "Wrap");
  }

  @Test
  @DisplayName(
      "The identity hash of an object without toString is removed, because it differs in each run")
  void identityHash() {
    assertThat(variants("com.acme.Thing@1b2c3d")).containsExactly("Thing");
  }

  @Test
  @DisplayName("Any other text is shortened")
  void other() {
    assertThat(variants("a plain sentence that is long\nand has two lines"))
        .containsExactly("a plain sentence that i…");
  }

  @Test
  @DisplayName("What stands first without a name is kept, and a duration is shown with its unit")
  void subjectAndDuration() {
    assertThat(variants("Append[3..5, epoch=1, committed=2]"))
        .containsExactly("Append(epoch 1, 3..5)", "Append(3..5)", "Append");
    assertThat(variants("Numbers[1, 2]")).containsExactly("Numbers");
    assertThat(variants("Renew[askedAt=PT0.007S]")).startsWith("Renew(askedAt 7 ms)");
    assertThat(variants("Put[value=PT]")).startsWith("Put(PT)");
  }
}
