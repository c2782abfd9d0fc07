package dev.understudy.lab.store;

import dev.understudy.backup.Contents;
import dev.understudy.backup.Goal;
import dev.understudy.backup.Link;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Restored;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.service.ClusterBackup;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Restores a store from backups. */
@Command(
    name = "restore",
    description = {
      "Restores a store from backups into a new or an empty folder: the latest state,"
          + " or an earlier one. Or puts rows of tables back into a store.",
      "",
      "Everything is checked before anything is written, and the folder appears "
          + "completely or not at all.",
      "",
      "The backup of a cluster becomes a new cluster. --to-index and --to-time choose the last"
          + " backup up to that point. For several machines, restore the same backup on each, with the"
          + " same --members and its own --only."
    })
final class BackupRestore implements Callable<Integer> {
  private static final String SCHEMA = "understudy-backup-restore-1";

  @Mixin
  private final TargetWork work;

  @Option(
      names = "--into",
      paramLabel = "DIR",
      description = "the folder of the new store or cluster")
  private Path into;

  @Option(
      names = "--members",
      paramLabel = "NAME=HOST:PORT",
      split = ",",
      description = "the voters of the new cluster; the old ones on this machine unless given")
  private Map<String, String> members = new TreeMap<>();

  @Option(names = "--only", paramLabel = "NAME", description = "the member of this machine")
  private String only;

  @Option(
      names = "--label",
      paramLabel = "WORD",
      description = "the same on each machine; a new one if this backup is restored a second time")
  private String label = "";

  @ArgGroup
  private Until until;

  @ArgGroup(exclusive = false, heading = "Or rows of tables, into a store that is there:%n")
  private Rows rows;

  @Mixin
  private final Output output;

  private final StoreCalls calls;

  /** The point up to which to restore; the end by default. */
  static final class Until {
    @Option(names = "--to-index", paramLabel = "N", description = "the first N records and no more")
    private Long index;

    @Option(
        names = "--to-time",
        paramLabel = "TIME",
        description = "what was written up to this time, such as 2026-03-01T09:30:00Z")
    private String time;

    Goal goal() {
      return index == null ? new Goal.ToTime(instant(time)) : new Goal.ToIndex(index);
    }
  }

  /** The rows to restore, and the store for them. */
  static final class Rows {
    @Option(
        names = "--dump",
        paramLabel = "NAME",
        required = true,
        description = "a dump made by backup create --table; see backup list")
    private String dump;

    @Option(
        names = "--data",
        paramLabel = "DIR",
        required = true,
        description = "the folder of the store, which may be in use")
    private Path data;

    @Option(names = "--key", paramLabel = "KEY", description = "only this row; repeatable")
    private List<String> keys = List.of();
  }

  BackupRestore(Console console, Interruption interruption) {
    this.calls = new StoreCalls(console, interruption);
    this.output = new Output(console);
    this.work = new TargetWork("restore", console, interruption);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if ((into == null) == (rows == null) || rows != null && until != null) {
      throw new WrongInput(
          "where to? Give --into DIR for a whole store, or --dump NAME and --data DIR"
              + " for rows of tables");
    }
    if (rows != null) {
      return restoreRows();
    }
    List<Link> links = work.run(
        (vertx, target, job) -> Future.succeededFuture(Contents.of(target).links()));
    boolean isCluster = links.stream()
        .anyMatch(link -> ClusterBackup.isOfCluster(link.manifest().system()));
    if (members.isEmpty() ? (only != null || !label.isEmpty()) : !isCluster) {
      throw new WrongInput("--only and --label need --members, and that the backup of a cluster");
    }
    return isCluster ? restoreCluster(links) : restoreStore();
  }

  private int restoreRows() throws InterruptedException {
    work.checkIsThere();
    ObjectNode answer = calls.ask(
        rows.data, "backup restore", store -> store.restoreRows(work.from(), rows.dump, rows.keys));
    output.answer(
        () -> answer,
        () -> "restored " + rows.dump + " into " + rows.data + ": "
            + answer.path("changed").asInt() + " rows were not as they are in it");
    return Exit.HOLDS;
  }

  private int restoreStore() throws InterruptedException {
    long began = System.nanoTime();
    Restored restored = restore(goal(), into);
    double seconds = (System.nanoTime() - began) / 1e9;
    output.answer(() -> json(restored, seconds), () -> text(restored, seconds));
    return Exit.HOLDS;
  }

  private int restoreCluster(List<Link> links) throws IOException, InterruptedException {
    long began = System.nanoTime();
    Path data = into.toAbsolutePath().normalize();
    boolean joinsFiles = only != null && Files.isDirectory(data);
    if (!joinsFiles) {
      Restore.checkFolder(into);
    }
    Goal asked = goal();
    Goal goal = until == null
        ? asked
        : work.run((vertx, target, job) -> Future.succeededFuture(asked.lastWholeOf(links)));
    Path room = joinsFiles ? data : data.getParent();
    return calls.withCluster(Files.createTempDirectory(room, ".restoring"), scratch -> {
      Restored restored = restore(goal, scratch.resolve("store"));
      String next = ClusterBackup.found(
          scratch.resolve("store"),
          scratch,
          into,
          new TreeMap<>(members),
          Optional.ofNullable(only),
          label);
      double seconds = (System.nanoTime() - began) / 1e9;
      output.answer(
          () -> json(restored, seconds).put("cluster", true).put("statement", next),
          () -> text(restored, seconds) + "\n" + laterOnes(links, restored) + next);
      return Exit.HOLDS;
    });
  }

  /** The newest backup may be that of a member that lagged. */
  private String laterOnes(List<Link> links, Restored restored) {
    return links.stream()
        .filter(link ->
            until == null && link.manifest().to().lsn() > restored.reached().lsn())
        .map(link -> "The older " + link.id() + " reaches further, to entry "
            + link.manifest().to().lsn() + ": --to-time " + link.manifest().to().time() + "\n")
        .collect(Collectors.joining());
  }

  private Restored restore(Goal goal, Path folder) throws InterruptedException {
    return work.run((vertx, target, job) ->
        Restore.from(target).to(goal).as(job).into(vertx, folder.toAbsolutePath()));
  }

  private Goal goal() {
    return until == null ? new Goal.Latest() : until.goal();
  }

  private static Instant instant(String typed) {
    try {
      return OffsetDateTime.parse(typed).toInstant();
    } catch (DateTimeException wrong) {
      throw new WrongInput("--to-time '" + typed + "' is no time: give one such as"
          + " 2026-03-01T09:30:00Z, or with another offset, 2026-03-01T10:30:00+01:00");
    }
  }

  private String text(Restored restored, double seconds) {
    String what = restored.reached().lsn() == 0
        ? "an empty store, since nothing had been written by then"
        : restored.reached().toString();
    return "restored into " + into + ": " + what + ", out of "
        + String.join(", ", restored.links().stream().map(Link::id).toList()) + "; "
        + BackupAnswers.effort(restored.bytes(), seconds);
  }

  private ObjectNode json(Restored restored, double seconds) {
    ObjectNode object = Output.object(SCHEMA)
        .put("system", restored.system())
        .put("lsn", restored.reached().lsn())
        .put("time", restored.reached().time().toString())
        .put("files", restored.files())
        .put("bytes", restored.bytes())
        .put("seconds", seconds);
    ArrayNode links = object.putArray("links");
    restored.links().forEach(link -> links.add(link.id()));
    return object;
  }
}
