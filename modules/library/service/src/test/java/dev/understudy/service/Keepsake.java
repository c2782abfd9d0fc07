package dev.understudy.service;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A value with the types that two versions of Jackson are most likely to write or read differently. */
record Keepsake(
    String name,
    Map<String, Side> sides,
    Map<Side, List<Toy>> shelves,
    Map<LocalDate, BigDecimal> prices,
    List<Double> weights,
    Optional<Month> month,
    ZonedDateTime found,
    Duration age,
    JsonObject label) {
  private static final String BEAR = "b\u00e4r \ud83e\uddf8";

  /** Each prints the other's name, so a reader that uses {@code toString} is wrong without an error. */
  enum Side {
    LEFT,
    RIGHT;

    @Override
    public String toString() {
      return this == LEFT ? "RIGHT" : "LEFT";
    }
  }

  sealed interface Toy {}

  record Ball() implements Toy {}

  record Bear(String name, boolean isSoft) implements Toy {}

  static Keepsake of(int number) {
    Instant time = Instant.parse("2026-10-25T01:30:00Z").plusNanos(number);
    return new Keepsake(
        BEAR + " \"/\u2028\0" + number,
        Map.of(BEAR, Side.LEFT),
        Map.of(Side.RIGHT, List.of(new Ball(), new Bear(BEAR, true))),
        Map.of(LocalDate.ofEpochDay(number), BigDecimal.valueOf(number, 2)),
        List.of(-0.0, 2e23, number / 7.0, Double.NaN),
        number % 20 == 0 ? Optional.of(Month.MAY) : Optional.empty(),
        time.atZone(ZoneId.of("Europe/Berlin")),
        Duration.ofMillis(number),
        JsonObject.of(BEAR, JsonArray.of(number, 0.5, null)));
  }
}
