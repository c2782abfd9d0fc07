package dev.understudy.launch.internal;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JVM options in the user's environment. A JVM lets its command line override them, so we leave
 * out each flag of ours that they set too. The scripts {@code lab} and {@code lab.cmd} do the same.
 */
public final class UserOptions {
  private static final String GIVEN = Stream.of("JAVA_TOOL", "JDK_JAVA", "_JAVA")
      .map(name -> System.getenv().getOrDefault(name + "_OPTIONS", ""))
      .collect(Collectors.joining(" "));

  private UserOptions() {}

  /** Those of our flags about which the user says nothing. */
  public static String[] unlessSet(String... ours) {
    return Stream.of(ours).filter(flag -> !isSet(flag)).toArray(String[]::new);
  }

  private static boolean isSet(String flag) {
    String name = flag.replaceFirst("^-XX:[+-]?", "").replaceFirst("=.*|:\\w+$|\\d+m$", "");
    String rivals = switch (name) {
      case "UseSerialGC", "UseG1GC" -> "\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|" + name;
      case "-Xms", "-Xmx" -> "-Xm[sx]|RAMPercentage|HeapSize"; // each may contradict ours
      case "-Xmn" -> "-Xmn|NewSize|NewRatio";
      default -> "(?<!\\w)" + Pattern.quote(name) + "\\b";
    };
    return Pattern.compile(rivals).matcher(GIVEN).find();
  }
}
