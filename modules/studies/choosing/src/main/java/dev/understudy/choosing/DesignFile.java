package dev.understudy.choosing;

import dev.understudy.choosing.Design.Automatic;
import dev.understudy.choosing.Design.Backup;
import dev.understudy.choosing.Design.Decider;
import dev.understudy.choosing.Design.Detection;
import dev.understudy.choosing.Design.Loss;
import dev.understudy.choosing.Design.Member;
import dev.understudy.choosing.Design.Objectives;
import dev.understudy.choosing.Design.Role;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the description of a design, and refuses invalid ones. */
final class DesignFile {
  private static final int MOST_GIGABYTES = 1_000_000;
  private static final int MAX_READ_RATE = 1_000_000; // MiB/s
  private static final int MOST_MISSES = 1000;
  private static final Duration LONGEST = Duration.ofDays(365);
  private static final String IN_SYNC = "in-sync";

  private DesignFile() {}

  static Design read(byte[] json) {
    Fields all = Fields.read(json)
        .only(
            "name",
            "objectives",
            "sites",
            "delays",
            "members",
            "replication",
            "fallbackAfter",
            "minCopies",
            "gigabytes",
            "detection",
            "automaticFailover",
            "decisionByPerson",
            "lastDrill",
            "backups");
    Design design = withFallback(withDelays(design(all), all), all);
    Optional<Layout.Flaw> flaw = new Layout(design).flaw();
    if (flaw.isPresent()) {
      throw new WrongDesignException(all.line(flaw.get().field()), flaw.get().message());
    }
    return design;
  }

  private static Design design(Fields all) {
    Fields objectives = all.object("objectives").only("rto", "rpo", "survive");
    Fields detection = all.object("detection").only("every", "timeout", "misses");
    Map<String, String> sites = sites(all.object("sites"));
    List<String> modes = Stream.concat(
            Stream.of(Mode.values()).map(Fields::word), Stream.of(IN_SYNC))
        .toList();
    boolean isInSync = modes.get(all.choice("replication", modes)).equals(IN_SYNC);
    if (isInSync && !all.has("automaticFailover")) {
      throw new WrongDesignException(
          all.line("replication"),
          "in-sync needs voters that drop a dead copy: add 'automaticFailover', or write sync");
    }
    return new Design(
        all.text("name", "the name of the design"),
        new Objectives(
            objectives.time("rto", Duration.ofMillis(1), LONGEST),
            objectives.time("rpo"),
            objectives.word("survive", List.of(Loss.values()))),
        sites,
        members(all, sites),
        isInSync ? Mode.SYNC : all.word("replication", List.of(Mode.values())),
        all.number("gigabytes", 1, MOST_GIGABYTES),
        new Detection(
            detection.time("every", Duration.ofMillis(10), Duration.ofHours(1)),
            detection.time("timeout", Duration.ofMillis(10), Duration.ofHours(1)),
            detection.number("misses", 1, MOST_MISSES)),
        all.has("automaticFailover")
            ? Optional.of(automatic(all.object("automaticFailover"), sites, isInSync))
            : Optional.empty(),
        all.time("decisionByPerson"),
        all.day("lastDrill"),
        backups(all, sites),
        all.has("minCopies") ? all.number("minCopies", 1, Layout.MOST_MEMBERS) : 1);
  }

  private static Design withDelays(Design design, Fields all) {
    if (!all.has("delays")) {
      return design;
    }
    Fields delays = all.object("delays");
    try {
      return design.withDelays(new Delays(delays.names().stream()
          .map(pair -> Delays.Pair.parse(pair + "=" + delays.time(pair).toMillis() + "ms"))
          .toList()));
    } catch (IllegalArgumentException wrong) {
      throw new WrongDesignException(all.line("delays"), wrong.getMessage());
    }
  }

  private static Design withFallback(Design design, Fields all) {
    if (!all.has("fallbackAfter")) {
      return design;
    }
    if (design.replication() != Mode.SEMI_SYNC) {
      throw new WrongDesignException(
          all.line("fallbackAfter"), "only semi-sync can fall back: remove 'fallbackAfter'");
    }
    String text = all.text("fallbackAfter", "a time such as \"1s\", or \"never\"");
    return design.withFallbackAfter(
        text.strip().equalsIgnoreCase("never")
            ? Optional.empty()
            : Optional.of(all.time("fallbackAfter", Layout.MIN_FALLBACK, Layout.MAX_FALLBACK)));
  }

  private static Map<String, String> sites(Fields fields) {
    Map<String, String> sites = new LinkedHashMap<>();
    for (String site : fields.names()) {
      String region = fields.text(site, "the region of this site").strip();
      // As two regions, "Greece" and "greece" would seem to survive the loss of one.
      sites.put(site, spellings(region, sites.values()).stream().findFirst().orElse(region));
    }
    return sites;
  }

  /** Those names that differ from this one at most in case and in the spaces around them. */
  private static List<String> spellings(String name, Collection<String> names) {
    return names.stream()
        .filter(other -> other.strip().equalsIgnoreCase(name.strip()))
        .toList();
  }

  private static List<Member> members(Fields all, Map<String, String> sites) {
    List<Member> members = new ArrayList<>();
    for (Fields fields : all.objects("members")) {
      fields.only("name", "site", "role", "votes", "electable");
      Member member = new Member(
          fields.text("name", "the name of the machine"),
          site(fields, sites),
          fields.word("role", List.of(Role.values())));
      if (members.stream().anyMatch(other -> other.name().equals(member.name()))) {
        throw new WrongDesignException(
            fields.line("name"),
            "there are two members with the name '%s': list each machine once. A copy votes unless it has \"votes\": false"
                .formatted(member.name()));
      }
      boolean votes = fields.has("votes") ? fields.flag("votes") : member.votes();
      if (fields.has("electable") && member.role() != Role.STANDBY) {
        throw new WrongDesignException(
            fields.line("electable"),
            "'electable' is for a standby, and '%s' is a %s: remove it"
                .formatted(member.name(), Fields.word(member.role())));
      }
      boolean electable = !fields.has("electable") || fields.flag("electable");
      members.add(new Member(member.name(), member.site(), member.role(), votes, electable));
    }
    long primaries =
        members.stream().filter(member -> member.role() == Role.PRIMARY).count();
    if (primaries != 1) {
      throw new WrongDesignException(
          all.line("members"),
          "'members' has to contain one member with the role primary, and has " + primaries);
    }
    return members;
  }

  private static String site(Fields fields, Map<String, String> sites) {
    List<String> known = List.copyOf(sites.keySet());
    String expected = "one of 'sites': " + String.join(", ", known);
    String site = fields.text("site", expected);
    List<String> meant = sites.containsKey(site) ? List.of(site) : spellings(site, known);
    if (meant.size() != 1) {
      throw new WrongDesignException(
          fields.line("site"),
          "'site' is '%s' and has to be %s".formatted(site, expected),
          site,
          known);
    }
    return meant.get(0);
  }

  private static Automatic automatic(Fields fields, Map<String, String> sites, boolean isInSync) {
    fields.only("decidedBy", "fence", "site");
    Decider decider = fields.word("decidedBy", List.of(Decider.values()));
    if (decider != Decider.OBSERVER && fields.has("site")) {
      throw new WrongDesignException(
          fields.line("site"),
          "'site' places a single observer, but a %s decides, whose sites are in 'members': remove it"
              .formatted(Fields.word(decider)));
    }
    return new Automatic(
        decider,
        fields.word("fence", List.of(Fencing.NONE, Fencing.EPOCH, Fencing.LEASE, Fencing.STONITH)),
        fields.has("site") ? Optional.of(site(fields, sites)) : Optional.empty(),
        isInSync);
  }

  private static List<Backup> backups(Fields all, Map<String, String> sites) {
    return all.objects("backups").stream()
        .map(fields -> fields.only("every", "site", "restored", "readRate"))
        .map(fields -> new Backup(
            fields.time("every", Duration.ofSeconds(1), LONGEST),
            site(fields, sites),
            fields.day("restored"),
            fields.has("readRate")
                ? fields.number("readRate", 1, MAX_READ_RATE)
                : Backup.USUAL_READ_RATE))
        .toList();
  }
}
