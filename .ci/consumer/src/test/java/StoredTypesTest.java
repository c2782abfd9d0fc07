import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.ValueCodec;
import io.vertx.core.json.*;
import java.math.*;
import java.net.URI;
import java.time.*;
import java.util.*;
import org.junit.jupiter.api.Test;

/** Members with different versions of Jackson must agree on the JSON, form and digest of every storable type. */
class StoredTypesTest {
  enum Size { SMALL, LARGE }

  sealed interface Toy {}

  record Bear(Optional<Size> size) implements Toy {}

  record Ball() implements Toy {}

  sealed interface Move {}

  enum Turn implements Move { LEFT {} }

  record Box<T>(T content) {}

  @Test
  void numbers() {
    record All(byte b, short s, int i, long l, float f, double d, List<Double> odd, BigInteger big, BigDecimal exact, Integer none) {}
    check(All.class, new All((byte) 1, (short) 2, 3, Long.MIN_VALUE, 0.1f, 1e300, List.of(Double.NaN, -0.0), BigInteger.TEN.pow(20),
        new BigDecimal("1.50"), null),
        1101716824, 7174675159400032301L, """
        {"b":1,"s":2,"i":3,"l":-9223372036854775808,"f":0.1,"d":1.0E300,"odd":["NaN",-0.0],"big":100000000000000000000,"exact":1.50,
        "none":null}
        """);
  }

  @Test
  void otherScalars() {
    record All(boolean yes, char letter, String text, Size size, UUID id, Currency currency, URI link) {
      static final TypeRules TYPES = TypeRules.defaults().codec(URI.class, String.class, URI::toString, URI::create);
    }
    check(All.class, new All(true, 'a', "bär\n🧸", Size.SMALL, new UUID(1, 2), Currency.getInstance("EUR"), URI.create("toy:bear")),
        724899752, 6236676717038886392L, """
        {"yes":true,"letter":"a","text":"bär\\n🧸","size":"SMALL","id":"00000000-0000-0001-0000-000000000002","currency":"EUR",
        "link":"toy:bear"}
        """);
  }

  @Test
  void times() {
    record All(Instant instant, Duration duration, Period period, LocalDate date, LocalTime time, LocalDateTime local, OffsetTime offsetTime,
        OffsetDateTime offsetDate, ZonedDateTime zoned, ZoneId zone, ZoneOffset offset, Year year, YearMonth yearMonth, MonthDay monthDay,
        Month month, DayOfWeek day) {}
    var at = ZonedDateTime.parse("2024-05-17T09:30:00.000000001+03:00[Europe/Athens]");
    check(All.class, new All(at.toInstant(), Duration.ofMillis(250), Period.ofDays(3), at.toLocalDate(), at.toLocalTime(), at.toLocalDateTime(),
        OffsetTime.from(at), at.toOffsetDateTime(), at, at.getZone(), at.getOffset(), Year.from(at), YearMonth.from(at), MonthDay.from(at),
        at.getMonth(), at.getDayOfWeek()),
        -855084927, 2599834777203260575L, """
        {"instant":"2024-05-17T06:30:00.000000001Z","duration":"PT0.25S","period":"P3D","date":"2024-05-17",
        "time":"09:30:00.000000001","local":"2024-05-17T09:30:00.000000001","offsetTime":"09:30:00.000000001+03:00",
        "offsetDate":"2024-05-17T09:30:00.000000001+03:00","zoned":"2024-05-17T09:30:00.000000001+03:00[Europe/Athens]",
        "zone":"Europe/Athens","offset":"+03:00","year":2024,"yearMonth":"2024-05","monthDay":"--05-17","month":"MAY","day":"FRIDAY"}
        """);
  }

  @Test
  void recordsAndOptionals() {
    record All(Toy toy, Box<Optional<Long>> box, Optional<Toy> some, Optional<String> none, List<Optional<Optional<Year>>> nested) {}
    check(All.class, new All(new Ball(), new Box<>(Optional.of(1L)), Optional.of(new Bear(Optional.empty())), null,
        List.of(Optional.of(Optional.of(Year.of(2024))), Optional.of(Optional.empty()))),
        -410351469, -3961677827513677969L, """
        {"toy":{"Ball":{}},"box":{"content":[1]},"some":[{"Bear":{"size":[]}}],"none":null,"nested":[[[2024]],[[]]]}
        """);
  }

  @Test
  void collections() {
    record All(List<String> list, Set<Toy> set, SortedSet<Integer> sorted, EnumSet<Size> sizes, Collection<Long> any, Deque<Long> queue,
        byte[] bytes, char[] letters, int[][] grid, Toy[] toys) {}
    check(All.class, new All(Arrays.asList("a", null), Set.of(new Ball()), new TreeSet<>(Set.of(2, 1)), EnumSet.allOf(Size.class), List.of(1L),
        new ArrayDeque<>(List.of(2L, 1L)), new byte[] {1}, new char[] {'a'}, new int[][] {{1}, {}}, new Toy[] {new Ball()}),
        607113273, -896276531348199362L, """
        {"list":["a",null],"set":[{"Ball":{}}],"sorted":[1,2],"sizes":["SMALL","LARGE"],"any":[1],"queue":[2,1],"bytes":"AQ==",
        "letters":"a","grid":[[1],[]],"toys":[{"Ball":{}}]}
        """);
  }

  @Test
  void mapsAndJson() {
    record All(SortedMap<String, Toy> texts, Map<Integer, Optional<Long>> ints, Map<Long, Long> longs, Map<Short, Long> shorts,
        EnumMap<Size, Long> sizes, Map<Month, Long> months, Map<Bear, Long> bears, JsonObject object, JsonArray array) {}
    check(All.class, new All(new TreeMap<>(Map.of("a", new Ball())), Map.of(1, Optional.of(2L)), Map.of(1L, 2L), Map.of((short) 1, 2L),
        new EnumMap<>(Map.of(Size.SMALL, 2L)), Map.of(Month.MAY, 2L), Map.of(new Bear(Optional.of(Size.LARGE)), 2L),
        JsonObject.of("a", JsonArray.of(1.5), "b", null), JsonArray.of(true, "a", JsonObject.of())),
        1536551665, -4999554891217781774L, """
        {"texts":{"a":{"Ball":{}}},"ints":{"1":[2]},"longs":{"1":2},"shorts":[{"key":1,"value":2}],"sizes":{"SMALL":2},
        "months":{"MAY":2},"bears":[{"key":{"size":["LARGE"]},"value":2}],"object":{"a":[1.5],"b":null},"array":[true,"a",{}]}
        """);
  }

  @Test
  void aConstantWithABodyIsNamedAfterItsEnum() {
    assertEquals("{\"Turn\":\"LEFT\"}", ValueCodec.of(Move.class).encode(Turn.LEFT));
  }

  private static <T> void check(Class<T> type, T value, int formHash, long digest, String lines) {
    String json = lines.replace("\n", "");
    ValueCodec<T> codec = ValueCodec.of(type);
    assertEquals(formHash, codec.form().hashCode(), codec.form());
    for (T each : List.of(value, codec.decode(json))) {
      assertEquals(json, codec.encode(each));
      assertEquals(digest, codec.digest(each));
    }
  }
}
