package dev.understudy.choosing;

import dev.understudy.cluster.Require;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import dev.understudy.replication.SemiSync;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A cluster as its owner describes it: in a JSON file, or in code that begins with {@link #of}.
 *
 * @param sites the data centres, each with its region
 * @param members the machines that hold the data, and those that only vote
 * @param replication which copies a write waits for
 * @param gigabytes the amount of data
 * @param detection how a failure is noticed
 * @param automatic what replaces the primary; empty if a person does
 * @param decision how long a person needs to decide, if a person has to
 * @param lastDrill when a failover was last tested, or {@link #NEVER}
 * @param minCopies with fewer connected copies, its own included, the primary acknowledges nothing
 * @param delays between the sites; without any, a review assumes some
 * @param fallbackAfter when semi-sync falls back to asynchronous replication; empty for never
 */
public record Design(
    String name,
    Objectives objectives,
    Map<String, String> sites,
    List<Member> members,
    Mode replication,
    int gigabytes,
    Detection detection,
    Optional<Automatic> automatic,
    Duration decision,
    LocalDate lastDrill,
    List<Backup> backups,
    int minCopies,
    Delays delays,
    Optional<Duration> fallbackAfter) {
  /** Stands for the day of something that has never happened. */
  public static final LocalDate NEVER = LocalDate.MIN;

  /** What may be lost at once. Each value includes the previous one. */
  public enum Loss {
    /** One machine. */
    MACHINE,
    /** A site, with all machines and backups there. */
    SITE,
    /** A region, with all sites there. */
    REGION
  }

  /** The role of a machine. */
  public enum Role {
    /** Accepts the writes. */
    PRIMARY,
    /** Has a copy, and can become the primary unless it is not {@link Member#electable}. */
    STANDBY,
    /** Has a vote and no data. */
    WITNESS,
    /** Has a copy that no write waits for. Only a person promotes it, if no other copy is left. */
    LEARNER
  }

  /** What decides whether the primary is replaced. */
  public enum Decider {
    /** A majority of the members that vote. */
    MAJORITY,
    /** A single machine that watches the primary. */
    OBSERVER,
    /** The only witness. The primary needs its lease only while no standby is connected. */
    MONITOR,
    /** Either of two copies, without a majority. */
    PAIR
  }

  /**
   * The objectives of the design.
   *
   * @param rto how long clients may wait for the next acknowledged write
   * @param rpo the maximum age of acknowledged writes that are lost
   * @param survive the greatest loss for which both have to hold
   */
  public record Objectives(Duration rto, Duration rpo, Loss survive) {
    boolean covers(Loss loss) {
      return loss.compareTo(survive) <= 0;
    }
  }

  /**
   * One machine.
   *
   * @param votes whether it counts when a majority decides
   * @param electable false for a standby that no automatic failover may promote
   */
  public record Member(String name, String site, Role role, boolean votes, boolean electable) {
    /** Creates a member that can be elected if it is a standby. */
    public Member(String name, String site, Role role, boolean votes) {
      this(name, site, role, votes, true);
    }

    /** Creates a member that votes, unless it is a learner. */
    public Member(String name, String site, Role role) {
      this(name, site, role, role != Role.LEARNER);
    }

    /** Whether it has the data. */
    public boolean hasData() {
      return role != Role.WITNESS;
    }
  }

  /**
   * The primary is suspected after {@code misses} health checks in a row without an answer in time.
   */
  public record Detection(Duration every, Duration timeout, int misses) {
    /** The time from the last answer to the suspicion. */
    public Duration silence() {
      return every.multipliedBy(misses).plus(timeout);
    }
  }

  /**
   * An automatic failover.
   *
   * @param site that of a single observer; empty for the site of the primary
   * @param dropsDeadCopies whether {@link Mode#SYNC} goes on without a silent copy when those who
   *     decide agree; in a file this is the replication {@code in-sync}
   */
  public record Automatic(
      Decider decidedBy, Fencing fence, Optional<String> site, boolean dropsDeadCopies) {
    public Automatic(Decider decidedBy, Fencing fence) {
      this(decidedBy, fence, Optional.empty(), false);
    }

    /** The same failover, with {@link #dropsDeadCopies}. */
    public Automatic droppingDeadCopies() {
      return new Automatic(decidedBy, fence, site, true);
    }
  }

  /**
   * Regular backups.
   *
   * @param every the time from one to the next; if the log is archived as well, the time from one
   *     part of it to the next
   * @param restored when one was last restored as a test, or {@link #NEVER}
   * @param readRate how fast a restore reads it, in MiB/s
   */
  public record Backup(Duration every, String site, LocalDate restored, int readRate) {
    static final int USUAL_READ_RATE = 64;

    /** Refuses a rate at which no restore would end. */
    public Backup {
      Require.atLeast("readRate", readRate, 1);
    }
  }

  public Design {
    sites = Collections.unmodifiableMap(new LinkedHashMap<>(sites));
    members = List.copyOf(members);
    backups = List.copyOf(backups);
  }

  /** Creates a design without delays, in which semi-sync falls back after a second. */
  public Design(
      String name,
      Objectives objectives,
      Map<String, String> sites,
      List<Member> members,
      Mode replication,
      int gigabytes,
      Detection detection,
      Optional<Automatic> automatic,
      Duration decision,
      LocalDate lastDrill,
      List<Backup> backups,
      int minCopies) {
    this(
        name,
        objectives,
        sites,
        members,
        replication,
        gigabytes,
        detection,
        automatic,
        decision,
        lastDrill,
        backups,
        minCopies,
        Delays.NONE,
        Optional.of(SemiSync.DEFAULT.patience()));
  }

  /**
   * Reads a description.
   *
   * @throws WrongDesignException if it is wrong
   */
  public static Design read(byte[] json) {
    return DesignFile.read(json);
  }

  /**
   * The simplest design, from which the {@code with} methods derive others: one machine with 1 GiB
   * of data, asynchronous replication, no backup, and no drill so far. It is suspected after three
   * missed checks, 5 s apart with a timeout of 2 s, and a person then decides in 15 minutes.
   *
   * @param sites the region of each site; the design sorts them by name
   * @throws IllegalArgumentException if the member is no primary, or is in none of the sites
   */
  public static Design of(
      String name, Objectives objectives, Map<String, String> sites, Member primary) {
    return new Design(
            name,
            objectives,
            new TreeMap<>(sites),
            List.of(),
            Mode.ASYNC,
            1,
            new Detection(Duration.ofSeconds(5), Duration.ofSeconds(2), 3),
            Optional.empty(),
            Duration.ofMinutes(15),
            NEVER,
            List.of(),
            1)
        .withMembers(primary);
  }

  /** The same design under another name. */
  public Design named(String name) {
    return with(copy -> copy.name = name);
  }

  /**
   * The same design with these machines in place of its own.
   *
   * @throws IllegalArgumentException unless they have different names, are in the design's sites,
   *     and exactly one is the primary
   */
  public Design withMembers(Member... members) {
    return with(copy -> copy.members = checked(List.of(members)));
  }

  /** The same design, in which a write waits for the copies that this mode asks for. */
  public Design withReplication(Mode replication) {
    return with(copy -> copy.replication = replication);
  }

  /** The same design with this amount of data, which is at least 1 GiB. */
  public Design withGigabytes(int gigabytes) {
    Require.atLeast("gigabytes", gigabytes, 1);
    return with(copy -> copy.gigabytes = gigabytes);
  }

  /** The same design with another way to notice a failure. */
  public Design withDetection(Detection detection) {
    return with(copy -> copy.detection = detection);
  }

  /** The same design with this automatic failover. */
  public Design withFailover(Automatic failover) {
    return with(copy -> copy.automatic = Optional.of(failover));
  }

  /** The same design, in which a person needs this long to decide. */
  public Design withDecision(Duration decision) {
    Require.notNegative("decision", decision);
    return with(copy -> copy.decision = decision);
  }

  /** The same design with these backups in place of its own. Each must be in one of its sites. */
  public Design withBackups(Backup... backups) {
    for (Backup backup : backups) {
      requireSite("a backup", backup.site());
    }
    return with(copy -> copy.backups = List.of(backups));
  }

  /**
   * The same design with these delays.
   *
   * @throws IllegalArgumentException if they name another site, or lack two sites that have machines
   */
  public Design withDelays(Delays delays) {
    delays.sites().forEach(site -> requireSite("one end of a delay", site));
    Design design = with(copy -> copy.delays = delays);
    Optional<String> gap = new Layout(design).missingDelay();
    if (gap.isPresent()) {
      throw new IllegalArgumentException(gap.get());
    }
    return design;
  }

  /**
   * The same design, in which semi-sync falls back after this time, or never if it is empty.
   *
   * @throws IllegalArgumentException unless the replication is SEMI_SYNC
   */
  public Design withFallbackAfter(Optional<Duration> timeout) {
    if (replication != Mode.SEMI_SYNC) {
      throw new IllegalArgumentException("only semi-sync can fall back, and the replication of '"
          + name + "' is another: leave out the fallback");
    }
    return with(copy -> copy.fallbackAfter = timeout);
  }

  private Design with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.toDesign();
  }

  /** The components that the {@code with} methods can change. */
  private final class Copy {
    String name = Design.this.name;
    List<Member> members = Design.this.members;
    Mode replication = Design.this.replication;
    int gigabytes = Design.this.gigabytes;
    Detection detection = Design.this.detection;
    Optional<Automatic> automatic = Design.this.automatic;
    Duration decision = Design.this.decision;
    List<Backup> backups = Design.this.backups;
    Delays delays = Design.this.delays;
    Optional<Duration> fallbackAfter = Design.this.fallbackAfter;

    Design toDesign() {
      return new Design(
          name,
          objectives,
          sites,
          members,
          replication,
          gigabytes,
          detection,
          automatic,
          decision,
          lastDrill,
          backups,
          minCopies,
          delays,
          fallbackAfter);
    }
  }

  private List<Member> checked(List<Member> machines) {
    machines.forEach(machine -> requireSite(machine.name(), machine.site()));
    List<String> names = machines.stream().map(Member::name).toList();
    if (names.stream().distinct().count() < names.size()) {
      throw new IllegalArgumentException(
          "the members are " + names + ": give each a name of its own");
    }
    long primaries =
        machines.stream().filter(machine -> machine.role() == Role.PRIMARY).count();
    if (primaries != 1) {
      throw new IllegalArgumentException("the members " + names + " have " + primaries
          + " primaries: give exactly one the role PRIMARY");
    }
    return machines;
  }

  private void requireSite(String what, String site) {
    if (!sites.containsKey(site)) {
      throw new IllegalArgumentException(
          what + " is in the unknown site '" + site + "': take one of " + sites.keySet());
    }
  }

  /** The machine that accepts the writes. */
  public Member primary() {
    return members.stream()
        .filter(member -> member.role() == Role.PRIMARY)
        .findFirst()
        .orElseThrow();
  }

  /** The other machines that a write may wait for. */
  public List<Member> standbys() {
    return withRole(Role.STANDBY);
  }

  List<Member> withRole(Role role) {
    return members.stream().filter(member -> member.role() == role).toList();
  }

  /** The region of a site. */
  public String region(String site) {
    return sites.get(site);
  }

  /** True if this site is lost. */
  private boolean isLost(String site, Loss loss) {
    String home = primary().site();
    return switch (loss) {
      case MACHINE -> false;
      case SITE -> site.equals(home);
      case REGION -> region(site).equals(region(home));
    };
  }

  /** The members that survive the loss of the primary's machine, site or region. */
  public List<Member> survivors(Loss loss) {
    return members.stream()
        .filter(member -> member.role() != Role.PRIMARY && !isLost(member.site(), loss))
        .toList();
  }

  /** The backups that survive the same loss. */
  public List<Backup> backupsAfter(Loss loss) {
    return backups.stream().filter(backup -> !isLost(backup.site(), loss)).toList();
  }
}
