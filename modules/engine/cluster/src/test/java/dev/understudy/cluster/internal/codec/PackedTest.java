package dev.understudy.cluster.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.forms.internal.FormCodec;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PackedTest {
  enum Size {
    SMALL,
    LARGE {
      @Override
      public String toString() {
        return "L";
      }
    }
  }

  sealed interface Order {}

  record Nothing() implements Order {}

  record Toy(String name, Size size, int count, Long cents, boolean isNew) implements Order {}

  record Box(List<Order> parts, List<List<String>> labels) implements Order {}

  record Loud(String name) implements Order {
    @Override
    public String name() {
      return name.toUpperCase(Locale.ROOT);
    }
  }

  record Weights(Map<String, Double> byName) implements Order {}

  record Renamed(@JsonProperty("title") String name) implements Order {}

  static final class WithCodec implements Supplier<Order> {
    static final TypeRules TYPES = TypeRules.defaults()
        .codec(
            Size.class,
            Boolean.class,
            Size.LARGE::equals,
            isLarge -> isLarge ? Size.LARGE : Size.SMALL);

    @Override
    public Order get() {
      return new Toy("bear", Size.LARGE, 1, 2L, true);
    }
  }

  private final FormCodec<Order> codec = CodecAccess.of(ValueCodec.of(Order.class));

  static Stream<Order> plain() {
    return Stream.of(
        new Nothing(),
        new Toy("東京 \"ü\"\\\n\0🧸", Size.LARGE, Integer.MIN_VALUE, Long.MAX_VALUE, true),
        new Toy(null, null, 0, null, false),
        new Toy(Packed.MARK + "ÿ", Size.SMALL, 1, -1L, false),
        new Toy(Packed.MARK + "東", Size.SMALL, 1, -1L, false),
        new Box(Arrays.asList(new Nothing(), null, new Box(List.of(), null)), List.of(List.of(""))),
        new Loud("bear"));
  }

  @ParameterizedTest
  @MethodSource("plain")
  @DisplayName("A packed value has the same JSON as without packing, and reads back alike")
  void likeJson(Order order) {
    String packed = Packed.write(codec, order);
    String json = codec.encode(order);
    assertThat(packed).startsWith(Packed.MARK);
    assertThat(codec.encode(codec.decodeParts(List.of(Packed.asJson(packed))))).isEqualTo(json);
    assertThat(Packed.read(codec, packed)).contains(codec.decodeParts(List.of(json)));
  }

  @Test
  @DisplayName("Maps, annotations, codecs, half a surrogate pair and null stay JSON")
  void leftToJson() {
    Stream.of(new Weights(Map.of("a", 0.5)), new Renamed("a"), new Loud("\ud800"), null)
        .forEach(order -> assertThat(Packed.write(codec, order)).isEqualTo(codec.encode(order)));
    ValueCodec<Order> own = ValueCodec.ofArgument(WithCodec.class, Supplier.class, 0);
    assertThat(Packed.write(CodecAccess.of(own), new WithCodec().get())).contains("\"size\":true");
  }

  @Test
  @DisplayName("People see a convoy as JSON, and any other text as it is")
  void readable() {
    List<String> commands = List.of(Packed.write(codec, new Loud("東")), Convoy.GAP, "[7,\":\"]");
    assertThat(Convoy.split(Convoy.join(commands))).isEqualTo(commands);
    assertThat(Convoy.readable(Convoy.join(commands)))
        .isEqualTo("[{\"Loud\":{\"name\":\"東\"}},[7,\":\"]]");
    assertThat(List.of("2:ab", Packed.MARK, Packed.MARK + "3:ab", Packed.MARK + "a"))
        .allMatch(text -> Convoy.readable(text).equals(text));
  }
}
