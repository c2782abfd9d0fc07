package dev.understudy.cluster.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.forms.internal.FormCodec;
import io.vertx.core.json.JsonArray;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Gives both forms the same values. An unchecked conversion has put others into some of their lists. */
class BinaryFormLawsTest {
  enum Size {
    SMALL,
    LARGE
  }

  /** Has a name of the other enum, in another place. */
  enum Crate {
    LARGE,
    HUGE
  }

  sealed interface Order {}

  record Nothing() implements Order {}

  record Toy(String name, int count, Long cents, boolean isNew, Size size) implements Order {}

  record Counts(List<Integer> all) implements Order {}

  record Ids(List<Long> all) implements Order {}

  record Flags(List<Boolean> all) implements Order {}

  record Names(List<String> all) implements Order {}

  record Sizes(List<Size> all) implements Order {}

  record Toys(List<Toy> all) implements Order {}

  record Blanks(List<Nothing> all) implements Order {}

  record Rows(List<List<Long>> all) implements Order {}

  record Bytes(List<Byte> all, List<Character> letters, Map<UUID, String> byId)
      implements Order {} // has no binary form, like the next

  record Prices(Map<Integer, String> byCount, Map<Long, String> byId, Map<Size, String> bySize)
      implements Order {}

  record Box(List<Order> all) implements Order {}

  record Stranger(String name) {}

  private static final int SEEDS = 3000;
  private static final List<Integer> INTEGERS =
      List.of(0, 23, 24, -25, 256, 65_536, Integer.MIN_VALUE, Integer.MAX_VALUE);
  private static final List<Long> LONGS =
      List.of(0L, -1L, (1L << 32) + 2, Long.MIN_VALUE, Long.MAX_VALUE);
  private static final List<String> TEXTS =
      List.of("", "7", "true", "LARGE", "東京 \"🧸\"\0", "\ud800", Packed.MARK + "ÿ");
  private static final List<Object> OTHERS = List.of(
      7,
      7L,
      (1L << 32) + 2,
      (short) 7,
      19.99,
      7.0f,
      Double.NaN,
      new BigInteger("18446744073709551618"),
      new BigDecimal("19.99"),
      true,
      'x',
      "",
      "7",
      "LARGE",
      Size.LARGE,
      Crate.LARGE,
      new Nothing(),
      new Stranger("bear"),
      List.of(7),
      Map.of("name", "bear"));

  private final FormCodec<Order> commands = CodecAccess.of(ValueCodec.of(Order.class));
  private final RecordSerializer json = new RecordSerializer();
  private final RecordSerializer binary = json.binary();

  @Test
  @DisplayName("A command arrives exactly or is refused: in a convoy, taken out of it, and as JSON")
  void command() {
    check(
        order -> asJson(commands.encode(order)),
        List.of(
            order -> unpacked(Packed.write(commands, order)),
            order -> asJson(Packed.write(commands, order))));
  }

  @Test
  @DisplayName("A node's record arrives exactly or is refused, in either form")
  void nodesRecord() {
    check(
        order -> json.decode(json.encode(order, Order.class), Order.class),
        List.of(order -> binary.decode(binary.encode(order, Order.class), Order.class)));
  }

  @Test
  @DisplayName("The refusal names the place, what is there, and what to do")
  void refusal() {
    Counts counts = new Counts(unchecked(new JsonArray("[5, 19.99]").getList()));
    assertThatThrownBy(() -> Packed.write(commands, counts))
        .hasMessageContainingAll("/all/1", "Double", "Integer", "convert each element");
  }

  private static void check(UnaryOperator<Order> asJson, List<UnaryOperator<Order>> others) {
    int refused = 0;
    for (int seed = 1; seed <= SEEDS; seed++) {
      Order order = new Orders(new Random(seed)).order(3);
      Optional<Order> arrived = unlessRefused(asJson, order);
      assertThat(arrived.orElse(order)).as("seed %d, as JSON", seed).isEqualTo(order);
      for (UnaryOperator<Order> other : others) {
        assertThat(unlessRefused(other, order)).as("seed %d, %s", seed, order).isEqualTo(arrived);
      }
      refused += arrived.isEmpty() ? 1 : 0;
    }
    assertThat(refused).isBetween(SEEDS / 10, SEEDS / 2);
  }

  private static Optional<Order> unlessRefused(UnaryOperator<Order> way, Order order) {
    try {
      return Optional.of(way.apply(order));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private Order unpacked(String text) {
    return Packed.read(commands, text).orElseGet(() -> asJson(text));
  }

  private Order asJson(String text) {
    return commands.decodeParts(List.of(Packed.asJson(text)));
  }

  @SuppressWarnings("unchecked") // as in an application that ignores the compiler's warning
  private static <T> List<T> unchecked(List<?> list) {
    return (List<T>) list;
  }

  @SuppressWarnings("unchecked") // likewise
  private static <K> Map<K, String> unchecked(Map<?, String> map) {
    return (Map<K, String>) map;
  }

  private record Orders(Random random) {
    Order order(int depth) {
      return switch (random.nextInt(depth == 0 ? 12 : 14)) {
        case 0 -> new Nothing();
        case 1 -> toy();
        case 2 -> new Counts(listOf(() -> pick(INTEGERS)));
        case 3 -> new Ids(listOf(() -> pick(LONGS)));
        case 4 -> new Flags(listOf(random::nextBoolean));
        case 5 -> new Names(listOf(() -> pick(TEXTS)));
        case 6 -> new Sizes(listOf(this::size));
        case 7 -> new Toys(listOf(this::toy));
        case 8 -> new Blanks(listOf(Nothing::new));
        case 9 -> new Rows(listOf(() -> listOf(() -> pick(LONGS))));
        case 10 ->
          new Bytes(
              listOf(() -> pick(INTEGERS).byteValue()), listOf(() -> 'ü'), mapOf(new UUID(1, 2)));
        case 11 -> new Prices(mapOf(pick(INTEGERS)), mapOf(pick(LONGS)), mapOf(size()));
        default -> new Box(listOf(() -> order(depth - 1)));
      };
    }

    private Toy toy() {
      return new Toy(pick(TEXTS), pick(INTEGERS), pick(LONGS), random.nextBoolean(), size());
    }

    private Size size() {
      return pick(Arrays.asList(Size.values()));
    }

    private <T> List<T> listOf(Supplier<T> element) {
      List<Object> list = new ArrayList<>();
      for (int left = random.nextInt(4); left > 0; left--) {
        int kind = random.nextInt(10);
        list.add(kind == 0 ? null : kind <= 2 ? pick(OTHERS) : element.get());
      }
      return unchecked(list);
    }

    private <K> Map<K, String> mapOf(K key) {
      return unchecked(Map.of(random.nextInt(10) == 0 ? pick(OTHERS) : key, ""));
    }

    private <T> T pick(List<T> values) {
      return values.get(random.nextInt(values.size()));
    }
  }
}
