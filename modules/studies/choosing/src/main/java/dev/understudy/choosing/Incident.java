package dev.understudy.choosing;

import dev.understudy.choosing.Design.Loss;

/**
 * The failure of one machine, site or region.
 *
 * @param place its name in the design
 * @param isCut true if it keeps running without a connection to the rest, false if it is destroyed
 */
public record Incident(Loss loss, String place, boolean isCut) {
  /** Its name on the command line: {@code cut:site:patras}. */
  public String word() {
    return (isCut ? "cut:" : "lose:") + Fields.word(loss) + ":" + place;
  }

  /** In words: "site patras is cut off". */
  public String words() {
    return Fields.word(loss) + " " + place + (isCut ? " is cut off" : " is lost");
  }

  /** Whether it takes this machine. */
  boolean hits(Place machine) {
    return place.equals(machine.name(loss));
  }
}
