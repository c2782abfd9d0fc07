package dev.understudy.projects.backups;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.projects.backups.BackupMessage.Change;
import dev.understudy.projects.backups.BackupMessage.Data;
import dev.understudy.projects.backups.BackupMessage.DeleteObject;
import dev.understudy.projects.backups.BackupMessage.Deleted;
import dev.understudy.projects.backups.BackupMessage.Fetched;
import dev.understudy.projects.backups.BackupMessage.GetObject;
import dev.understudy.projects.backups.BackupMessage.ListObjects;
import dev.understudy.projects.backups.BackupMessage.Listing;
import dev.understudy.projects.backups.BackupMessage.PutObject;
import dev.understudy.projects.backups.BackupMessage.Read;
import dev.understudy.projects.backups.BackupMessage.Stored;
import dev.understudy.projects.backups.BackupMessage.Write;
import dev.understudy.projects.backups.BackupMessage.Written;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The method of N03, for the scorecard: a full backup every day, the log archived every 30 s, and
 * the two newest full backups retained, which is the least that covers the last day.
 *
 * <p>It does only what the scorecard measures. It keeps nothing on its own disk, has no checksums
 * and answers no questions about the past.
 */
final class FullBackupAndLog extends Node {
  /** The content of an object: a part of a full backup, or of the log. */
  record Part(List<Change> changes) {}

  private static final RecordCodec CODEC = new RecordCodec();
  private static final Duration ARCHIVE_INTERVAL = Duration.ofSeconds(30);
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final String MANIFEST = "manifest"; // written last: the full backup is complete

  // All volatile. An object is named DAY/NUMBER, so the names of a chain sort in their order.
  private final TreeSet<String> names = new TreeSet<>();
  private final List<Change> unarchived = new ArrayList<>();
  private Map<String, String> data = new TreeMap<>();
  private String chain = ""; // the day of the newest full backup
  private Future<?> lastRequest = Future.succeededFuture();
  private boolean isBack;

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Write.class, (client, write) -> onWrite(write))
        .on(Read.class, (client, read) -> onRead(read))
        .answers(Stored.class, Deleted.class);
  }

  @Override
  protected void onStart() {
    call(new ListObjects(), Listing.class).compose(this::restore).onSuccess(restored -> {
      isBack = true;
      archive();
    });
  }

  private Future<Void> restore(Listing listing) {
    names.addAll(listing.names());
    names.stream()
        .filter(name -> name.endsWith(MANIFEST))
        .forEach(name -> chain = name.substring(0, name.indexOf('/') + 1));
    Future<Void> restored = Future.succeededFuture();
    for (String name : names.subSet(chain, chain + MANIFEST)) {
      restored = restored
          .compose(previous -> call(new GetObject(name), Fetched.class))
          .map(fetched -> CODEC.decode(Buffer.buffer(fetched.content()), Part.class))
          .onSuccess(part -> data = Workload.apply(data, part.changes()))
          .mapEmpty();
    }
    return restored;
  }

  private void onWrite(Write write) {
    data = Workload.apply(data, write.changes());
    unarchived.addAll(write.changes());
    reply(new Written(write.id()));
  }

  private void onRead(Read read) {
    if (isBack) {
      reply(new Data(read.id(), data));
    }
  }

  private void archive() {
    upload(unarchived);
    unarchived.clear();
    String today = wallClock().getEpochSecond() / Contract.DAY.toSeconds() + "/";
    if (!today.equals(chain)) {
      List<String> expired = List.copyOf(names.headSet(chain));
      chain = today;
      upload(data.entrySet().stream()
          .map(it -> new Change(it.getKey(), it.getValue()))
          .toList());
      put(chain + MANIFEST, "");
      expired.forEach(name -> enqueue(new DeleteObject(name), Deleted.class));
      expired.forEach(names::remove);
    }
    setTimer("archive", ARCHIVE_INTERVAL, this::archive);
  }

  private void upload(List<Change> changes) {
    for (int from = 0; from < changes.size(); from += Contract.MAX_CHANGES_PER_WRITE) {
      int to = Math.min(changes.size(), from + Contract.MAX_CHANGES_PER_WRITE);
      int number = names.subSet(chain, chain + MANIFEST).size();
      put(
          chain + String.format(Locale.ROOT, "%04d", number),
          CODEC.encode(new Part(changes.subList(from, to))).toString());
    }
  }

  private void put(String name, String content) {
    names.add(name);
    enqueue(new PutObject(name, content), Stored.class);
  }

  private void enqueue(Record request, Class<?> answer) {
    lastRequest = lastRequest.compose(previous -> call(request, answer));
  }

  private <A> Future<A> call(Record request, Class<A> answer) {
    return ask(BackupMessage.VAULT, request, TIMEOUT, answer)
        .recover(lost -> call(request, answer));
  }
}
