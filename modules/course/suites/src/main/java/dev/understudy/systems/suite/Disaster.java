package dev.understudy.systems.suite;

import dev.understudy.cluster.fault.Fault;
import java.time.Duration;
import java.util.List;

/** What happens to the cluster in one incident of a season. */
enum Disaster {
  MACHINE("the leader's machine crashes") {
    @Override
    List<Fault> faults(Town town, int round) {
      return List.of(new Fault.Crash(town.leader(), null));
    }
  },
  DISK("the leader's machine loses its disk") {
    @Override
    List<Fault> faults(Town town, int round) {
      return List.of(new Fault.DiskLost(town.leader()));
    }
  },
  SITE("the leader's site loses power") {
    @Override
    List<Fault> faults(Town town, int round) {
      return List.of(new Fault.RegionLoss(town.siteOf(town.leader()), true));
    }
  },
  PARTITION("the leader's site is cut off, together with alice") {
    @Override
    List<Fault> faults(Town town, int round) {
      return List.of(new Fault.Partition(List.of(town.withAlice(), town.withoutAlice())));
    }
  },
  ONE_WAY("the leader's site hears nothing from the other sites, which hear it") {
    @Override
    List<Fault> faults(Town town, int round) {
      List<String> others = town.otherSites();
      return others.isEmpty()
          ? List.of()
          : List.of(new Fault.OneWay(others, town.siteOf(town.leader())));
    }
  },
  FAR_SITE("the mountain is cut off") {
    @Override
    List<Fault> faults(Town town, int round) {
      List<String> mountain = town.site("mountain");
      return mountain.isEmpty() ? List.of() : List.of(new Fault.RegionLoss(mountain, false));
    }
  },
  HANG("the leader's machine hangs, and later goes on as if nothing had happened") {
    @Override
    List<Fault> faults(Town town, int round) {
      return List.of(new Fault.Pause(town.leader()));
    }
  },
  SLOW_DISK("the leader's disk takes 50 ms longer for each sync") {
    @Override
    List<Fault> faults(Town town, int round) {
      return List.of(new Fault.SlowDisk(town.leader(), Duration.ofMillis(50)));
    }
  },
  CLOCK("the leader's clock jumps ahead by an hour, and runs a tenth too fast") {
    @Override
    List<Fault> faults(Town town, int round) {
      String leader = town.leader();
      return List.of(new Fault.Skew(leader, Duration.ofHours(1)), new Fault.Drift(leader, 1.1));
    }
  },
  DISK_THEN_SITE(
      "a machine loses its disk, and a second after it is back, the leader's site loses power", 2) {
    @Override
    List<Fault> faults(Town town, int round) {
      return round == 0 ? List.of(new Fault.DiskLost(town.follower())) : SITE.faults(town, round);
    }
  },
  PAUSES("the leader's machine collects garbage, ten times for up to 0.8 s", 10) {
    @Override
    List<Fault> faults(Town town, int round) {
      return HANG.faults(town, round);
    }
  },
  GLITCHES("the network between the sites fails, ten times for up to 0.8 s", 10) {
    @Override
    List<Fault> faults(Town town, int round) {
      List<List<String>> sites =
          Town.SITES.stream().map(town::site).filter(site -> !site.isEmpty()).toList();
      return sites.size() == 1 ? List.of() : List.of(new Fault.Partition(sites));
    }
  };

  private final String words;
  private final int rounds;

  Disaster(String words) {
    this(words, 1);
  }

  Disaster(String words, int rounds) {
    this.words = words;
    this.rounds = rounds;
  }

  abstract List<Fault> faults(Town town, int round);

  /** How often it strikes. */
  int rounds() {
    return rounds;
  }

  /** The shortest and the longest time that it lasts: what strikes often is a glitch. */
  Duration least() {
    return isGlitch() ? Duration.ofMillis(400) : Duration.ofSeconds(7);
  }

  Duration most() {
    return isGlitch() ? Duration.ofMillis(800) : Duration.ofSeconds(8);
  }

  /** How long all is well afterwards. */
  Duration pause() {
    return Duration.ofMillis(isGlitch() ? 1200 : 3000);
  }

  private boolean isGlitch() {
    return rounds > 2;
  }

  @Override
  public String toString() {
    return words;
  }
}
