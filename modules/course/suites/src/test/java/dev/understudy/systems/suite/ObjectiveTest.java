package dev.understudy.systems.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ObjectiveTest {
  @Test
  @DisplayName("The table shows the points that the exercise gives")
  void points() throws IOException {
    Path exercise = Path.of("../../../exercises/21-capstone/exercise.json").toAbsolutePath();
    assertThat(Arrays.stream(Objective.values()).map(Objective::points))
        .containsExactlyElementsOf(new ObjectMapper()
            .readTree(exercise.toFile()).findValues("points").stream()
                .map(JsonNode::asInt)
                .toList());
  }
}
