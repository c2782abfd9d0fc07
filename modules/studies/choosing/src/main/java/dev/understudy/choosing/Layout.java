package dev.understudy.choosing;

import dev.understudy.choosing.Design.Automatic;
import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Design.Detection;
import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import dev.understudy.choosing.Design.Role;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the simulation takes from a design, what it has to assume, and what it cannot play. */
record Layout(Design design) {
  static final int MOST_MEMBERS = 15;
  static final Duration MIN_FALLBACK = Duration.ofMillis(10);
  static final Duration MAX_FALLBACK = Duration.ofMinutes(1);
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SHORTEST_LEASE = Duration.ofSeconds(1);

  /** Parts of a design that do not go together, and the field of a file to look at. */
  record Flaw(String field, String message) {}

  Place primary() {
    return Place.of(design, design.primary());
  }

  /** The machines that a write may wait for, the primary first, and those that cannot be elected last. */
  List<Place> copies() {
    return places(Stream.concat(
        Stream.of(design.primary()),
        design.standbys().stream().sorted(Comparator.comparing(it -> !it.electable()))));
  }

  /** The standbys that an automatic failover may promote. */
  List<Place> candidates() {
    return places(design.standbys().stream().filter(Member::electable));
  }

  boolean canElectAll() {
    return design.standbys().stream().allMatch(Member::electable);
  }

  boolean isElectable(Place copy) {
    return copy.equals(primary()) || candidates().contains(copy);
  }

  /** The longest time that a message takes between two places. */
  Duration latency(Place one, Place other) {
    return design.delays().between(one.site(), other.site()).orElse(one.latency(other));
  }

  boolean hasDelays() {
    return !design.delays().pairs().isEmpty();
  }

  /** A given delay does not vary. */
  Duration leastLatency(Place one, Place other) {
    return design
        .delays()
        .between(one.site(), other.site())
        .orElse(one.latency(other).dividedBy(2));
  }

  /** This timeout of a node, or a longer one if the given delays need that. */
  Duration outlastingRoundTrip(Duration timeout) {
    return Collections.max(
        List.of(timeout, design.delays().longest().multipliedBy(2).plusMillis(50)));
  }

  /** Whether a failover's RTO includes the messages of an election, which needs their delays. */
  boolean countsElection() {
    return isDecidedBy(Decider.MAJORITY) && hasDelays();
  }

  /** If delays are given, a sentence about two sites with machines that have none. */
  Optional<String> missingDelay() {
    List<String> sites = machines().map(Place::site).distinct().toList();
    return hasDelays() ? design.delays().gapAmong(sites) : Optional.empty();
  }

  private Stream<Place> machines() {
    return Stream.concat(places(design.members().stream()).stream(), voters().stream());
  }

  /** When a primary stops waiting for its standbys; empty unless it is semi-sync that falls back. */
  Optional<Duration> fallback() {
    return design.fallbackAfter().filter(it -> design.replication() == Mode.SEMI_SYNC);
  }

  /** The whole seconds that a run allows for a fallback: at least one. */
  int fallbackSeconds() {
    return (int) fallback().orElse(SECOND).plusMillis(999).toSeconds();
  }

  List<Place> learners() {
    return places(design.withRole(Role.LEARNER).stream());
  }

  private List<Place> places(Stream<Member> members) {
    return members.map(member -> Place.of(design, member)).toList();
  }

  /** The machines that decide on a failover: the members that vote, a single machine, or none. */
  List<Place> voters() {
    if (design.automatic().isEmpty()) {
      return List.of();
    }
    if (isDecidedBy(Decider.MONITOR)) {
      return places(design.withRole(Role.WITNESS).stream());
    }
    if (!hasSingleObserver()) {
      return places(design.members().stream().filter(Member::votes));
    }
    String site = design.automatic().flatMap(Automatic::site).orElse(primary().site());
    return List.of(new Place("(observer)", site, design.region(site)));
  }

  boolean hasSingleObserver() {
    return isDecidedBy(Decider.OBSERVER);
  }

  boolean isDecidedBy(Decider decider) {
    return design.automatic().map(Automatic::decidedBy).equals(Optional.of(decider));
  }

  boolean dropsDeadCopies() {
    return design.automatic().filter(Automatic::dropsDeadCopies).isPresent();
  }

  /** Whether the primary has to know which standbys are connected. */
  boolean watchesStandbys() {
    return dropsDeadCopies() || design.minCopies() > 1 || isDecidedBy(Decider.MONITOR);
  }

  Fencing fence() {
    return design.automatic().map(Automatic::fence).orElse(Fencing.NONE);
  }

  boolean hasLease() {
    return !fence().leaseServers().isEmpty();
  }

  /**
   * The detection as it is played. One missed check is like the next, so the clock skips all but
   * four seconds of a longer silence. A late fallback adds to those, so that it still comes first.
   */
  Detection playedDetection() {
    Detection longest = new Detection(SECOND, SECOND, 2 + fallbackSeconds());
    return Collections.min(
        List.of(design.detection(), longest), Comparator.comparing(Detection::silence));
  }

  /** A lease ends when the detection does, so it delays no failover. */
  static Duration lease(Detection detection) {
    return Collections.max(List.of(detection.silence(), SHORTEST_LEASE));
  }

  /** The loss and the cut of each place of this size that has a machine. */
  List<Incident> incidents(Loss loss) {
    return machines()
        .map(machine -> machine.name(loss))
        .distinct()
        .flatMap(name -> Stream.of(new Incident(loss, name, false), new Incident(loss, name, true)))
        .toList();
  }

  /** The first contradiction in the design, with what to write instead. */
  Optional<Flaw> flaw() {
    List<Member> witnesses = design.withRole(Role.WITNESS);
    if (!witnesses.stream().allMatch(Member::votes)) {
      return flaw("members", "a witness does nothing but vote: remove its 'votes', or the witness");
    }
    if (isDecidedBy(Decider.MAJORITY) && voters().isEmpty()) {
      return flaw("members", "no member votes: add each machine that only votes as a witness");
    }
    if (isDecidedBy(Decider.MONITOR) && witnesses.size() != 1) {
      return flaw("members", "a monitor decides: list it as the only member with the role witness");
    }
    if (isDecidedBy(Decider.MONITOR) && fence() != Fencing.LEASE) {
      return flaw("automaticFailover", "a monitor fences by a lease: write \"fence\": \"lease\"");
    }
    if (isDecidedBy(Decider.PAIR)
        && (copies().size() != 2 || voters().size() != 2 || !voters().containsAll(copies()))) {
      return flaw(
          "members",
          "a pair is a primary and one standby, and only these two vote: for other"
              + " voters write \"decidedBy\": \"majority\"");
    }
    if (isDecidedBy(Decider.PAIR) && fence() != Fencing.STONITH && fence() != Fencing.NONE) {
      return flaw("automaticFailover", "the 'fence' of a pair has to be stonith or none");
    }
    if (dropsDeadCopies() && design.replication() != Mode.SYNC) {
      return flaw("replication", "only Mode.SYNC waits for dead copies, and can drop them");
    }
    if (design.minCopies() < 1 || design.minCopies() > copies().size()) {
      return flaw(
          "minCopies",
          "'minCopies' counts the primary and its standbys, and has to be from 1 to "
              + copies().size());
    }
    if (fallback()
        .filter(it -> it.compareTo(MIN_FALLBACK) < 0 || it.compareTo(MAX_FALLBACK) > 0)
        .isPresent()) {
      return flaw("fallbackAfter", "'fallbackAfter' has to be from 10 ms to 1 min, or never");
    }
    return missingDelay().map(gap -> new Flaw("delays", gap));
  }

  private static Optional<Flaw> flaw(String field, String message) {
    return Optional.of(new Flaw(field, message));
  }

  /** Why this design cannot be simulated; empty if it can. */
  Optional<String> obstacle() {
    if (flaw().isPresent()) {
      return flaw().map(Flaw::message);
    }
    if (design.members().size() > MOST_MEMBERS) {
      return Optional.of("the design has %d members, and at most %d are simulated"
          .formatted(design.members().size(), MOST_MEMBERS));
    }
    if (fence() == Fencing.STONITH_THAT_LIES || fence() == Fencing.STONITH_THAT_LIES_AND_EPOCH) {
      return Optional.of("a power switch that lies is not simulated");
    }
    Duration timeout = design.detection().timeout();
    return voters().stream()
        .flatMap(voter -> copies().stream().map(copy -> latency(voter, copy).multipliedBy(2)))
        .max(Duration::compareTo)
        .filter(roundTrip -> roundTrip.compareTo(timeout) >= 0)
        .map(roundTrip -> ("a health check can take %s and times out after %s, so a healthy"
                + " primary is suspected")
            .formatted(Review.text(roundTrip), Review.text(timeout)));
  }

  /** What the figures depend on and the description does not say, in sentences. */
  List<String> assumptions() {
    List<String> all = new ArrayList<>();
    all.add(
        hasDelays()
            ? "A message takes up to 1 ms in a site, and between sites always its delay: "
                + design.delays().toString().replace(",", ", ") + "."
            : "A message takes up to 1 ms in a site, 5 ms in a region and 80 ms between regions.");
    if (countsElection()) {
      all.add(
          "The RTO of a failover includes two round trips between the voters for their election.");
    }
    all.add("A cut does not heal. After the decision time a person stops the cut-off part, and"
        + " writes that only it has are lost.");
    if (hasSingleObserver() && design.automatic().flatMap(Automatic::site).isEmpty()) {
      all.add(
          "The observer is in the primary's site. Set 'site' in 'automaticFailover' to move it.");
    }
    if (hasLease()) {
      all.add("A lease lasts %s and is granted by %s."
          .formatted(
              Review.text(lease(design.detection())),
              hasSingleObserver()
                  ? "the observer"
                  : isDecidedBy(Decider.MONITOR)
                      ? "the monitor, or by any standby"
                      : "a majority of the voters"));
    } else if (fence() == Fencing.STONITH) {
      all.add("A machine's power switch is in its site, on a network of its own.");
    } else if (design.automatic().isPresent()) {
      all.add(
          "Standbys refuse a primary of an old epoch, and clients do not. There is no shared storage.");
    }
    semiSync().ifPresent(all::add);
    if (!canElectAll()) {
      all.add(
          "A standby that cannot be elected is never ahead of the others, so no time is counted for passing its log on.");
    }
    if (!design.backups().isEmpty()) {
      all.add(
          "A restore is measured for 1 GiB at 64 MiB/s, and scaled to the size and to the backup's readRate (64 unless given).");
    }
    return all;
  }

  /** Whether and when semi-sync falls back, as a sentence; empty for any other replication. */
  Optional<String> semiSync() {
    String end = fallback()
        .map(it -> "falls back to asynchronous after " + Review.text(it))
        .orElse("never falls back to asynchronous");
    return design.replication() == Mode.SEMI_SYNC
        ? Optional.of("Semi-sync waits for one standby, and " + end + ".")
        : Optional.empty();
  }

  /** Describes the voters. */
  String voting() {
    String names = String.join(", ", voters().stream().map(Place::machine).toList());
    if (design.automatic().isEmpty()) {
      return "Nobody votes: a person decides on every failover.";
    }
    return switch (design.automatic().get().decidedBy()) {
      case OBSERVER ->
        "Only the observer in %s votes, and no member does."
            .formatted(voters().get(0).site());
      case MONITOR -> "Only the monitor, %s, votes.".formatted(names);
      case PAIR -> "The pair votes: %s. Either may decide alone.".formatted(names);
      case MAJORITY ->
        "One vote each: %s. A decision needs %s of %s. %s"
            .formatted(names, voters().size() / 2 + 1, voters().size(), copiesWithoutVote());
    };
  }

  private String copiesWithoutVote() {
    List<String> names =
        design.members().stream().filter(one -> !one.votes()).map(Member::name).toList();
    return names.isEmpty()
        ? "Every copy votes here. If yours do not, as with Patroni, Sentinel or Kafka, give them \"votes\": false."
        : "Copies without a vote: " + String.join(", ", names) + ".";
  }

  /** What real systems of this shape may do and a design cannot say, in sentences. */
  List<String> notExpressed() {
    List<String> all = new ArrayList<>();
    all.add("Several primaries or shards, shared storage, and standbys that feed each other.");
    if (isDecidedBy(Decider.MAJORITY)) {
      all.add("Votes with weights, a tie-breaker, a quorum other than the majority, and voters that"
          + " are added or removed automatically.");
      if (canElectAll() && !candidates().isEmpty()) {
        all.add(
            "Every standby can be elected here. Give \"electable\": false to one that is never promoted, such as a hidden member of MongoDB.");
      }
    }
    if (isDecidedBy(Decider.PAIR)) {
      all.add("A race in which both machines fence each other, and a start without the partner.");
    }
    if (hasLease() && !isDecidedBy(Decider.MONITOR)) {
      all.add(
          "A primary that goes on without its lease while it reaches its standbys, as in Patroni's"
              + " failsafe mode. For a single monitor, write \"decidedBy\": \"monitor\".");
    }
    if (dropsDeadCopies()) {
      all.add("Waiting for a chosen few of the standbys, and the return of a dropped copy.");
    } else if (design.replication() != Mode.ASYNC && !design.standbys().isEmpty()) {
      all.add(
          "With %s nobody drops a dead copy. If your voters do, write \"replication\": \"in-sync\"."
              .formatted(Fields.word(design.replication())));
    }
    return all;
  }
}
