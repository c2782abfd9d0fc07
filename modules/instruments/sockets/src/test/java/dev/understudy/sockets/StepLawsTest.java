package dev.understudy.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.sim.RandomStream;
import dev.understudy.sim.World;
import io.vertx.ext.web.client.WebClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StepLawsTest {
  @Test
  @Tag("thorough")
  @DisplayName("Renaming the machines does not change the kinds of steps")
  void renaming() {
    List<List<String>> expected = kinds(List.of("shop", "db", "bus"));
    // Two servers and two paths. Each request, answer and chunk is sent and received.
    assertThat(Set.copyOf(expected)).hasSize(2 * 2 * 3 + 2 * 3);
    for (long seed = 1; seed <= 20; seed++) {
      RandomStream random = new RandomStream(seed, "names");
      List<String> names =
          Stream.generate(() -> name(random)).distinct().limit(3).toList();
      assertThat(kinds(names)).as("seed %d: %s", seed, names).hasSameElementsAs(expected);
    }
  }

  private static String name(RandomStream random) {
    return Stream.generate(() -> random.pick(List.of("order", "eu1", "eu2", "sent", "to", "post")))
        .limit(1L + random.nextInt(9))
        .collect(Collectors.joining("-"));
  }

  /** The first machine calls the others. */
  private static List<List<String>> kinds(List<String> names) {
    List<List<String>> kinds = new ArrayList<>();
    try (World world = World.fromSeed(1).withSockets()) {
      Layer.of(world).log().onStep = step -> kinds.add(step.kind(names));
      for (String server : names.subList(1, 3)) {
        Stage.serve(
            world, server, request -> request.response().setChunked(true).end("done"));
        for (String path :
            List.of("heartbeat", "orders/17", "orders/0b5e7c1a-face-4bad-beef-5d2c9e0f1a3b")) {
          Stage.on(
              world,
              names.get(0),
              vertx -> WebClient.create(vertx).post(server, "/api/v1/" + path).send());
        }
      }
    }
    return kinds;
  }
}
