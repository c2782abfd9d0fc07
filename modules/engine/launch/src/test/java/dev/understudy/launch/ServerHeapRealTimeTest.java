package dev.understudy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ServerHeapRealTimeTest {
  /** Keeps this many values of 1 KiB, and prints the MiB of its heap. */
  static final class Keeper {
    static List<byte[]> state;

    private Keeper() {}

    public static void main(String[] arguments) {
      state = Stream.generate(() -> new byte[1024])
          .limit(Long.parseLong(arguments[0]))
          .toList();
      System.out.println(Runtime.getRuntime().totalMemory() >> 20);
    }
  }

  @Test
  @DisplayName("A server's heap begins small, and grows with its state without a flag")
  void followsTheState() throws Exception {
    assertThat(heapWith(2_000)).isLessThan(64);
    assertThat(heapWith(200_000)).isBetween(200, 320);
  }

  @Test
  @DisplayName("The limits that a user gives for the heap hold")
  void yieldsToTheUser() throws Exception {
    assertThat(heapWith(2_000, "-Xmx32m")).isLessThanOrEqualTo(32);
    assertThat(heapWith(2_000, "-Xms128m")).isGreaterThanOrEqualTo(128);
  }

  private static int heapWith(int values, String... flags) throws Exception {
    Program keeper = Program.server(Keeper.class, flags).with("" + values).showingErrors();
    return Integer.parseInt(keeper.output(Duration.ofMinutes(5)).strip());
  }
}
