package dev.understudy.lab.drill;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.standby.Disaster;
import dev.understudy.standby.RegionDrill;
import dev.understudy.standby.Setting;
import dev.understudy.standby.StandbyReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Three disasters for a store with a home region, a standby abroad and backups elsewhere. */
@Command(
    name = "regions",
    description = {
      "Three in-sync members at home, a standby abroad that follows over a WAN of 40 to 80 ms,"
          + " backups in a third place. Then the leader's disk is lost, or the home region, or"
          + " everything.",
      "",
      "A backup every 10 s represents one a week: an RPO of 5 s then represents half a week.",
      "",
      "An interrupted drill reports on the completed runs."
    },
    footer = {
      "",
      "Exit code: 0 what took over kept its promise, 1 it did not, 2 wrong usage, 130 interrupted."
    })
final class StandbyRegions implements Callable<Integer> {
  @Option(
      names = "--disaster",
      paramLabel = "WHAT",
      description = "disk, region or everything; all of them unless given")
  private String disaster;

  @Mixin
  private final StandbyRuns runs;

  StandbyRegions(Console console, Interruption interruption) {
    runs = new StandbyRuns(console, interruption);
  }

  @Override
  public Integer call() {
    List<Disaster> all = disaster == null
        ? List.of(Disaster.values())
        : List.of(EnumNames.named("disaster", disaster, Disaster.values()));
    Setting setting = runs.setting(Setting.REGIONAL);
    List<StandbyRuns.Drill> drills = all.stream()
        .map(one -> new StandbyRuns.Drill(one.word(), new RegionDrill(one, setting)::run))
        .toList();
    StandbyRuns.Telling telling = new StandbyRuns.Telling(
        "Three disasters: where the outage goes", setting, StandbyRegions::notes);
    return runs.make(drills, telling);
  }

  /** Notes below the table, such as the cost of a standby abroad that loses nothing. */
  private static List<String> notes(List<StandbyReport> reports) {
    List<String> notes =
        new ArrayList<>(StandbyRuns.notes(reports, Setting.REGIONAL, Duration.ofDays(7)));
    notes.add(String.format(
        Locale.ROOT,
        "a write takes %.1f ms (p50); if the standby abroad were in sync, %.1f ms",
        RegionDrill.writes(false, 1).p50().orElse(0),
        RegionDrill.writes(true, 1).p50().orElse(0)));
    return notes;
  }
}
