package dev.understudy.sockets.internal.process;

import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives the JDK's clocks and dates the time of the running node. */
public final class NodeTime {
  // The JDK's clocks show what they are made of only in their text.
  private static final Pattern OF_MACHINE =
      Pattern.compile("((Offset|Tick)Clock\\[)*System(Clock|InstantSource).*");
  private static final Pattern DERIVED = Pattern.compile("(Offset|Tick)Clock\\[(.*),(P[^,]*)]");

  private NodeTime() {}

  /** The same clock, or one like it if it reads that of the machine. */
  public static InstantSource insteadOf(InstantSource clock, InstantSource node) {
    boolean isOfJdk = clock != null && clock.getClass().getClassLoader() == null;
    return isOfJdk && OF_MACHINE.matcher(clock.toString()).matches()
        ? like(
            clock.toString(),
            node.withZone(clock instanceof Clock zoned ? zoned.getZone() : ZoneOffset.UTC))
        : clock;
  }

  private static Clock like(String text, Clock node) {
    Matcher derived = DERIVED.matcher(text);
    if (!derived.matches()) {
      return node;
    }
    Clock base = like(derived.group(2), node);
    Duration amount = Duration.parse(derived.group(3));
    return derived.group(1).equals("Tick") ? Clock.tick(base, amount) : Clock.offset(base, amount);
  }

  /** The present as a type of {@code java.time}, such as {@code LocalDate}. */
  public static Object now(Class<?> type, Clock node) {
    try {
      return type.getMethod("now", Clock.class).invoke(null, node);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(type + " cannot tell the time of a simulated world", failed);
    }
  }
}
