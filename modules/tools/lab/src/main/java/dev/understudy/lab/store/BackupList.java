package dev.understudy.lab.store;

import dev.understudy.backup.Chain;
import dev.understudy.backup.Contents;
import dev.understudy.backup.Goal;
import dev.understudy.backup.Link;
import dev.understudy.backup.Manifest;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.TableDump;
import dev.understudy.backup.Verified;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Output;
import dev.understudy.lab.cli.Progress;
import dev.understudy.store.LinkJson;
import io.vertx.core.Future;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Lists backups by their manifests. Only a restore would check more. */
@Command(
    name = "list",
    description = {
      "Lists the backups in a folder by their manifests, and whether each was ever restored.",
      "",
      "Exits with 1 if a manifest is damaged, if a data file is missing or has the wrong size,"
          + " or if a link builds on such a one. Only verify reads the data."
    })
final class BackupList implements Callable<Integer> {
  private static final String SCHEMA = "understudy-backup-list-1";
  private static final String DUMP = ".dump.json";

  @Mixin
  private final TargetWork work;

  @Mixin
  private final Output output;

  private final List<String> dumps = new ArrayList<>();
  private final Map<String, String> damagedDumps = new TreeMap<>();

  BackupList(Console console, Interruption interruption) {
    this.output = new Output(console);
    this.work = new TargetWork("list", console, interruption);
  }

  /**
   * A link and its state.
   *
   * @param broken why it cannot be restored
   * @param restored the result of the last test restore
   */
  private record Row(Link link, Optional<String> broken, Optional<Verified> restored) {
    /** The chain to a link also has the chains to the links before it, so the newest goes first. */
    static List<Row> allOf(Contents contents) {
      Map<String, Row> rows = new TreeMap<>();
      for (int i = contents.links().size() - 1; i >= 0; i--) {
        Link link = contents.links().get(i);
        if (!rows.containsKey(link.id())) {
          addChainTo(link, contents, rows);
        }
      }
      return contents.links().stream().map(link -> rows.get(link.id())).toList();
    }

    private static void addChainTo(Link tip, Contents contents, Map<String, Row> rows) {
      try {
        List<Link> chain = Chain.to(new Goal.ToLink(tip.id()), contents).links();
        for (int i = chain.size(); i > 0 && !rows.containsKey(chain.get(i - 1).id()); i--) {
          Link link = chain.get(i - 1);
          Optional<Verified> restored = contents.verified(chain.subList(0, i));
          rows.put(link.id(), new Row(link, Optional.empty(), restored));
        }
      } catch (RefusedBackupException refused) {
        rows.put(tip.id(), new Row(tip, Optional.of(refused.getMessage()), Optional.empty()));
      }
    }

    String state() {
      return broken
          .map(why -> "BROKEN: " + why)
          .orElse(restored
              .map(shown -> "restored " + shown.at().truncatedTo(ChronoUnit.SECONDS))
              .orElse("never restored"));
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    Contents contents = work.run((vertx, target, job) -> {
      target.list().stream()
          .filter(name -> name.endsWith(DUMP))
          .forEach(name -> dumps.add(name.substring(0, name.length() - DUMP.length())));
      dumps.forEach(
          dump -> TableDump.in(target).damage(dump).ifPresent(why -> damagedDumps.put(dump, why)));
      return Future.succeededFuture(Contents.of(target));
    });
    List<Row> rows = Row.allOf(contents);
    output.answer(() -> json(contents, rows), () -> text(contents, rows));
    boolean isWhole = contents.damaged().isEmpty()
        && damagedDumps.isEmpty()
        && rows.stream().allMatch(row -> row.broken().isEmpty());
    return isWhole ? Exit.HOLDS : Exit.DOES_NOT_HOLD;
  }

  private String text(Contents contents, List<Row> rows) {
    List<String> lines = new ArrayList<>();
    for (Row row : rows) {
      Manifest manifest = row.link().manifest();
      lines.add(String.format(
          Locale.ROOT,
          "%-20s %-26s %-30s  %9s  %s",
          manifest.id(),
          BackupAnswers.records(LinkJson.of(manifest)),
          manifest.to().lsn() == 0 ? "" : "until " + manifest.to().time(),
          Progress.words(manifest.bytes()),
          row.state()));
    }
    contents.damaged().values().forEach(why -> lines.add("DAMAGED: " + why));
    lines.add(rows.isEmpty() ? "no backup in " + work.from() : summary(contents, rows));
    dumps.forEach(dump -> lines.add("rows of tables: " + dump
        + (damagedDumps.containsKey(dump) ? "  BROKEN: " + damagedDumps.get(dump) : "")));
    if (!contents.unfinished().isEmpty()) {
      lines.add(contents.unfinished().size()
          + " files of a backup that was not finished; the next one removes them");
    }
    return String.join("\n", lines);
  }

  private String summary(Contents contents, List<Row> rows) {
    long bytes = rows.stream().mapToLong(row -> row.link().manifest().bytes()).sum();
    return rows.size() + (rows.size() == 1 ? " backup, " : " backups, ")
        + Progress.words(bytes) + ", of the system "
        + contents.links().get(0).manifest().system();
  }

  private ObjectNode json(Contents contents, List<Row> rows) {
    ObjectNode object = Output.object(SCHEMA);
    ArrayNode links = object.putArray("links");
    for (Row row : rows) {
      ObjectNode link = LinkJson.of(row.link().manifest());
      link.put("broken", row.broken().orElse(null));
      link.put("restoredAt", row.restored().map(shown -> shown.at().toString()).orElse(null));
      links.add(link);
    }
    ObjectNode damaged = object.putObject("damaged");
    for (Map.Entry<String, String> manifest : contents.damaged().entrySet()) {
      damaged.put(manifest.getKey(), manifest.getValue());
    }
    damagedDumps.forEach((dump, why) -> damaged.put(dump + DUMP, why));
    dumps.forEach(object.putArray("dumps")::add);
    ArrayNode unfinished = object.putArray("unfinished");
    contents.unfinished().forEach(unfinished::add);
    return object;
  }
}
