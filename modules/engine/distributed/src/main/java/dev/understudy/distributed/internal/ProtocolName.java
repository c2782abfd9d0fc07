package dev.understudy.distributed.internal;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes and reads the attached processes that a cluster file stores in the name of its protocol. */
public record ProtocolName(String base, List<String> attached) {
  private static final String MARK = " +";

  public static ProtocolName parse(String text) {
    List<String> parts = List.of(text.split(Pattern.quote(MARK), -1));
    return new ProtocolName(parts.get(0), parts.subList(1, parts.size()));
  }

  public String text() {
    return base + attached.stream().map(MARK::concat).collect(Collectors.joining());
  }
}
