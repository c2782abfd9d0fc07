package dev.understudy.cluster.internal.forms;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.cluster.TypeRules;
import dev.understudy.cluster.ValueCodec;
import io.vertx.core.json.JsonObject;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Holds the copy without text against the copy that is read from JSON. */
@SuppressWarnings({"UnusedVariable", "ArrayRecordComponent"}) // rules are found by type
class ValueCopyLawsTest {
  sealed interface Part {}

  enum Size implements Part {
    SMALL,
    LARGE
  }

  record Plain(String name, long count, LocalTime at, EnumSet<Size> sizes, JsonObject json)
      implements Part {}

  record Cart(List<Integer> prices, int total) implements Part {
    Cart {
      total = prices.stream().mapToInt(price -> price).sum();
    }
  }

  record Ranking(List<Integer> scores, int[] more) implements Part {
    Ranking {
      Collections.sort(scores);
      Arrays.sort(more);
    }
  }

  record Pair(List<Integer> two) implements Part {
    Pair {
      if (two.size() > 2) {
        throw new IllegalArgumentException("too many");
      }
    }
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Cached(@JsonProperty("key") int id, @JsonIgnore String cache) implements Part {
    @JsonCreator
    Cached(@JsonProperty("key") int id) {
      this(id, null);
    }
  }

  /** Its note is written, and no constructor takes it. */
  record Surplus(int id, String note) implements Part {
    @JsonCreator
    Surplus(@JsonProperty("id") int id) {
      this(id, null);
    }
  }

  /** The same, but reading skips the note. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Forgetful(int id, String note) implements Part {
    @JsonCreator
    Forgetful(@JsonProperty("id") int id) {
      this(id, null);
    }
  }

  record User(
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String hash) implements Part {}

  record Angle(double radians) {}

  record Heading(Angle angle) implements Part {}

  record Names(Set<String> all) implements Part {}

  sealed interface Wrapped<T> {}

  record Box<T>(T content) implements Wrapped<T> {}

  record Group(
      Optional<Part> first, Wrapped<Box<Part>> boxed, Part[] array, SortedMap<String, Part> named)
      implements Part {}

  /** Its lists are long enough for a deferred copy. The constructor may look into one, or swap them. */
  record Archive(int action, List<Part> first, List<Part> second) implements Part {
    Archive {
      if (action == 1 && first.get(0) instanceof Cart cart) {
        cart.prices().add(0);
      } else if (action == 2) {
        List<Part> other = first;
        first = second;
        second = other;
      }
    }
  }

  record State(Map<Integer, Part> parts, Set<Cart> carts) {
    static final TypeRules TYPES = TypeRules.defaults()
        .codec(
            Angle.class,
            Double.class,
            angle -> Math.floor(angle.radians()) + 0.5 * angle.radians(),
            Angle::new);
  }

  private final FormCodec<State> codec = FormCodec.of(ValueCodec.of(State.class));

  @Test
  @DisplayName("Both copies give the same differences or the same refusal, and change no state")
  void agree() {
    Set<String> seen = new TreeSet<>();
    for (int seed = 0; seed < 1000; seed++) {
      Random random = new Random(seed);
      State state = new State(
          new TreeMap<>(
              Map.of(1, part(random, 2), 2, seed % 10 == 0 ? archive(random) : part(random, 2))),
          new LinkedHashSet<>(List.of(cart(random))));
      List<String> json = List.of(codec.encode(state));
      List<String> parsed = verdict(() -> codec.differences(state, json));
      assertThat(verdict(() -> codec.differencesWithoutParsing(state, json)))
          .as("seed " + seed)
          .isEqualTo(parsed);
      assertThat(codec.encode(state)).as("seed " + seed).isEqualTo(json.get(0));
      seen.addAll(parsed);
      if (!parsed.contains("unreadable")) {
        assertThat(verdict(() -> codec.differencesWithoutParsing(state, List.of("not parsed"))))
            .as("seed " + seed)
            .isEqualTo(parsed);
      }
    }
    assertThat(seen)
        .containsExactly(
            "Archive.first",
            "Archive.second",
            "Cart.prices",
            "Cart.total",
            "Forgetful.note",
            "Heading.angle",
            "Ranking.more",
            "Ranking.scores",
            "User.hash",
            "unreadable");
  }

  private static List<String> verdict(Supplier<List<Difference>> check) {
    try {
      return check.get().stream().map(Difference::place).toList();
    } catch (IllegalArgumentException unreadable) {
      return List.of("unreadable");
    }
  }

  private static Part part(Random random, int depth) {
    return switch (random.nextInt(depth > 0 ? 12 : 10)) {
      case 0 -> random.nextInt(4) == 0 ? new Surplus(1, null) : Size.LARGE;
      case 1 ->
        new Plain(
            null,
            random.nextLong(),
            LocalTime.NOON,
            EnumSet.of(Size.SMALL),
            JsonObject.of("a", 1L));
      case 2 -> cart(random);
      case 3 -> ranking(random);
      case 4 -> {
        Pair pair = new Pair(new ArrayList<>(List.of(1, 2)));
        sometimesAdd(random, pair.two());
        yield pair;
      }
      case 5 -> new Cached(random.nextInt(), "warm");
      case 6 -> new Forgetful(1, random.nextInt(4) == 0 ? "note" : null);
      case 7 -> new User(random.nextInt(4) == 0 ? "h4sh" : null);
      case 8 -> new Heading(new Angle(random.nextInt(4) == 0 ? 3 : 0));
      case 9 -> names(random);
      default ->
        new Group(
            Optional.of(part(random, depth - 1)),
            new Box<>(new Box<>(part(random, depth - 1))),
            new Part[] {null, part(random, depth - 1)},
            new TreeMap<>(Map.of("a", part(random, depth - 1))));
    };
  }

  private static Archive archive(Random random) {
    List<Part> first = new ArrayList<>(Collections.nCopies(1000, Size.SMALL));
    List<Part> second = new ArrayList<>(first);
    first.set(0, cart(random));
    first.addAll(List.of(part(random, 1), part(random, 1)));
    return new Archive(random.nextInt(3), first, second);
  }

  private static Cart cart(Random random) {
    Cart cart = new Cart(new ArrayList<>(List.of(5)), 0);
    sometimesAdd(random, cart.prices());
    return cart;
  }

  private static Ranking ranking(Random random) {
    Ranking ranking = new Ranking(new ArrayList<>(List.of(7, 5)), new int[] {1, 2});
    sometimesAdd(random, ranking.scores());
    ranking.more()[0] = random.nextInt(4);
    return ranking;
  }

  /** A set that may hold two equal elements, of which its copy would keep one. */
  private static Names names(Random random) {
    Comparator<String> neverEqual = (one, other) -> 1;
    Set<String> all = new TreeSet<>(neverEqual);
    all.addAll(List.of("a", random.nextInt(4) == 0 ? "a" : "b"));
    return new Names(all);
  }

  private static void sometimesAdd(Random random, List<Integer> numbers) {
    if (random.nextInt(4) == 0) {
      numbers.add(1);
    }
  }
}
