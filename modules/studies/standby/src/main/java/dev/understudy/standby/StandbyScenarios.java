package dev.understudy.standby;

import dev.understudy.checker.DrillReport.Distribution;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.cluster.protocol.DesignWeakness;
import java.time.Duration;
import java.util.List;

/** Scenarios about standbys: the same failure, and what each kind saves. */
public final class StandbyScenarios {
  private StandbyScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(
        DesignWeakness.LOSS.shownBy(new Scenario(
            "cold-standby",
            "Cold: a new machine is restored from the last backup; all writes since then are lost",
            cluster -> drill(cluster, StandbyKind.COLD))),
        new Scenario(
            "hot-standby",
            "Hot: an in-sync member has every acknowledged write, and is promoted immediately",
            cluster -> drill(cluster, StandbyKind.HOT)),
        new Scenario(
            "lost-disk",
            "The leader's disk is lost: an in-sync member at home takes over without loss",
            cluster -> drill(cluster, Disaster.DISK)),
        DesignWeakness.LOSS
            .shownBy(new Scenario(
                "lost-everything",
                "Both regions are lost: only the last backup is left, to be restored in a third place",
                cluster -> drill(cluster, Disaster.EVERYTHING)))
            .onlyInVirtualTime("it takes over ten minutes"),
        DesignWeakness.LOSS.shownBy(new Scenario(
            "lost-region",
            "The home region is lost: the standby abroad lacks only what was still on the WAN",
            cluster -> drill(cluster, Disaster.REGION))),
        new Scenario(
            "sync-abroad",
            "An in-sync member abroad would lose nothing, but each write waits for a round trip",
            StandbyScenarios::syncAbroad),
        DesignWeakness.LOSS.shownBy(new Scenario(
            "warm-standby",
            "Warm: an asynchronous standby lacks the writes under way, and waits for a decision",
            cluster -> drill(cluster, StandbyKind.WARM))));
  }

  private static Verdict drill(Cluster cluster, StandbyKind kind) {
    return verdict(new StandbyDrill(kind, Setting.USUAL).in(cluster));
  }

  private static Verdict drill(Cluster cluster, Disaster disaster) {
    return verdict(new RegionDrill(disaster).in(cluster));
  }

  private static Verdict syncAbroad(Cluster cluster) {
    Distribution millis = RegionDrill.writes(cluster, true);
    long thereAndBack = 2 * RegionStage.LEAST_WAY_ABROAD.toMillis();
    return new Verdict(
        !millis.values().isEmpty() && millis.values().get(0) >= thereAndBack, // ascending
        StandbyFigures.text(
            "%d writes took %.0f to %.0f ms each; the WAN takes %d to %d ms there and back",
            millis.values().size(),
            millis.values().stream().findFirst().orElse(0.0),
            millis.max().orElse(0),
            thereAndBack,
            2 * RegionStage.MOST_WAY_ABROAD.toMillis()));
  }

  private static Verdict verdict(StandbyRun run) {
    List<String> broken = run.drill().violations();
    return new Verdict(broken.isEmpty(), broken.isEmpty() ? seen(run) : String.join("; ", broken));
  }

  private static String seen(StandbyRun run) {
    StringBuilder seen = new StringBuilder();
    run.phases().forEach((phase, time) -> {
      if (!time.isZero()) {
        seen.append(phase.word()).append(' ').append(seconds(time)).append(", ");
      }
    });
    return seen.append("together ")
        .append(seconds(run.total()))
        .append(", as clients saw it; ")
        .append(run.drill().lost())
        .append(" of ")
        .append(run.drill().acknowledged())
        .append(" acknowledged writes lost, of the last ")
        .append(seconds(run.drill().rpo()))
        .toString();
  }

  private static String seconds(Duration duration) {
    return StandbyFigures.text("%.2f s", duration.toMillis() / 1000.0);
  }
}
