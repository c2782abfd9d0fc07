package dev.understudy.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.Screen;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class OutputTest {
  private static String answer(boolean isCutShort, Judgement soFar, String... options) {
    Screen screen = new Screen();
    Output output = CommandLine.populateCommand(new Output(screen.console()), options);
    if (isCutShort) {
      output.cutShort();
    }
    Judgement judgement = output.overall(soFar);
    output.answer(
        () -> Output.object("toy").put("verdict", judgement.json()), () -> judgement.line("1 run"));
    return screen.out();
  }

  @Test
  @DisplayName("Rounds that were cut short claim nothing, but report what has broken")
  void cutShort() {
    assertThat(answer(false, Judgement.HOLDS)).isEqualTo("holds: 1 run\n");
    assertThat(answer(true, Judgement.HOLDS)).isEqualTo("unknown: interrupted; until then 1 run\n");
    assertThat(answer(true, Judgement.BROKEN)).isEqualTo("DOES NOT HOLD: 1 run\n");
    assertThat(answer(true, Judgement.HOLDS, "--json"))
        .contains("\"verdict\":\"unknown\"", "\"interrupted\":true");
  }
}
