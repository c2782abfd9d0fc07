package dev.understudy.lab.store;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Commands for a store on one node. */
@Command(
    name = "store",
    synopsisSubcommandLabel = "put|get|load|serve",
    description = {
      "A key-value store on one node, in a folder that one process uses at a time.",
      "",
      "An acknowledged write is on the disk and survives a crash. While load or serve"
          + " runs, put, get and backup talk to that process; otherwise they open the "
          + "folder themselves."
    },
    footer = {
      "",
      "Exit code: 0 done, 1 the store is damaged, 2 wrong usage or input, 130 interrupted."
    })
public final class StoreCommand {
  private StoreCommand() {}

  /** The command with its subcommands. */
  public static CommandLine over(Console console, Interruption interruption) {
    StoreCalls calls = new StoreCalls(console, interruption);
    return new CommandLine(new StoreCommand())
        .addSubcommand(new StorePut(calls))
        .addSubcommand(new StoreGet(calls))
        .addSubcommand(new StoreLoad(calls))
        .addSubcommand(new StoreServe(calls));
  }

  /** The option for the folder of the store. */
  static final class Where {
    @Option(
        names = "--data",
        paramLabel = "DIR",
        required = true,
        description = "the folder of the store")
    private Path data;

    Path data() {
      return data;
    }
  }

  /** The option for snapshots, for commands that keep a store open. */
  static final class Snapshots {
    private static final int MOST_MEBIBYTES = 1 << 20;

    @Option(
        names = "--snapshot-every",
        paramLabel = "MIB",
        defaultValue = "64",
        description = "take a snapshot after N MiB of writes, 0 for never;"
            + " ${DEFAULT-VALUE} unless given")
    private int mebibytes;

    long bytes() {
      WrongInput.checkRange("--snapshot-every", mebibytes, 0, MOST_MEBIBYTES);
      return (long) mebibytes << 20;
    }
  }
}
