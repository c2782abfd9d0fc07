package dev.understudy.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WindowsArgumentsTest {
  @Test
  @DisplayName("Blanks separate arguments, except in quotes")
  void blanks() {
    assertThat(WindowsArguments.split(" put\t日本🐻  \"a b\"c \"\" \"open end"))
        .containsExactly("put", "日本🐻", "a bc", "", "open end");
  }

  @Test
  @DisplayName("A backslash is special only before a quote, and two quotes in quotes are one")
  void escapes() {
    assertThat(WindowsArguments.split("\\\\host\\ä\\ \"a b\\\\\" c\\\"d \"e\"\"f g\""))
        .containsExactly("\\\\host\\ä\\", "a b\\", "c\"d", "e\"f g");
  }
}
