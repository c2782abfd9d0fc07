package dev.understudy.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.time.MonthDay;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Draws types from the list in LIBRARY.md, nested in each other, and values of them. */
public final class ListedValues {
  /** A type as Java source, and its values, which are never null. */
  record Listed(String source, Supplier<Object> values) {}

  public sealed interface Toy {}

  public record Bear(String name) implements Toy {}

  public record Ball() implements Toy {}

  public record Pair<A, B>(A first, B second) {}

  public enum Size {
    SMALL,
    LARGE;

    @Override
    public String toString() {
      return "the size " + name();
    }
  }

  private static final List<String> TEXTS = List.of("", "bear", "b\u00e4r \ud83e\uddf8", "\"/\n");

  private final Random random;
  private final List<Listed> scalars;

  ListedValues(long seed) {
    random = new Random(seed);
    scalars = List.of(
        scalar(String.class, () -> any(TEXTS)),
        scalar(Boolean.class, random::nextBoolean),
        scalar(Character.class, () -> (char) ('a' + random.nextInt(3))),
        scalar(Byte.class, () -> (byte) random.nextInt()),
        scalar(Integer.class, random::nextInt),
        scalar(Long.class, random::nextLong),
        scalar(Double.class, random::nextGaussian),
        scalar(BigInteger.class, () -> new BigInteger(90, random)),
        scalar(BigDecimal.class, () -> BigDecimal.valueOf(random.nextInt(100) * 10L, 2)),
        scalar(UUID.class, () -> new UUID(random.nextLong(), random.nextLong())),
        scalar(Currency.class, () -> Currency.getInstance(any(List.of("EUR", "JPY")))),
        scalar(Size.class, () -> any(List.of(Size.values()))),
        scalar(Toy.class, () -> random.nextBoolean() ? new Bear(any(TEXTS)) : new Ball()),
        scalar(Bear.class, () -> new Bear(any(TEXTS))),
        scalar(Duration.class, () -> Duration.ofNanos(random.nextLong())),
        scalar(Period.class, () -> Period.ofDays(random.nextInt(50))),
        time("Instant", ZonedDateTime::toInstant),
        time("ZonedDateTime", time -> time),
        time("OffsetDateTime", ZonedDateTime::toOffsetDateTime),
        time("OffsetTime", time -> time.toOffsetDateTime().toOffsetTime()),
        time("LocalDateTime", ZonedDateTime::toLocalDateTime),
        time("LocalDate", ZonedDateTime::toLocalDate),
        time("LocalTime", ZonedDateTime::toLocalTime),
        time("ZoneId", ZonedDateTime::getZone),
        time("ZoneOffset", ZonedDateTime::getOffset),
        time("Year", Year::from),
        time("YearMonth", YearMonth::from),
        time("MonthDay", MonthDay::from),
        time("Month", Month::from),
        time("DayOfWeek", ZonedDateTime::getDayOfWeek),
        scalar(JsonObject.class, () -> JsonObject.of(any(TEXTS), JsonArray.of(1, null))),
        scalar(JsonArray.class, () -> JsonArray.of(any(TEXTS), JsonObject.of("a", true))));
  }

  /** Each scalar once, and then so many nested types. */
  List<Listed> types(int nested) {
    return Stream.concat(
            scalars.stream(), Stream.generate(() -> nested(3, false)).limit(nested))
        .toList();
  }

  /** A key or an element of a set has no arrays, which equal no copy. */
  private Listed nested(int depth, boolean isKey) {
    if (depth == 0 || (depth < 3 && random.nextInt(3) == 0)) {
      return any(scalars);
    }
    Listed content = nested(depth - 1, isKey);
    Listed key = nested(depth - 1, true);
    return switch (random.nextInt(isKey ? 6 : 7)) {
      case 0 -> generic(List.class, () -> list(content), content);
      case 1 -> generic(Set.class, () -> set(key), key);
      case 2, 3 -> generic(Map.class, () -> map(key, content), key, content);
      case 4 -> generic(Optional.class, () -> some(content).findFirst(), content);
      case 5 ->
        generic(
            Pair.class, () -> new Pair<>(key.values().get(), content.values().get()), key, content);
      default -> new Listed("long[][]", () -> new long[][] {random.longs(2).toArray(), null});
    };
  }

  private Object list(Listed element) {
    List<Object> values = some(element).toList();
    return random.nextBoolean() ? values : new ArrayList<>(values);
  }

  private Object set(Listed element) {
    List<Function<Collection<Object>, Object>> kinds =
        List.of(HashSet::new, LinkedHashSet::new, Set::copyOf);
    return any(kinds).apply(some(element).toList());
  }

  private Object map(Listed key, Listed value) {
    Map<Object, Object> entries = new LinkedHashMap<>();
    some(key).forEach(one -> entries.put(one, value.values().get()));
    List<Function<Map<Object, Object>, Object>> kinds =
        List.of(HashMap::new, LinkedHashMap::new, Map::copyOf);
    return any(kinds).apply(entries);
  }

  private Stream<Object> some(Listed type) {
    return Stream.generate(type.values()).limit(random.nextInt(4));
  }

  private Listed time(String name, Function<ZonedDateTime, Object> part) {
    return new Listed(
        "java.time." + name,
        () -> part.apply(Instant.ofEpochSecond(random.nextInt(), random.nextInt(2) * 5L)
            .atZone(ZoneId.of(any(List.of("Z", "Europe/Athens", "-08:00"))))));
  }

  private static Listed scalar(Class<?> type, Supplier<Object> values) {
    return new Listed(type.getCanonicalName(), values);
  }

  private static Listed generic(Class<?> raw, Supplier<Object> values, Listed... arguments) {
    List<String> names = Stream.of(arguments).map(Listed::source).toList();
    return new Listed(raw.getCanonicalName() + "<" + String.join(", ", names) + ">", values);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
