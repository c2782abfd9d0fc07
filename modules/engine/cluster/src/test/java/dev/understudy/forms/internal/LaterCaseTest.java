package dev.understudy.forms.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.internal.CodecAccess;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The first release has only Park. The second adds Tow, with the same fields. The third has an upgrade
 * from a copy of Tow, and must still read a Park of the first.
 */
@SuppressWarnings({"UnusedVariable", "UnusedNestedClass", "SameNameButDifferent"
}) // rules and cases are found by type; releases share names
class LaterCaseTest {
  private record OldTow(String plate) {}

  private interface One {
    sealed interface Order {}

    record Park(String plate) implements Order {}
  }

  private interface Bare {
    record Park(String plate) {}
  }

  private interface Two {
    sealed interface Order {}

    record Park(String plate) implements Order {}

    record Tow(String plate) implements Order {}
  }

  private interface Renamed {
    sealed interface Order {}

    record Park(String plate) implements Order {}

    record Remove(String plate) implements Order {}
  }

  private interface Widened {
    sealed interface Order {}

    record Park(String plate, int hours) implements Order {}

    record Remove(String plate) implements Order {}
  }

  private interface WithoutPark {
    sealed interface Order {}

    record Remove(String plate) implements Order {}
  }

  private abstract static class Release<T> {
    final ValueCodec<T> codec = ValueCodec.ofArgument(getClass(), Release.class, 0);

    /** Reads a value in a cluster that has run this first release, and then the second. */
    T read(Release<?> first, Release<?> writer, String json) {
      List<String> forms = List.of(first.codec.form(), SECOND.codec.form());
      FormCodec<T> own = CodecAccess.of(codec);
      return new Evolution<>(own, forms, forms, false, new FormCatalog(List.of(own), forms))
          .read(writer.codec.form(), List.of(json), loss -> {});
    }

    T readPark(Release<?> first) {
      String park = "{\"plate\":\"B 7\"}";
      return read(first, first, first == BARE ? park : "{\"Park\":" + park + "}");
    }
  }

  private static final Release<Bare.Park> BARE = new Release<>() {};
  private static final List<Release<?>> FIRSTS = List.of(BARE, new Release<One.Order>() {});
  private static final Release<Two.Order> SECOND = new Release<>() {};

  @Test
  @DisplayName("The upgrade for a later case takes that case, and leaves an earlier one as it is")
  void renamed() {
    Release<Renamed.Order> third = new Release<>() {
      static final TypeRules TYPES = TypeRules.defaults()
          .upgrade(OldTow.class, Renamed.Order.class, old -> new Renamed.Remove(old.plate()));
    };
    for (Release<?> first : FIRSTS) {
      assertThat(third.readPark(first)).isEqualTo(new Renamed.Park("B 7"));
      assertThat(third.read(first, SECOND, "{\"Tow\":{\"plate\":\"B 7\"}}"))
          .isEqualTo(new Renamed.Remove("B 7"));
    }
  }

  @Test
  @DisplayName("It does not take an earlier case that has gained a field")
  void widened() {
    Release<Widened.Order> third = new Release<>() {
      static final TypeRules TYPES = TypeRules.defaults()
          .upgrade(OldTow.class, Widened.Order.class, old -> new Widened.Remove(old.plate()));
    };
    for (Release<?> first : FIRSTS) {
      assertThat(third.readPark(first)).isEqualTo(new Widened.Park("B 7", 0));
    }
  }

  @Test
  @DisplayName("An earlier case that is gone is refused, and does not become another command")
  void gone() {
    Release<WithoutPark.Order> third = new Release<>() {
      static final TypeRules TYPES = TypeRules.defaults()
          .upgrade(
              OldTow.class, WithoutPark.Remove.class, old -> new WithoutPark.Remove(old.plate()));
    };
    for (Release<?> first : FIRSTS) {
      assertThatThrownBy(() -> third.readPark(first)).hasMessageContaining("unknown case Park");
    }
  }
}
