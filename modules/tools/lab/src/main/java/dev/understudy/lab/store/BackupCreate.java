package dev.understudy.lab.store;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Progress;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import dev.understudy.launch.internal.EditedText;
import dev.understudy.service.ClusterBackup;
import dev.understudy.store.BackupRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes a backup. */
@Command(
    name = "create",
    description = {
      "Backs up a store or a cluster, also while it is written to. The backup contains what was "
          + "durable when it began.",
      "",
      "Without --kind it is incremental if there is a chain to continue, and full "
          + "otherwise. An interrupted backup leaves nothing behind.",
      "",
      "If --data is the folder of a running cluster, the backup is a full one of all its keys,"
          + " with every write that was acknowledged before. If the cluster does not run, or --data"
          + " is the folder of one member, the command says what the folders have and may lack."
    })
final class BackupCreate implements Callable<Integer> {
  @Mixin
  private StoreCommand.Where where;

  @Option(
      names = "--to",
      paramLabel = "TARGET",
      required = true,
      description = "the folder of the backups, best on another disk")
  private Path to;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "full, incremental (since the last of these two) or log (since the last one)")
  private String kind;

  @Option(
      names = "--copy-to",
      paramLabel = "REGION",
      description = "then copy what is missing to this folder too, best on another continent")
  private Path copyTo;

  @Option(
      names = "--table",
      paramLabel = "T",
      description = "write down the rows of this table (keys T/...) as lines of JSON; repeatable")
  private List<String> tables = List.of();

  @Option(
      names = "--take-over",
      description = "this restored store replaces its original, whose backups are then refused")
  private boolean takesOver;

  @Option(
      names = "--accept-loss",
      description = "back up too few or damaged folders, which may lack acknowledged writes")
  private boolean acceptsLoss;

  @Option(
      names = "--credential",
      paramLabel = "FILE",
      description =
          "has the operator's secret, if --data is the folder of an application's running member")
  private Path credential;

  @Mixin
  private final Output output;

  private final Console console;
  private final StoreCalls calls;

  BackupCreate(Console console, Interruption interruption) {
    this.console = console;
    this.output = new Output(console);
    this.calls = new StoreCalls(console, interruption);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    return isCluster() ? backUpCluster() : backUp(where.data(), "");
  }

  private boolean isCluster() {
    try {
      return ClusterBackup.accepts(where.data());
    } catch (IllegalArgumentException damaged) {
      throw new WrongInput(damaged.getMessage());
    }
  }

  private int backUpCluster() throws IOException, InterruptedException {
    if (!tables.isEmpty() || (kind != null && !kind.equals("full"))) {
      throw new WrongInput("the backup of a cluster is always full: leave out --kind and --table");
    }
    if (takesOver) {
      throw new WrongInput("--take-over is for a store: give a restored cluster a new --to");
    }
    kind = "full";
    request().checkIsOutside(where.data());
    return calls.withCluster(Files.createTempDirectory("backup"), store -> {
      if (credential == null) {
        return backUp(store, ClusterBackup.export(where.data(), store, this::onLoss));
      }
      if (!Files.isRegularFile(credential)) {
        throw new WrongInput("--credential " + credential + ": give a file with the secret");
      }
      ClusterBackup.exportRunning(
          where.data(), EditedText.read(credential, WrongInput::new).strip(), store);
      return backUp(store, "");
    });
  }

  private void onLoss(String statement) {
    if (!acceptsLoss) {
      throw new WrongInput("no backup was made, because acknowledged writes may be missing.\n"
          + statement + "\nIf no better folder is left: ./lab backup create --data "
          + Program.quoted(where.data())
          + " --to " + Program.quoted(to) + " --accept-loss");
    }
  }

  private BackupRequest request() {
    return new BackupRequest(
        to,
        Optional.ofNullable(kind).map(BackupRequest::kind),
        Optional.ofNullable(copyTo),
        tables,
        takesOver);
  }

  private int backUp(Path data, String statement) throws InterruptedException {
    BackupRequest request = request();
    Progress progress = new Progress(console);
    try {
      Consumer<JsonNode> show = line -> progress.bytes(
          line.path("what").asString(),
          line.path("bytes").asLong(),
          line.path("total").asLong());
      ObjectNode answer = calls.ask(data, "backup create", store -> store.backUp(request, show));
      progress.end();
      if (answer.has("notNoted")) {
        console.tell("lab: " + answer.path("notNoted").asString());
      }
      output.answer(
          () -> statement.isEmpty() ? answer : answer.put("statement", statement),
          () -> (BackupAnswers.created(answer, String.valueOf(copyTo)) + "\n" + statement).strip());
      return Exit.HOLDS;
    } finally {
      progress.end();
    }
  }
}
