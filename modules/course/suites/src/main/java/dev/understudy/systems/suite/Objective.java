package dev.understudy.systems.suite;

import java.time.Duration;
import java.util.Locale;

/** What the owner of the shops was promised. */
enum Objective {
  LOSS("PC1 no acknowledged payment is lost", "payments lost", "0", 40) {
    @Override
    boolean isMet(Season season) {
      return season.lost() == 0;
    }

    @Override
    String found(Season season) {
      return "" + season.lost();
    }

    @Override
    double harm(Incident incident) {
      return incident.lost().size();
    }
  },
  OUTAGE("PC2 no outage is longer than 5 s", "longest outage", "5 s", 20) {
    @Override
    boolean isMet(Season season) {
      return season.longestOutage().compareTo(Duration.ofSeconds(5)) <= 0;
    }

    @Override
    String found(Season season) {
      return String.format(Locale.ROOT, "%.1f s", season.longestOutage().toMillis() / 1e3);
    }

    @Override
    double harm(Incident incident) {
      return incident.longestOutage().toNanos();
    }
  },
  AVAILABILITY(
      "PC3 the cluster is available 99.999 % of the season", "availability", "99.999 %", 20) {
    @Override
    boolean isMet(Season season) {
      return season.availability() >= 0.99999;
    }

    @Override
    String found(Season season) {
      return String.format(Locale.ROOT, "%.4f %%", season.availability() * 100);
    }

    @Override
    double harm(Incident incident) {
      return incident.downtime().toNanos();
    }
  },
  LATENCY("PC4 99 of 100 payments take 20 ms at most", "latency, p99", "20 ms", 20) {
    @Override
    boolean isMet(Season season) {
      return season.latency().compareTo(Duration.ofMillis(20)) <= 0;
    }

    @Override
    String found(Season season) {
      return season.latency().toMillis() + " ms";
    }

    @Override
    double harm(Incident incident) {
      return incident.latency().toNanos();
    }
  };

  private final String promise;
  private final String title;
  private final String wanted;
  private final int points;

  Objective(String promise, String title, String wanted, int points) {
    this.promise = promise;
    this.title = title;
    this.wanted = wanted;
    this.points = points;
  }

  abstract boolean isMet(Season season);

  /** What the season shows, with its unit. */
  abstract String found(Season season);

  /** The larger, the more this incident has to do with it. */
  abstract double harm(Incident incident);

  String promise() {
    return promise;
  }

  int points() {
    return points;
  }

  /** One line of the table: what was found, the objective and the points. */
  String row(Season season) {
    int earned = LOSS.isMet(season) && isMet(season) ? points : 0;
    return String.format(
        Locale.ROOT, "%-16s%-12s%-12s%2d of %d", title, found(season), wanted, earned, points);
  }
}
