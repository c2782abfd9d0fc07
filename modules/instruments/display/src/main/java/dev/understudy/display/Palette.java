package dev.understudy.display;

import dev.understudy.cluster.NodeView;
import java.util.List;
import java.util.Locale;

/**
 * Colours that colour-blind readers can distinguish: those of Okabe and Ito (2008), and a few that
 * were found by simulating three kinds of colour blindness. Everything that a colour shows is also
 * shown by a width, a pattern, a sign or a word. Text has a contrast of at least 4.5 (WCAG 2.1, 1.4.3).
 */
final class Palette {
  static final String INK = "#263238";
  static final String MUTED = "#546e7a";
  static final String PALE = "#78909c"; // for lines only
  static final String FAINT = "#cfd8dc";
  static final String ORANGE = "#e69f00";
  static final String YELLOW = "#f0e442";
  static final String SKY = "#56b4e9";
  static final String GREEN = "#009e73";
  static final String PINE = "#00664b"; // green, dark enough for text
  static final String BLUE = "#0072b2";
  static final String VERMILLION = "#d55e00";
  static final String RUST = "#a84300"; // vermillion, dark enough for text
  static final String PURPLE = "#cc79a7";
  static final String VIOLET = "#7b2fd0";

  private static final List<String> SERIES =
      List.of(BLUE, ORANGE, GREEN, PURPLE, SKY, VERMILLION, INK, VIOLET);

  /**
   * Consecutive colours differ in brightness, so that they can be distinguished in greyscale print.
   */
  private static final List<String> RAILS =
      List.of("#10208a", "#3fd05a", "#d63fd6", "#4d0f3d", "#d0b0b8", "#4c8c00");

  private static final List<String> DASHES =
      List.of("none", "7 3", "2 2", "14 3", "4 4", "10 2 2 2");

  /** The number of epochs with different colours; then the colours repeat. */
  static final int EPOCHS = 6;

  private Palette() {}

  /** The colour of the n-th series of a chart, from 0. After the last one the colours repeat. */
  static String series(int n) {
    return SERIES.get(n % SERIES.size());
  }

  /** The colour itself, or a darker shade if text needs one. */
  static String ink(String colour) {
    return switch (colour) {
      case VERMILLION -> RUST;
      case PURPLE -> "#8e3a6b";
      case GREEN -> PINE;
      default -> colour;
    };
  }

  /** Black or white, whichever shows as a pattern on the colour of the n-th series. */
  static String on(int n) {
    return List.of(BLUE, GREEN, VERMILLION, INK, VIOLET).contains(series(n)) ? "#ffffff" : INK;
  }

  /** The colour of an epoch or term, next to the lanes of its nodes. */
  static String epoch(long epoch) {
    return RAILS.get((int) Math.floorMod(epoch, (long) EPOCHS));
  }

  /** The dashes of an epoch, which identify it without colour. */
  static String dashes(long epoch) {
    return DASHES.get((int) Math.floorMod(epoch, (long) EPOCHS));
  }

  /**
   * The colour of a role, the same in every picture. Roles that accept writes are prominent,
   * replicas are not.
   */
  static String role(String role) {
    return switch (role.toLowerCase(Locale.ROOT)) {
      case "follower", "backup", "replica", "standby", "passive", "secondary" -> SKY;
      case "candidate", "precandidate", "pre-candidate", "electing", "suspecting" -> PURPLE;
      case "fenced", "stopped", "deposed", "isolated", "failed" -> INK;
      case "confirm", "approve" -> PURPLE; // from here on, the phases of a failover
      case "fence" -> INK;
      case "survey" -> BLUE;
      case "promote" -> VERMILLION;
      case "reroute" -> VIOLET;
      default -> isLeading(role) ? ORANGE : GREEN;
    };
  }

  /**
   * The dashes of a white line within that of a role, which identify its colour in grey print. It is
   * "" for the roles that their width or brightness identifies.
   */
  static String core(String role) {
    return switch (role(role)) {
      case GREEN -> "none";
      case PURPLE -> "2 3";
      case BLUE -> "7 3";
      case VERMILLION -> "2 9";
      case VIOLET -> "7 2 2 2";
      default -> "";
    };
  }

  /**
   * True if a role leads. Its part of the lane is thicker, which is visible without colour, too.
   */
  static boolean isLeading(String role) {
    return NodeView.isLeading(role);
  }
}
