package dev.understudy.store;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Backups;
import dev.understudy.backup.Chain;
import dev.understudy.backup.Contents;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Goal;
import dev.understudy.backup.Job;
import dev.understudy.backup.Kind;
import dev.understudy.backup.Link;
import dev.understudy.backup.RefusedBackupException;
import dev.understudy.backup.TableDump;
import dev.understudy.storage.DurableStore;
import dev.understudy.storage.Hold;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Makes a backup of an open store, while it remains in use. */
final class BackupVerb implements StoreEndpoint.Verb {
  private static final DateTimeFormatter NAME_OF_DUMP =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

  /** The store to back up. Use it only on its event loop. */
  interface Source {
    /** The folder of the store. */
    Path folder();

    /** The Vertx for the disks of targets. */
    Vertx vertx();

    /** Holds its current files. */
    Hold hold();

    /** Records that backups contain the commits up to this LSN. */
    Future<Void> backedUpTo(long lsn);

    /** The open store, for reading rows. */
    DurableStore store();
  }

  private final Source source;

  BackupVerb(Source source) {
    this.source = source;
  }

  @Override
  public Future<ObjectNode> answer(JsonNode body, StoreEndpoint.Asker asker) {
    BackupRequest request = BackupRequest.of(body);
    request.checkIsOutside(source.folder());
    return new Run(request, asker).make();
  }

  /** A single run of a backup. */
  private final class Run {
    private final BackupRequest request;
    private final StoreEndpoint.Asker asker;
    private final AtomicBoolean isCancelled = new AtomicBoolean();
    private final BackupTarget target;
    private final Backups backups;
    private final ObjectNode answer = JsonNodeFactory.instance.objectNode();
    private final long beganNanos = System.nanoTime();

    Run(BackupRequest request, StoreEndpoint.Asker asker) {
      this.request = request;
      this.asker = asker;
      this.target = DirectoryTarget.in(source.vertx(), request.to());
      this.backups = Backups.of(target, Clock.systemUTC()).as(job("backup"));
      asker.whenGone(() -> isCancelled.set(true));
    }

    Future<ObjectNode> make() {
      answer.put("schema", "understudy-backup-answer-1");
      return request.tables().isEmpty() ? madeLink() : madeDump();
    }

    private Future<ObjectNode> madeDump() {
      Clock clock = Clock.systemUTC();
      return TableDump.in(target)
          .write(
              "dump-" + NAME_OF_DUMP.format(clock.instant()),
              request.tables(),
              source.store(),
              clock)
          .map(dump -> {
            answer.put("dump", dump.name()).put("lsn", dump.lsn()).put("bytes", dump.bytes());
            ObjectNode rows = answer.putObject("rows");
            dump.rows().forEach(rows::put);
            return answer;
          });
    }

    private Future<ObjectNode> madeLink() {
      return link()
          .compose(link -> source.backedUpTo(link.manifest().to().lsn()).recover(this::notNoted))
          .compose(noted -> copied())
          .map(done -> answer.put("seconds", (System.nanoTime() - beganNanos) / 1e9));
    }

    /**
     * Reports that the backup is complete, but the store could not record it, and keeps more of its
     * journal than necessary.
     */
    private Future<Void> notNoted(Throwable failure) {
      answer.put(
          "notNoted",
          "the backup is complete, but the store could not record it (" + failure.getMessage()
              + "): is its disk full?");
      return Future.succeededFuture();
    }

    private Future<Link> link() {
      return Future.<Void>succeededFuture().compose(now -> {
        Contents before = backups.list();
        Future<Link> made = request.takesOver()
            ? backups.takeOver(source::hold)
            : request.kind().map(this::create).orElseGet(() -> carriedOn(before));
        return made.onSuccess(link -> {
          answer.put("isNew", before.link(link.id()).isEmpty());
          answer.set("link", LinkJson.of(link.manifest()));
        });
      });
    }

    private Future<Link> create(Kind kind) {
      return backups.create(kind, source::hold);
    }

    /** Makes an incremental link if there is a chain to continue, else a full one. */
    private Future<Link> carriedOn(Contents before) {
      if (before.links().isEmpty() && before.damaged().isEmpty()) {
        return create(Kind.FULL);
      }
      return Future.<Void>succeededFuture()
          .compose(now -> {
            Chain.to(new Goal.Latest(), before);
            return create(Kind.INCREMENTAL);
          })
          .recover(failure -> {
            if (!(failure instanceof RefusedBackupException)) {
              return Future.failedFuture(failure);
            }
            answer.put("why", failure.getMessage());
            return create(Kind.FULL);
          });
    }

    private Future<Void> copied() {
      if (request.copyTo().isEmpty()) {
        return Future.succeededFuture();
      }
      BackupTarget region = DirectoryTarget.in(source.vertx(), request.copyTo().get());
      return backups.as(job("copy")).copyTo(region).map(links -> {
        ArrayNode copied = answer.putArray("copied");
        links.forEach(link -> copied.add(link.id()));
        return null;
      });
    }

    private Job job(String what) {
      return Job.plain()
          .withCancellation(isCancelled::get)
          .withProgress((done, total) -> asker.progress(JsonNodeFactory.instance
              .objectNode()
              .put("what", what)
              .put("bytes", done)
              .put("total", total)));
    }
  }
}
