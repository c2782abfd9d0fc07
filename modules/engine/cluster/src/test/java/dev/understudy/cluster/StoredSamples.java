package dev.understudy.cluster;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The values of {@link StoredBytesTest}, chosen where libraries for JSON differ. The names of the types
 * and their fields are in the golden files, so add samples and change none.
 */
@SuppressWarnings({"ArrayRecordComponent", "JavaUtilDate"}) // applications store these too
final class StoredSamples {
  private static final String BEAR = "b\u00e4r \ud83e\uddf8";
  private static final UUID ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");

  enum Colour {
    RED,
    DARK_GREEN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** Each prints the other's name, so a reader that uses {@code toString} is wrong without an error. */
  enum Side {
    LEFT {
      @Override
      public String toString() {
        return "RIGHT";
      }
    },
    RIGHT {
      @Override
      public String toString() {
        return "LEFT";
      }
    }
  }

  enum Size {
    @JsonProperty("s")
    SMALL,
    @JsonProperty("xl")
    HUGE
  }

  enum Code {
    OK,
    GONE;

    @JsonValue
    String code() {
      return "code-" + name();
    }
  }

  sealed interface Shape {}

  sealed interface Round extends Shape {}

  record Circle(int radius) implements Round {}

  record Nothing() implements Shape {}

  record Group(String name, List<Shape> parts) implements Shape {}

  record Point(int y, int x) {}

  record Pair<A, B>(A second, B first) {}

  record Enums(Colour colour, List<Side> sides, Month month, DayOfWeek day, Colour none) {}

  record NamedEnums(Size size, Code code, Map<Size, Code> sizes, Map<Code, Size> codes) {}

  record EnumKeys(
      Map<Colour, Side> map,
      EnumMap<Side, Month> sides,
      Map<Month, Integer> months,
      EnumSet<Colour> set) {}

  record Texts(List<String> texts) {}

  record HalfPairs(List<String> texts) {}

  record TextKeys(Map<String, Integer> keys) {}

  record Letters(char letter, Character boxed, char[] letters, UUID id) {}

  record Wholes(int i, long l, Integer none, List<Long> longs, boolean flag) {}

  record OtherWholes(byte b, short s, List<BigInteger> big) {}

  record Doubles(double zero, List<Double> doubles) {}

  record Floats(float zero, List<Float> floats) {}

  record Decimals(List<BigDecimal> decimals) {}

  record Dates(List<Instant> instants, List<LocalDate> days, List<Duration> durations) {}

  record Bytes(byte[] bytes, List<byte[]> chunks) {}

  record Rows(int[] ints, long[][] grid, double[] doubles, String[] texts, Shape[] shapes) {}

  record NumberKeys(
      Map<Integer, String> ints,
      SortedMap<Long, String> longs,
      Map<BigInteger, String> big,
      Map<UUID, String> ids) {}

  record Lists(
      List<String> withNull,
      Set<String> ordered,
      SortedSet<String> sorted,
      Collection<Integer> any,
      List<Point> none) {}

  record Documents(JsonObject object, JsonArray array) {}

  record Shapes(Shape shape, Round round, Shape none) {}

  record Generic(Pair<Colour, List<Shape>> pair, Map<String, List<Shape>> shelves) {}

  record Names(String zebra, String URL, int xPos, boolean isOpen, String getName, String _id) {
    public String getDerived() {
      return "not stored";
    }

    public boolean isEmpty() {
      return false;
    }
  }

  record Constructors(int b, String a) {
    public Constructors() {
      this(0, "none");
    }

    public Constructors(String a, int b) {
      this(b + 1, a);
    }
  }

  record Renamed(
      int z,
      @JsonProperty("old_name") String name,
      @JsonAlias("bee") int b) {}

  @JsonPropertyOrder({"c", "a"})
  record Ordered(int a, int b, int c) {}

  record Hidden(String user, @JsonIgnore String cache) {
    @JsonCreator
    Hidden(@JsonProperty("user") String user) {
      this(user, null);
    }
  }

  record Sku(@JsonValue String code) {
    @JsonCreator
    Sku {}
  }

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Span(int to, int from) {}

  record Converted(Sku sku, Span span) {}

  record Times(
      List<LocalDateTime> local,
      LocalTime time,
      OffsetDateTime offset,
      OffsetTime offsetTime,
      List<ZonedDateTime> zoned) {}

  record Calendar(
      ZoneId zone,
      ZoneOffset offset,
      Period period,
      YearMonth month,
      MonthDay day,
      Year year,
      Currency currency) {}

  record RecordKeys(
      Map<Point, String> points,
      Map<Shape, Colour> shapes,
      Map<LocalDate, Integer> days,
      Map<String, Integer> withNull) {}

  record Maybe(Optional<String> text, Optional<Point> empty, List<Optional<Shape>> shapes) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record LeftOut(String none, int zero) {}

  record WithCodec(URI address, Map<URI, Integer> visits) {
    static final TypeRules TYPES =
        TypeRules.defaults().codec(URI.class, String.class, URI::toString, URI::create);
  }

  /** Its properties are not in the order of the alphabet, and one has no setter. */
  static final class Bean {
    public int size;
    private String url;
    private int xPos;
    private final List<Colour> list = new ArrayList<>();

    public String getURL() {
      return url;
    }

    public void setURL(String url) {
      this.url = url;
    }

    public List<Colour> getColours() {
      return list;
    }

    public int getxPos() {
      return xPos;
    }

    public void setxPos(int xPos) {
      this.xPos = xPos;
    }

    public boolean isLarge() {
      return size > 1;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Cat.class, name = "cat"))
  interface Pet {}

  record Cat(int lives) implements Pet {}

  record OwnClasses(Bean bean, Pet pet) {}

  record JdkClasses(URI address, Date date, Locale locale, Map<Date, Integer> days) {}

  record Untyped(Object value, Map<String, Object> fields) {}

  private StoredSamples() {}

  /** What both a node and a state machine store. */
  static List<Record> common() {
    return Stream.of(scalars(), containers(), records()).flatMap(List::stream).toList();
  }

  private static List<Record> scalars() {
    return List.of(
        new Enums(
            Colour.DARK_GREEN, List.of(Side.LEFT, Side.RIGHT), Month.MAY, DayOfWeek.SUNDAY, null),
        new NamedEnums(
            Size.HUGE, Code.GONE, Map.of(Size.SMALL, Code.OK), Map.of(Code.OK, Size.HUGE)),
        new Texts(
            List.of("", BEAR, "\u718a", "\"/\\\b\f\n\r\t\0\033\177", "\u0080\u2028\ufeff\uffff")),
        new HalfPairs(List.of("high \ud83e", "\uddf8 low", "\uddf8\ud83e")),
        new Letters('\u718a', '\0', BEAR.toCharArray(), ID),
        new Wholes(Integer.MIN_VALUE, Long.MAX_VALUE, null, List.of(0L, -1L, 24L, 1L << 53), true),
        new OtherWholes(
            Byte.MIN_VALUE, Short.MAX_VALUE, List.of(BigInteger.ONE, BigInteger.TEN.pow(30))),
        new Doubles(
            -0.0,
            List.of(1.0, 0.1 + 0.2, 1e7, 2e-3, 1e-4, 2e23, Double.MIN_VALUE, Double.NaN, 1 / 0.0)),
        new Floats(-0f, List.of(1.1f, 1e7f, Float.MIN_NORMAL, Float.MAX_VALUE, Float.NaN, -1 / 0f)),
        new Decimals(
            Stream.of("0.00", "1.10", "100", "1E+3", "-1E-30", "1234567890.12345678901234567890")
                .map(BigDecimal::new)
                .toList()),
        new Dates(
            List.of(Instant.EPOCH, Instant.parse("1969-12-31T23:59:59.5Z"), Instant.MAX),
            List.of(LocalDate.of(2028, 2, 29), LocalDate.MIN),
            List.of(Duration.ZERO, Duration.ofMillis(-250), Duration.ofDays(400).plusNanos(1))));
  }

  private static List<Record> containers() {
    return List.of(
        new EnumKeys(
            map(Colour.DARK_GREEN, Side.LEFT, Colour.RED, Side.RIGHT),
            new EnumMap<>(Map.of(Side.LEFT, Month.JANUARY)),
            map(Month.MAY, 5, Month.MARCH, 3),
            EnumSet.allOf(Colour.class)),
        new TextKeys(map("\uffff\"/\n\u2028", 1, BEAR, null)),
        new NumberKeys(
            map(10, "ten", -2, "minus two"),
            new TreeMap<>(map(10L, "ten", 9L, "nine")),
            Map.of(BigInteger.TEN.pow(30), "many"),
            Map.of(ID, "id")),
        new Bytes(new byte[] {0, -5, -17, -1}, List.of(new byte[0], new byte[60])),
        new Rows(
            new int[] {3, -1},
            new long[][] {{1, 2}, {}},
            new double[] {-0.0, 2e23},
            new String[] {BEAR, null},
            new Shape[] {new Nothing()}),
        new Lists(
            Arrays.asList("a", null),
            new LinkedHashSet<>(List.of("zebra", "ape")),
            new TreeSet<>(List.of("b", "B", "a")),
            List.of(3, 3),
            null),
        new Documents(
            JsonObject.of("z", BEAR, "a", 1L << 40, "half", 0.5, "in", JsonObject.of("no", null)),
            JsonArray.of("1", 1, 1.0, 2e23, true, null, JsonArray.of())));
  }

  private static List<Record> records() {
    Shape group = new Group(BEAR, List.of(new Circle(1), new Nothing()));
    return List.of(
        new Nothing(),
        new Shapes(group, new Circle(2), null),
        new Generic(new Pair<>(Colour.RED, List.of(new Nothing())), Map.of("top", List.of(group))),
        new Names("z", "u", 3, true, "n", "i"),
        new Constructors(1, "a"),
        new Renamed(1, "n", 2),
        new Ordered(1, 2, 3),
        new Hidden("ann"),
        new Converted(new Sku("A-1"), new Span(9, 4)));
  }

  /** What a node of release 2.0.0 could not store, or not read back. */
  static List<Record> ofMachines() {
    ZonedDateTime twice = LocalDateTime.of(2026, 10, 25, 2, 30).atZone(ZoneId.of("Europe/Berlin"));
    return List.of(
        new Times(
            List.of(LocalDateTime.of(2027, 1, 8, 9, 30), LocalDateTime.of(2027, 1, 8, 9, 30, 0, 1)),
            LocalTime.MIDNIGHT,
            OffsetDateTime.parse("2027-01-08T09:30:00.120+05:45"),
            OffsetTime.parse("23:59:59-03:00"),
            List.of(twice, twice.withLaterOffsetAtOverlap())),
        new Calendar(
            ZoneId.of("Asia/Tokyo"),
            ZoneOffset.UTC,
            Period.of(1, -2, 3),
            YearMonth.of(2027, 1),
            MonthDay.of(2, 29),
            Year.of(2027),
            Currency.getInstance("EUR")),
        new RecordKeys(
            map(new Point(2, 1), "b", new Point(1, 2), "a"),
            Map.of(new Circle(1), Colour.RED),
            Map.of(LocalDate.of(2027, 1, 8), 1),
            map("a", 1, null, 2)),
        new Maybe(Optional.of(BEAR), Optional.empty(), List.of(Optional.of(new Circle(2)))),
        new LeftOut(null, 0),
        new WithCodec(URI.create("b%C3%A4r?q=1"), Map.of(URI.create("a/b"), 1)));
  }

  /** Types that the manual does not list, but that nodes of release 2.0.0 have on their disks. */
  static List<Record> unlisted() {
    Bean bean = new Bean();
    bean.size = 2;
    bean.setURL("a/b");
    bean.setxPos(7);
    bean.getColours().add(Colour.DARK_GREEN);
    Date date = new Date(1_800_000_000_123L);
    return List.of(
        new OwnClasses(bean, new Cat(9)),
        new JdkClasses(URI.create("b%C3%A4r?q=1"), date, Locale.GERMANY, Map.of(date, 1)),
        new Untyped(List.of(1, 1L << 40, 0.1, BEAR, true), map("z", Map.of("in", 2.0), "a", null)));
  }

  private static <K, V> Map<K, V> map(K first, V value, K second, V other) {
    Map<K, V> map = new LinkedHashMap<>();
    map.put(first, value);
    map.put(second, other);
    return map;
  }
}
