import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.cluster.ValueCodec;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** Vert.x writes the application's JSON with the application's Jackson. What is stored does not depend on that. */
class OwnJsonTest {
  enum Size {
    SMALL;

    @Override
    public String toString() {
      return "small";
    }
  }

  record Toy(Size size, JsonObject more) {}

  private final Toy toy = new Toy(Size.SMALL, JsonObject.of("size", Size.SMALL));

  @Test
  void theApplicationKeepsItsJackson() {
    boolean isOnJackson2 = Integer.getInteger("jackson", 3) == 2;
    assertEquals(isOnJackson2 ? "SMALL" : "small", new JsonObject(Json.encode(toy)).getString("size"));
  }

  @Test
  void whatIsStoredIsTheSameNextToBoth() {
    assertEquals("{\"size\":\"SMALL\",\"more\":{\"size\":\"SMALL\"}}", ValueCodec.of(Toy.class).encode(toy));
  }
}
