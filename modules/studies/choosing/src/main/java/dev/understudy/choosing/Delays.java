package dev.understudy.choosing;

import dev.understudy.checker.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How long a message takes between sites. Each delay is that of one way, which is half of a ping. */
public record Delays(List<Pair> pairs) {
  /** No delay is known. */
  public static final Delays NONE = new Delays(List.of());

  private static final Duration MAX = Duration.ofMillis(200);
  private static final int MAX_PAIRS = 1000;
  private static final Pattern PAIR = Pattern.compile("([^:=]+):([^:=]+)=([^:=]*)");

  /** Two different sites, and their delay of 1 to 200 ms in either direction. */
  public record Pair(String one, String other, Duration delay) {
    public Pair {
      if (one.equals(other)) {
        throw new IllegalArgumentException(
            one + ":" + other + " names one site twice: give two different sites");
      }
      if (delay.toMillis() < 1 || delay.compareTo(MAX) > 0) {
        throw new IllegalArgumentException(
            "the delay of %s:%s is %d ms: give 1ms to %dms, which is half of a ping"
                .formatted(one, other, delay.toMillis(), MAX.toMillis()));
      }
    }

    static Pair parse(String text) {
      Matcher parts = PAIR.matcher(text);
      if (!parts.matches() || parts.group(1).isBlank() || parts.group(2).isBlank()) {
        throw new IllegalArgumentException(
            "'" + text + "' is no delay: give two sites and a time, as in dublin:frankfurt=12ms");
      }
      Duration delay = Durations.parse(parts.group(3).strip())
          .orElseThrow(() -> new IllegalArgumentException(
              "'" + text + "' has no time: give a whole number with its unit, as in 12ms"));
      return new Pair(parts.group(1).strip(), parts.group(2).strip(), delay);
    }

    private boolean joins(String from, String to) {
      return (one.equals(from) && other.equals(to)) || (one.equals(to) && other.equals(from));
    }

    @Override
    public String toString() {
      return one + ":" + other + "=" + delay.toMillis() + "ms";
    }
  }

  /** Refuses a pair of sites that is given twice. */
  public Delays {
    pairs = List.copyOf(pairs);
    if (pairs.size() > MAX_PAIRS) {
      throw new IllegalArgumentException(
          "there are " + pairs.size() + " delays: give at most " + MAX_PAIRS);
    }
    List<Pair> earlier = new ArrayList<>();
    for (Pair pair : pairs) {
      if (earlier.stream().anyMatch(it -> it.joins(pair.one(), pair.other()))) {
        throw new IllegalArgumentException("the delay of " + pair.one() + ":" + pair.other()
            + " is given twice: give it once, for both directions");
      }
      earlier.add(pair);
    }
  }

  /**
   * Reads text such as {@code dublin:frankfurt=12ms,dublin:virginia=38ms}.
   *
   * @throws IllegalArgumentException if it is wrong
   */
  public static Delays parse(String text) {
    return new Delays(Stream.of(text.split(",", -1)).map(Pair::parse).toList());
  }

  /** The sites, in the order in which they are first named. */
  public List<String> sites() {
    return pairs.stream()
        .flatMap(pair -> Stream.of(pair.one(), pair.other()))
        .distinct()
        .toList();
  }

  /** The delay between two sites; empty if it is not given. */
  public Optional<Duration> between(String one, String other) {
    return pairs.stream()
        .filter(pair -> pair.joins(one, other))
        .map(Pair::delay)
        .findFirst();
  }

  /** The longest delay; 0 if there is none. */
  public Duration longest() {
    return pairs.stream().map(Pair::delay).max(Duration::compareTo).orElse(Duration.ZERO);
  }

  /** A sentence about the first two of these sites that have no delay; empty if all have one. */
  public Optional<String> gapAmong(List<String> sites) {
    return sites.stream()
        .flatMap(one -> sites.stream()
            .filter(other -> !other.equals(one) && between(one, other).isEmpty())
            .map(other -> "the delay of " + one + ":" + other + " is missing: give one for each"
                + " pair of " + String.join(", ", sites)))
        .findFirst();
  }

  /** The text that {@link #parse} reads. */
  @Override
  public String toString() {
    return pairs.stream().map(Pair::toString).collect(Collectors.joining(","));
  }
}
