package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.RandomStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.MethodSource;

/** With {@code -Dunderstudy.players=N}, N players of each pace follow each text. */
class HintsTest {
  private static final int PLAYERS = Integer.getInteger("understudy.players", 3);

  /** Paused; up to 5 s for a step at the opening speed of 1/20; up to 1.5 s in real time. */
  private static final List<Integer> DELAYS_MILLIS = List.of(0, 250, 1500);

  @AutoClose
  private final Table table = new Table();

  @ParameterizedTest
  @MethodSource("dev.understudy.playground.MissionsTest#missions")
  @Tag("thorough")
  @DisplayName(
      "The last step of a hint wins as written, paused or playing, and Show me makes its moves")
  void hint(String name) {
    Mission mission = Mission.named(name).orElseThrow();
    Instructions hint = new Instructions(table, mission, mission.hint());
    assertThat(mission.clues()).hasSize(2);
    assertThat(Stream.of(mission.solution().split(",", -1)).map(move -> move.split(":", 2)[1]))
        .containsExactlyElementsOf(hint.moves());
    assertWins(name, hint);
  }

  @ParameterizedTest
  @CsvFileSource(resources = "taught.csv", delimiter = '|')
  @Tag("thorough")
  @DisplayName("The fault that a notebook teaches wins its mission")
  void taught(String notebook, String name, String text) {
    assertWins(notebook, new Instructions(table, Mission.named(name).orElseThrow(), text));
  }

  @Test
  @DisplayName("Every mission has a fault from a notebook")
  void allTaught() throws IOException {
    try (InputStream rows = HintsTest.class.getResourceAsStream("taught.csv")) {
      assertThat(new String(rows.readAllBytes(), StandardCharsets.UTF_8))
          .contains(MissionsTest.missions().map(name -> "|" + name + "|").toList());
    }
  }

  private void assertWins(String seed, Instructions instructions) {
    RandomStream random = new RandomStream(1, seed);
    for (int player = 0; player < PLAYERS; player++) {
      for (int delayMillis : DELAYS_MILLIS) {
        LongFunction<String> link = instructions.follow(table, random, delayMillis);
        Scene scene = table.scene(link.apply(0));
        for (long later = 250; scene.verdict() == null && later <= 6000; later += 250) {
          assertThat(scene.whyNot()).as(link.apply(later)).isNotEmpty();
          scene = table.scene(link.apply(later));
        }
        assertThat(scene.verdict())
            .as("%s: %s", link.apply(6000), scene.whyNot())
            .isNotNull()
            .returns(false, Verdict::isError);
        assertThat(scene.whyNot()).isEmpty();
      }
    }
  }
}
