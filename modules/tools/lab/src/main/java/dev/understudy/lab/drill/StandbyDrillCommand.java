package dev.understudy.lab.drill;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.standby.Setting;
import dev.understudy.standby.StandbyDrill;
import dev.understudy.standby.StandbyKind;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares a hot, a warm and a cold standby after the same failure. */
@Command(
    name = "drill",
    description = {
      "Destroys the leader's machine with its disk while clients write. Another one takes over:"
          + " hot, an in-sync member; warm, a standby that follows asynchronously; cold, a"
          + " machine that is restored from the last backup.",
      "",
      "A backup every 10 s represents one a day, and 256 KiB at 16 KiB/s represent 1 GiB at 64"
          + " MiB/s.",
      "",
      "An interrupted drill reports on the completed runs."
    },
    footer = {
      "",
      "Exit code: 0 each standby kept its promise, 1 one did not, 2 wrong usage, 130 interrupted."
    })
final class StandbyDrillCommand implements Callable<Integer> {
  @Option(
      names = "--standby",
      paramLabel = "KIND",
      description = "hot, warm or cold; all of them unless given")
  private String kind;

  @Mixin
  private final StandbyRuns runs;

  StandbyDrillCommand(Console console, Interruption interruption) {
    runs = new StandbyRuns(console, interruption);
  }

  @Override
  public Integer call() {
    List<StandbyKind> kinds = kind == null
        ? List.of(StandbyKind.values())
        : List.of(EnumNames.named("standby", kind, StandbyKind.values()));
    Setting setting = runs.setting(Setting.USUAL);
    List<StandbyRuns.Drill> drills = kinds.stream()
        .map(one -> new StandbyRuns.Drill(one.word(), new StandbyDrill(one, setting)::run))
        .toList();
    StandbyRuns.Telling telling = new StandbyRuns.Telling(
        "The same failure: where the outage goes",
        setting,
        reports -> StandbyRuns.notes(reports, setting, Duration.ofDays(1)));
    return runs.make(drills, telling);
  }
}
