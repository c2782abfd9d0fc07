package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallsTest {
  @ParameterizedTest
  @CsvSource({
    "1, there is no such key, 1",
    "1, 'athens has ended before it caught up: look at log, and repeat the command', 1",
    "3, unknown(the client has stopped), 1",
    "70, no answer within 10 s, 1",
    "3, unknown(no answer within 10 s), 6"
  })
  @DisplayName("A test repeats a command only after a timeout, and not without end")
  void onlyTimeouts(int status, String complaint, int expected) {
    AtomicInteger attempts = new AtomicInteger();
    List<String> repeats = new ArrayList<>();
    Result last = Stalls.repeatCommand(
        "an example of StallsTest",
        () -> {
          attempts.incrementAndGet();
          return new Result(status, "", complaint);
        },
        repeats::add);
    assertThat(repeats).hasSize(expected - 1).allMatch(line -> line.startsWith("REPEATED"));
    assertThat(last.status()).isEqualTo(status);
    assertThat(attempts).hasValue(expected);
  }
}
