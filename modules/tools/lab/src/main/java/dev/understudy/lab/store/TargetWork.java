package dev.understudy.lab.store;

import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Job;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.Stoppable;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.store.StoreLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Option;

/**
 * The option {@code --from}, as a mixin: runs a long task with the backups of that target, for which
 * the store is not needed.
 */
final class TargetWork {
  /** The task. */
  @FunctionalInterface
  interface Work<T> {
    Future<T> on(Vertx vertx, DirectoryTarget target, Job job);
  }

  @Option(
      names = "--from",
      paramLabel = "TARGET",
      required = true,
      description = "the folder of the backups")
  private Path from;

  private final String what;
  private final Console console;
  private final Interruption interruption;

  TargetWork(String what, Console console, Interruption interruption) {
    this.what = what;
    this.console = console;
    this.interruption = interruption;
  }

  Path from() {
    return from;
  }

  /** Refuses a path that is not a folder. */
  void checkIsThere() {
    if (!Files.isDirectory(from)) {
      throw new WrongInput("--from " + from + ": "
          + (Files.exists(from) ? "it is a file" : "there is no such folder")
          + "; give the folder of the backups");
    }
  }

  /**
   * Performs the task, reports its progress, and stops it when the user interrupts.
   *
   * @throws InterruptedException if the user interrupted; the task has then cleaned up
   */
  <T> T run(Work<T> work) throws InterruptedException {
    checkIsThere();
    AtomicBoolean isCancelled = new AtomicBoolean();
    Progress progress = new Progress(console);
    Job job = Job.plain()
        .withCancellation(isCancelled::get)
        .withProgress((done, total) -> progress.bytes(what, done, total));
    try (Stoppable stoppable = new Stoppable(interruption, () -> isCancelled.set(true));
        StoreLoop loop = new StoreLoop()) {
      try {
        return loop.await(() -> work.on(loop.vertx(), DirectoryTarget.in(loop.vertx(), from), job));
      } catch (RuntimeException failure) {
        stoppable.throwIfStopped(console);
        throw failure;
      } finally {
        progress.end();
      }
    }
  }
}
