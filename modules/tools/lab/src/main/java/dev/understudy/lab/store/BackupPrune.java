package dev.understudy.lab.store;

import dev.understudy.backup.Backups;
import dev.understudy.backup.Link;
import dev.understudy.backup.Retention;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.store.LinkJson;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Deletes old backups. */
@Command(
    name = "prune",
    description = "Deletes old backups. Keeps the newest full backups with everything that builds"
        + " on them, and the newest one that was ever restored. Deletes nothing unless all that"
        + " stays passes its checksums.")
final class BackupPrune implements Callable<Integer> {
  private static final String SCHEMA = "understudy-backup-prune-1";

  @Mixin
  private final TargetWork work;

  @Option(
      names = "--keep",
      paramLabel = "N",
      required = true,
      description = "how many full backups to keep")
  private int keep;

  @Option(names = "--dry-run", description = "only list the backups that would be deleted")
  private boolean isDry;

  @Mixin
  private final Output output;

  BackupPrune(Console console, Interruption interruption) {
    this.output = new Output(console);
    this.work = new TargetWork("prune", console, interruption);
  }

  @Override
  public Integer call() throws InterruptedException {
    if (keep < 1) {
      throw new WrongInput("--keep " + keep + ": give 1 or more; to keep none, delete the folder");
    }
    Retention retention = Retention.keepFull(keep);
    List<Link> gone = work.run((vertx, target, job) -> {
      Backups backups = Backups.of(target, Clock.systemUTC()).as(job);
      return isDry ? backups.wouldPrune(retention) : backups.prune(retention);
    });
    output.answer(() -> json(gone), () -> text(gone));
    return Exit.HOLDS;
  }

  private String text(List<Link> gone) {
    StringBuilder text = new StringBuilder();
    gone.forEach(
        link -> text.append(isDry ? "would go: " : "gone: ").append(link.id()).append('\n'));
    long bytes = gone.stream().mapToLong(link -> link.manifest().bytes()).sum();
    return text.append(gone.size())
        .append(gone.size() == 1 ? " backup, " : " backups, ")
        .append(Progress.words(bytes))
        .append(isDry ? " would be freed" : " freed")
        .toString();
  }

  private ObjectNode json(List<Link> gone) {
    ObjectNode object = Output.object(SCHEMA).put("isDry", isDry);
    ArrayNode links = object.putArray("gone");
    gone.forEach(link -> links.add(LinkJson.of(link.manifest())));
    return object;
  }
}
