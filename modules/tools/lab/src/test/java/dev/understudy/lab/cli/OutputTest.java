package dev.understudy.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.lab.Screen;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class OutputTest {
  private static String answer(boolean isCutShort, String text, String... options) {
    Screen screen = new Screen();
    Output output = CommandLine.populateCommand(new Output(screen.console()), options);
    if (isCutShort) {
      output.cutShort();
    }
    ObjectNode json = Output.object("toy").put("holds", true);
    json.putObject("objectives").put("met", true);
    output.answer(() -> json, () -> text);
    return screen.out();
  }

  @Test
  @DisplayName("Rounds that were cut short claim nothing, but report what has broken")
  void cutShort() {
    assertThat(answer(false, "RTO 1 s\nholds: nothing was lost")).contains("\nholds: ");
    assertThat(answer(true, "RTO 1 s\nholds: nothing was lost"))
        .isEqualTo("RTO 1 s\nunknown: interrupted; until then nothing was lost\n");
    assertThat(answer(true, "DOES NOT HOLD: 1 run")).isEqualTo("DOES NOT HOLD: 1 run\n");
    assertThat(answer(true, "", "--json")).contains("\"holds\":false", "\"met\":false");
  }
}
