package dev.understudy.cluster.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes and reads those details of a fault that pictures need. A trace carries them only as text. */
public final class FaultText {
  private static final String TIMES_AS_FAST = " times as fast";
  private static final String OF_ALL_MESSAGES = " of all messages";
  private static final String LONGER = " longer";
  private static final String OF_TYPE = "of type ";
  private static final String FROM = "from ";
  private static final String TO = "to ";
  private static final String WALL = " | ";
  private static final String EVERYBODY_ELSE = "everybody else";
  private static final Pattern RATE = Pattern.compile(".* (\\d+\\.\\d+)" + TIMES_AS_FAST);

  /** One side of a partition: these nodes, or the rest, which are all that no other side names. */
  public record Side(List<String> nodes, boolean isRest) {}

  private FaultText() {}

  public static String drift(String node, double rate) {
    return node + " " + rate + TIMES_AS_FAST;
  }

  /** The rate of a clock that drifts; 1 if the detail names none. */
  public static double rateIn(String detail) {
    Matcher rate = RATE.matcher(detail);
    return rate.matches() ? Double.parseDouble(rate.group(1)) : 1;
  }

  public static String partition(List<List<String>> groups) {
    return String.join(
        WALL, groups.stream().map(group -> String.join(" ", group)).toList());
  }

  public static String isolation(String node) {
    return node + WALL + EVERYBODY_ELSE;
  }

  /** The sides of a partition or an isolation. */
  public static List<Side> sidesIn(String detail) {
    return Stream.of(detail.split("\\|"))
        .map(String::strip)
        .map(side -> side.equals(EVERYBODY_ELSE)
            ? new Side(List.of(), true)
            : new Side(List.of(side.split("[\\s,]+")), false))
        .toList();
  }

  public static String loss(String share) {
    return share + OF_ALL_MESSAGES;
  }

  public static String delay(String least, String most) {
    return least + " " + TO + most + LONGER;
  }

  /** What follows a fault that affects only some messages. An empty argument stands for any. */
  public static String traffic(String type, String from, String to) {
    List<String> words = new ArrayList<>();
    if (!type.isEmpty()) {
      words.add(OF_TYPE + type);
    }
    if (!from.isEmpty()) {
      words.add(FROM + from);
    }
    if (!to.isEmpty()) {
      words.add(TO + to);
    }
    return words.isEmpty() ? "" : " (" + String.join(" ", words) + ")";
  }

  /** The short label of a fault, which names its kind once. */
  public static String label(String kind, String detail) {
    return shortened(detail.startsWith(kind) ? detail : kind + ": " + detail);
  }

  /** Shortens "loss: 100 % of all messages (of type Ack from a to b)" and the like. */
  public static String shortened(String words) {
    String all = "100 %" + OF_ALL_MESSAGES;
    String type = OF_TYPE + "(\\w+)";
    String link = FROM + "(\\S+) " + TO + "(\\S+)";
    return words
        .replaceFirst("\\b(\\d+ [mu]s) " + TO + "\\1" + LONGER, "$1")
        .replaceFirst(all + " \\(" + type + " ?", "every $1 (")
        .replace(all, "every message")
        .replaceFirst("\\(" + link + "\\)", "($1 → $2)")
        .replaceFirst("\\(" + type + " " + link + "\\)", "($1, $2 → $3)")
        .replace("(" + OF_TYPE, "(")
        .replace(" ()", "")
        .replaceFirst(" \\(((?:" + FROM + "|" + TO + ")\\S+)\\)", " $1")
        .replaceFirst(" \\(([^()]* → \\S+)\\)", ", $1");
  }

  /** A label as a screen reader should say it. */
  public static String spoken(String label) {
    return label.replace(WALL, " apart from ");
  }
}
