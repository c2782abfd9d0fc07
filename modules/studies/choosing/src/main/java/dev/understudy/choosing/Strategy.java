package dev.understudy.choosing;

import dev.understudy.choosing.Design.Automatic;
import dev.understudy.choosing.Design.Backup;
import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import dev.understudy.choosing.Design.Objectives;
import dev.understudy.choosing.Design.Role;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The usual ways to place copies, each with the rule of thumb for its cost. */
public enum Strategy {
  /** One machine, and a daily backup abroad. */
  BACKUP_ONLY("1×", Mode.ASYNC, false, "piraeus"),
  /** A primary and a standby in one region, and a witness that votes. */
  ACTIVE_PASSIVE("2×", Mode.ASYNC, true, "piraeus patras volos"),
  /** Two primaries in two regions. */
  ACTIVE_ACTIVE("2×+", Mode.ASYNC, false, "piraeus dublin"),
  /** A standby at home and one abroad, which a person promotes. In the drill the primary feeds both. */
  CASCADING("3×", Mode.ASYNC, false, "piraeus patras dublin"),
  /** A quorum in three sites at home, and a copy abroad that is waited for only if one is missing. */
  REGIONAL("3–5×", Mode.QUORUM, true, "piraeus patras volos dublin");

  private static final Map<String, String> SITES = new LinkedHashMap<>();

  static {
    List.of("piraeus", "patras", "volos").forEach(site -> SITES.put(site, "greece"));
    List.of("dublin", "cork").forEach(site -> SITES.put(site, "ireland"));
  }

  private final String price;
  private final Mode replication;
  private final boolean isAutomatic;
  private final String places; // the sites, separated by spaces

  Strategy(String price, Mode replication, boolean isAutomatic, String places) {
    this.price = price;
    this.replication = replication;
    this.isAutomatic = isAutomatic;
    this.places = places;
  }

  /** Its name in tables. */
  public String word() {
    return Fields.word(this);
  }

  /** The rule of thumb for its cost, in multiples of a lone machine. */
  public String price() {
    return price;
  }

  /** A design that follows this strategy, with a daily backup abroad. */
  Design design(Design.Detection detection, Duration decision, int gigabytes) {
    return new Design(
        word(),
        new Objectives(Duration.ofHours(1), Duration.ofDays(1), Loss.REGION),
        SITES,
        Arrays.stream(places.split(" "))
            .map(site -> new Member("in " + site, site, role(site)))
            .toList(),
        replication,
        gigabytes,
        detection,
        isAutomatic
            ? Optional.of(new Automatic(Decider.MAJORITY, Fencing.LEASE))
            : Optional.empty(),
        decision,
        Design.NEVER,
        List.of(new Backup(Duration.ofDays(1), "cork", Design.NEVER)));
  }

  private Role role(String site) {
    return site.equals("piraeus")
        ? Role.PRIMARY
        : this == ACTIVE_PASSIVE && site.equals("volos") ? Role.WITNESS : Role.STANDBY;
  }
}
