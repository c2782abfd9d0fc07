package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class JavaColorsTest {
  private static String marked(String source) {
    return JavaColors.html(source)
        .replaceAll("<span class=\"(\\w+)\">", "[$1 ")
        .replace("</span>", "]");
  }

  @Test
  @DisplayName("Keywords, texts, numbers and comments are told apart; a word within a text is none")
  void kinds() {
    assertThat(marked("return \"new // \\\" x\" + 1_000L; // if so"))
        .isEqualTo("[keyword return] [text &quot;new // \\&quot; x&quot;] + [literal 1_000L];"
            + " [comment // if so]");
    assertThat(marked("@Test void newest(){ c='\\''; /* a\nb */ }"))
        .isEqualTo(
            "[keyword @Test] [keyword void] newest(){ c=[text '\\'']; [comment /* a\nb */] }");
    assertThat(marked("\"\"\"\nif \"x\"\n\"\"\" a<b"))
        .isEqualTo("[text &quot;&quot;&quot;\nif &quot;x&quot;\n&quot;&quot;&quot;] a&lt;b");
  }

  @Test
  @DisplayName("Source that is cut off or very long is shown all the same")
  void anySource() {
    assertThat(marked("x = \"open\ny = 'z")).isEqualTo("x = &quot;open\ny = 'z");
    String text = "\"" + "a\\n".repeat(2_000) + "\"";
    assertThat(marked(text)).hasSize(text.length() + "[text ]".length() + 2 * "quot;".length());
  }
}
