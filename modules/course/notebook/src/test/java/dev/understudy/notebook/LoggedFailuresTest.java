package dev.understudy.notebook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.internal.trials.PrintedText;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("an engine owns the standard streams")
class LoggedFailuresTest {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final PrintedText printed = new PrintedText();

  @AutoClose
  private final CellEngine engine = CellEngine.open(printed);

  @Test
  @DisplayName("A failure that a cluster logs names cells and lines, also of the running snippet")
  void cellsAndLines() {
    engine.run(1, """
        int unused = 0;

        class Shop {
          void buy() {
            throw new IllegalStateException("the shelf is empty");
          }
        }""", LIMIT);
    engine.run(2, """
        Runnable visit = null;
        try {
          visit = () -> new Shop().buy();
          visit.run();
        } catch (IllegalStateException thrown) {
          var at = thrown.getStackTrace()[0];
          System.getLogger("dev.understudy.cluster.Cluster").log(System.Logger.Level.ERROR,
              "'oslo' stops at " + at.getFileName() + ":" + at.getLineNumber(), thrown);
        }""", LIMIT);
    assertThat(PrintedText.text(printed.take())).endsWith("""
        'oslo' stops in cell 1, line 5
        java.lang.IllegalStateException: the shelf is empty
            at Shop.buy (cell 1, line 5)
            at a lambda (cell 2, line 3)
            at cell 2, line 4
        """);
  }
}
