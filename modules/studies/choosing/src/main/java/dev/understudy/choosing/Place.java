package dev.understudy.choosing;

import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import java.time.Duration;

/** Where something runs, which decides what it fails with and how long its messages take. */
record Place(String machine, String site, String region) {
  private static final Duration IN_SITE = Duration.ofMillis(1);
  private static final Duration IN_REGION = Duration.ofMillis(5);
  private static final Duration BETWEEN_REGIONS = Duration.ofMillis(80);

  static Place of(Design design, Member member) {
    return new Place(member.name(), member.site(), design.region(member.site()));
  }

  /** The place of equipment that fails only with its site: a power switch, or a backup. */
  static Place inSite(Design design, String site) {
    return new Place("", site, design.region(site));
  }

  String name(Loss loss) {
    return switch (loss) {
      case MACHINE -> machine;
      case SITE -> site;
      case REGION -> region;
    };
  }

  /** The longest time that a message takes to the other place. The shortest is half of it. */
  Duration latency(Place other) {
    if (site.equals(other.site)) {
      return IN_SITE;
    }
    return region.equals(other.region) ? IN_REGION : BETWEEN_REGIONS;
  }
}
