package dev.understudy.playground;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.internal.PromiseText;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PageWordsTest {
  @Test
  @DisplayName("The script, which cannot import the constant, splits a verdict where Java joins it")
  void verdict() throws IOException {
    try (InputStream script = Verdict.class.getResourceAsStream("panels.js")) {
      assertThat(new String(script.readAllBytes(), UTF_8)).contains(PromiseText.message(")", "("));
    }
  }
}
