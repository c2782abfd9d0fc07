package dev.understudy.cluster.live;

import java.time.Duration;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The documented notes "lease for 250 ms" and "lease ends", which a diagram draws as a band. */
public final class LeaseNote {
  private static final String FOR = "lease for ";
  private static final String ENDS = "lease ends";
  private static final Pattern LENGTH = Pattern.compile(FOR + "(\\d+(?:\\.\\d+)?) (m?s)");

  private LeaseNote() {}

  public static String of(Duration length) {
    return FOR + length.toMillis() + " ms";
  }

  /** True for either note. */
  public static boolean is(String remark) {
    return isEnd(remark) || nanosIn(remark).isPresent();
  }

  public static boolean isEnd(String remark) {
    return remark.equals(ENDS);
  }

  /** The length of the lease that the note begins or renews, on the clock of its node. */
  public static OptionalDouble nanosIn(String remark) {
    Matcher length = LENGTH.matcher(remark);
    if (!length.matches()) {
      return OptionalDouble.empty();
    }
    double unit = length.group(2).equals("s") ? 1e9 : 1e6;
    return OptionalDouble.of(Double.parseDouble(length.group(1)) * unit);
  }
}
