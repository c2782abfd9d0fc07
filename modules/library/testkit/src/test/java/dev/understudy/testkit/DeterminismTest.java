package dev.understudy.testkit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.understudy.raft.StateMachine;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DeterminismTest {
  enum Toy {
    BEAR,
    FOX,
    OWL
  }

  /** Counts votes in a hash map. Each subclass answers in its own way. */
  abstract static class Votes implements StateMachine<Toy, String, Map<Toy, Integer>> {
    Map<Toy, Integer> votes = new HashMap<>();

    abstract Object answer();

    @Override
    public String apply(Toy toy) {
      votes.merge(toy, 1, Integer::sum);
      return "" + answer();
    }

    @Override
    public Map<Toy, Integer> snapshot() {
      return votes;
    }

    @Override
    public void restore(Map<Toy, Integer> state) {
      votes = new HashMap<>(state);
    }
  }

  interface Calendar {
    int year();
  }

  record WallCalendar(ZoneOffset zone) implements Calendar {
    @Override
    public int year() {
      return LocalDate.now(zone).getYear();
    }
  }

  static final class Dated extends Votes {
    private final Calendar calendar;

    Dated(Calendar calendar) {
      this.calendar = calendar;
    }

    @Override
    Object answer() {
      return calendar.year();
    }
  }

  private static MachineChaos<Toy, String, Map<Toy, Integer>> chaos(Supplier<Votes> machines) {
    return MachineChaos.of(machines, random -> List.of(Toy.values()).get(random.nextInt(3)));
  }

  private static void catches(String words, Supplier<Votes> machines) {
    assertThatThrownBy(() -> chaos(machines).run(1))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(words);
  }

  @Test
  @DisplayName("A clock is found however coarse it is: in a helper, as a reference, as an argument")
  void clocks() {
    Supplier<Votes> dated = () -> new Dated(new WallCalendar(ZoneOffset.UTC));
    assertThatThrownBy(() -> chaos(dated).run(1))
        .hasMessageContainingAll("SM7", "WallCalendar.year calls LocalDate.now in line", "command");
    catches("currentTimeMillis", () -> new Votes() {
      private final LongSupplier millis = System::currentTimeMillis;

      @Override
      Object answer() {
        return millis.getAsLong() > 0;
      }
    });
    Clock clock = Clock.systemUTC();
    catches("Clock.millis", () -> new Votes() {
      @Override
      Object answer() {
        return clock.millis() > 0;
      }
    });
  }

  static class Shop {
    int firstVotes = 9;

    final class Till extends Votes {
      Till() {
        votes.put(Toy.BEAR, firstVotes);
      }

      @Override
      Object answer() {
        return Math.random() < 2;
      }
    }
  }

  abstract static class Chain {
    Votes till() {
      return new Votes() {
        @Override
        Object answer() {
          return Math.random() < 2;
        }
      };
    }
  }

  @Test
  @DisplayName("An inner class is checked, even if it does not keep its enclosing instance")
  void innerClasses() {
    catches("Math.random", () -> new Shop().new Till());
    catches("Math.random", new Chain() {}::till);
  }

  @Test
  @DisplayName("Chance and the environment are found, though no answer shows them")
  void outside() {
    catches("Math.random", () -> new Votes() {
      @Override
      Object answer() {
        return Math.random() < 2;
      }
    });
    catches("System.getenv", () -> new Votes() {
      private final String price = System.getenv("PRICE_OF_A_BEAR");

      @Override
      Object answer() {
        return price;
      }
    });
  }

  @Test
  @DisplayName("An answer that depends on hash order is found, with the line that walks")
  void hashOrder() {
    String place = ".answer in line";
    catches(place, () -> new Votes() {
      @Override
      Object answer() {
        return Collections.max(
            votes.entrySet(), Map.Entry.comparingByValue()); // only a tie differs
      }
    });
    catches(place, () -> new Votes() {
      @Override
      Object answer() {
        return new ArrayList<>(Set.of("north", "south"));
      }
    });
    catches(place, () -> new Votes() {
      @Override
      Object answer() {
        return List.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY).stream()
            .collect(Collectors.groupingBy(day -> day))
            .keySet()
            .stream()
            .findFirst();
      }
    });
    catches(place, () -> new Votes() {
      @Override
      Object answer() {
        return new ConcurrentHashMap<>(votes).keySet().iterator().next();
      }
    });
    catches("Votes.apply in line", () -> new Votes() {
      @Override
      Object answer() {
        return votes; // becomes text
      }
    });
  }

  @Test
  @DisplayName("A state that depends on hash order is found, and the hash code of an enum")
  void hashedState() {
    catches(" left ", () -> new Votes() {
      @Override
      Object answer() {
        Iterator<Toy> toys = votes.keySet().iterator();
        if (votes.size() == 3) {
          toys.next();
          toys.remove();
        }
        return "";
      }
    });
    catches("hash code of an enum", () -> new Votes() {
      @Override
      Object answer() {
        return Toy.BEAR.hashCode();
      }
    });
  }

  static final class Sound extends Votes {
    private static final Logger LOG = Logger.getLogger(Sound.class.getName());

    @Override
    Object answer() {
      LOG.fine("the votes are " + votes + " at " + measure());
      HashSet<Toy> rare = new HashSet<>(votes.keySet());
      rare.removeIf(toy -> votes.get(toy) > 2);
      long sum = 0;
      for (int count : votes.values()) {
        sum += count;
      }
      return List.of(
          sum, new TreeMap<>(votes), rare.stream().min(Comparator.naturalOrder()), rare.size());
    }

    private long measure() {
      return Instant.now().toEpochMilli();
    }
  }

  @Test
  @DisplayName("Look-ups, sums, sorted walks and logs pass, and so does a clock that is declared")
  void noFalseAlarm() {
    catches(".ignoring(\"DeterminismTest$Sound.measure\")", Sound::new);
    chaos(Sound::new).ignoring("DeterminismTest$Sound.measure").run(1);
  }

  /** Its answer shows whether the statements before {@code super()} have run. */
  static final class Named extends Votes {
    private static final ScopedValue<String> GREETING = ScopedValue.newInstance();

    private record Vote(Toy toy, int count) {}

    private final String name;

    Named(String name) {
      Objects.requireNonNull(name);
      this.name = name;
      super();
    }

    Named(int length) {
      int letters = Math.clamp(length, 0, 3);
      this("n".repeat(letters));
    }

    @Override
    Object answer() {
      Object last = new TreeMap<>(votes)
          .sequencedEntrySet().reversed().stream()
              .map(vote -> new Vote(vote.getKey(), vote.getValue()))
              .gather(Gatherers.windowFixed(2))
              .toList()
              .getLast()
              .getFirst();
      return switch (last) {
        case Vote(var _, int count)
        when count % 2 == 0 -> name + catchThrowable(() -> new Named(null));
        case Vote(var _, int count) ->
          ScopedValue.where(GREETING, name + count).call(GREETING::get);
        case Toy.BEAR -> "bear";
        case null, default -> "nobody";
      };
    }
  }

  @Test
  @DisplayName("A copy in Java 25 answers like the original, also with a check before super()")
  void java25() {
    chaos(() -> new Named(5)).run(1);
    catches("Math.random", () -> new Votes() {
      @Override
      Object answer() {
        return switch ((Object) votes.size()) {
          case Integer _ when Math.random() < 2 -> "some";
          default -> "none";
        };
      }
    });
  }
}
