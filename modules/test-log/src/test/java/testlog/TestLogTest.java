package testlog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.logging.ConsoleHandler;
import java.util.logging.Logger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherFactory;

class TestLogTest {
  private static final Logger LOG = Logger.getAnonymousLogger();

  static final class Toys {
    @ParameterizedTest(name = "toy {index}")
    @ValueSource(strings = {"bear", "rabbit", "whale"})
    void play(String toy) {
      CompletableFuture.runAsync(() -> LOG.warning(toy)).join();
      assertThat(toy).isNotEqualTo("rabbit");
    }
  }

  @Test
  @DisplayName("The console shows the log of the test that failed, and the file that of all")
  void onlyFailures(@TempDir Path folder) throws IOException {
    LOG.setUseParentHandlers(false);
    LOG.addHandler(new ConsoleHandler());
    ByteArrayOutputStream console = new ByteArrayOutputStream();
    Path file = folder.resolve("tests.log");
    TestLog log = new TestLog(LOG, file, new PrintStream(console, true, UTF_8));
    LauncherFactory.create()
        .execute(request().selectors(selectClass(Toys.class)).build(), log);
    log.close();
    assertThat(LOG.getHandlers()).containsExactly(log);
    assertThat(console.toString(UTF_8)).contains("toy 2", "rabbit").doesNotContain("bear", "whale");
    assertThat(file).content(UTF_8).containsSubsequence("bear", "rabbit", "whale");
  }
}
