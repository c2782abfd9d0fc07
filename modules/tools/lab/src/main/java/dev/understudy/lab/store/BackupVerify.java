package dev.understudy.lab.store;

import dev.understudy.backup.Contents;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.Verification;
import dev.understudy.backup.Verified;
import dev.understudy.lab.cli.BrokenPromise;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.NearMisses;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.storage.CorruptJournalException;
import dev.understudy.storage.CorruptStoreException;
import dev.understudy.storage.RealDisk;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Restores a backup as a test. */
@Command(
    name = "verify",
    description = {
      "Restores a backup into a temporary folder, opens the store, and records the "
          + "result next to the backup.",
      "",
      "Takes the newest backup unless --id names one. Exits with 1 if it cannot be restored."
    })
final class BackupVerify implements Callable<Integer> {
  private static final String SCHEMA = "understudy-backup-verify-1";

  @Mixin
  private final TargetWork work;

  @Option(names = "--id", paramLabel = "ID", description = "which one; see ./lab backup list")
  private String id;

  @Option(
      names = "--scratch",
      paramLabel = "FOLDER",
      description =
          "a folder with enough room for it; a private folder of the project unless given")
  private Path scratch;

  @Mixin
  private final Output output;

  private final Project project;
  private final Interruption interruption;

  BackupVerify(Project project, Console console, Interruption interruption) {
    this.project = project;
    this.output = new Output(console);
    this.interruption = interruption;
    this.work = new TargetWork("verify", console, interruption);
  }

  @Override
  public Integer call() throws InterruptedException {
    if (scratch != null && !Files.isDirectory(scratch)) {
      throw new WrongInput("--scratch " + scratch + ": give a folder that is there");
    }
    Path room = scratch == null ? project.privateFolder("tmp") : scratch;
    Path folder = folderIn(room);
    Interruption.Duty duty = interruption.duty(() -> TemporaryFiles.delete(folder));
    try {
      Verified verified = work.run((vertx, target, job) -> {
        checkIsThere(Contents.of(target));
        return verify(vertx, Verification.of(target, Clock.systemUTC()).as(job), folder);
      });
      output.answer(() -> json(verified), () -> text(verified));
      return Exit.HOLDS;
    } finally {
      TemporaryFiles.delete(folder);
      duty.done();
    }
  }

  private static Path folderIn(Path room) {
    try {
      return Files.createTempDirectory(room, "verify");
    } catch (IOException failure) {
      throw new WrongInput("cannot write to " + room + ": give a folder of your own as --scratch");
    }
  }

  private Future<Verified> verify(Vertx vertx, Verification newest, Path folder) {
    Verification verification = id == null ? newest : newest.ofLink(id);
    return verification.on(new RealDisk(vertx, folder)).recover(failure -> {
      boolean isDamage = failure instanceof RefusedBackupException
          || failure instanceof CorruptJournalException
          || failure instanceof CorruptStoreException;
      return Future.failedFuture(
          isDamage ? new BrokenPromise("NOT VERIFIED: " + failure.getMessage()) : failure);
    });
  }

  private void checkIsThere(Contents contents) {
    if (contents.links().isEmpty() && contents.damaged().isEmpty()) {
      throw new WrongInput("there is no backup in " + work.from());
    }
    if (id != null
        && contents.link(id).isEmpty()
        && !contents.damaged().containsKey(id + ".json")) {
      throw new WrongInput("there is no backup " + id + " in " + work.from()
          + "; ./lab backup list names them"
          + NearMisses.of(id, contents.links().stream().map(link -> link.id()).toList()));
    }
  }

  private static String text(Verified verified) {
    return String.format(
        Locale.ROOT,
        "verified: %s restored and opened in %.1f s; %d records, state %016x, out of %d %s",
        verified.id(),
        verified.millis() / 1000.0,
        verified.records(),
        verified.stateHash(),
        verified.links().size(),
        verified.links().size() == 1 ? "link" : "links");
  }

  private static ObjectNode json(Verified verified) {
    return Output.object(SCHEMA)
        .put("id", verified.id())
        .put("at", verified.at().toString())
        .put("records", verified.records())
        .put("stateHash", String.format(Locale.ROOT, "%016x", verified.stateHash()))
        .put("links", verified.links().size())
        .put("seconds", verified.millis() / 1000.0);
  }
}
