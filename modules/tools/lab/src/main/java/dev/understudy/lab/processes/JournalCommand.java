package dev.understudy.lab.processes;

import dev.understudy.cluster.StoredJournal;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.WrongInput;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints what a member has on its disk. */
@Command(
    name = "journal",
    description = {
      "Prints the journal of a member that does not run, and changes nothing. Each line is a record:"
          + " a saved state, a piece of the snapshot, or an entry of the log with its index, then"
          + " its type and its JSON. Entries at the end may not be committed."
    },
    footer = {"", "Exit code: 0 printed, 2 the folder is in use, damaged, or that of no member."})
public final class JournalCommand implements Callable<Integer> {
  @Parameters(paramLabel = "DIR", description = "a member's folder, such as .lab/demo/athens")
  private Path folder;

  private final Console console;

  public JournalCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Processes.told(() -> ClusterFile.last(folder)).ifPresent(cluster -> {
      throw new WrongInput(folder + " is the folder of a cluster: give that of a member, such as "
          + folder.resolve(cluster.members().firstKey()));
    });
    StoredJournal journal = Processes.told(() -> DistributedCluster.journalIn(folder));
    journal.lines().forEach(console::verbatim);
    journal.flaws().forEach(flaw -> console.tell("lab: " + flaw));
    return Exit.HOLDS;
  }
}
