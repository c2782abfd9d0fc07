package dev.understudy.display.internal.markup;

import dev.understudy.cluster.NodeView;
import java.util.List;
import java.util.Locale;

/**
 * Colours that colour-blind readers can distinguish: those of Okabe and Ito (2008), and a few that
 * were found by simulating three kinds of colour blindness. Everything that a colour shows is also
 * shown by a width, a pattern, a sign or a word. Text has a contrast of at least 4.5 (WCAG 2.1, 1.4.3).
 */
public final class Palette {
  public static final String INK = "#263238";
  public static final String MUTED = "#546e7a";
  public static final String PALE = "#78909c"; // for lines only
  public static final String FAINT = "#cfd8dc";
  public static final String ORANGE = "#e69f00";
  public static final String YELLOW = "#f0e442";
  public static final String SKY = "#56b4e9";
  public static final String GREEN = "#009e73";
  public static final String PINE = "#00664b"; // green, dark enough for text
  public static final String BLUE = "#0072b2";
  public static final String VERMILLION = "#d55e00";
  public static final String RUST = "#a84300"; // vermillion, dark enough for text
  public static final String PURPLE = "#cc79a7";
  public static final String VIOLET = "#7b2fd0";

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
  public static final int EPOCHS = 6;

  private Palette() {}

  /** The colour of the n-th series of a chart, from 0. After the last one the colours repeat. */
  public static String series(int n) {
    return SERIES.get(n % SERIES.size());
  }

  /** The colour itself, or a darker shade if text needs one. */
  public static String ink(String colour) {
    return switch (colour) {
      case VERMILLION -> RUST;
      case PURPLE -> "#8e3a6b";
      case GREEN -> PINE;
      default -> colour;
    };
  }

  /** Black or white, whichever shows as a pattern on the colour of the n-th series. */
  public static String on(int n) {
    return List.of(BLUE, GREEN, VERMILLION, INK, VIOLET).contains(series(n)) ? "#ffffff" : INK;
  }

  /** The colour of an epoch or term, next to the lanes of its nodes. */
  public static String epoch(long epoch) {
    return RAILS.get((int) Math.floorMod(epoch, (long) EPOCHS));
  }

  /** The dashes of an epoch, which identify it without colour. */
  public static String dashes(long epoch) {
    return DASHES.get((int) Math.floorMod(epoch, (long) EPOCHS));
  }

  /**
   * The colour of a role, the same in every picture. Roles that accept writes are prominent,
   * replicas are not. An unknown one is green, and {@link RoleColours} tells several of them apart.
   */
  public static String role(String role) {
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
   * The dashes of a white line within that of a role, which identify this colour in grey print. It is
   * "" for the roles that their width or brightness identifies.
   */
  public static String core(String colour) {
    return switch (colour) {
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
  public static boolean isLeading(String role) {
    return NodeView.isLeading(role);
  }
}
