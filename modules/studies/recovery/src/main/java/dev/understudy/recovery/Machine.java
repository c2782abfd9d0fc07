package dev.understudy.recovery;

import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.Job;
import dev.understudy.backup.Pace;
import dev.understudy.backup.Restore;
import dev.understudy.backup.Restored;
import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.ClientMessage.Busy;
import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.ClientMessage.NotLeader;
import dev.understudy.cluster.ClientMessage.Rejected;
import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.cluster.protocol.RequestFilter;
import dev.understudy.recovery.RecoveryMessage.Alive;
import dev.understudy.recovery.RecoveryMessage.Heartbeat;
import dev.understudy.recovery.RecoveryMessage.TakeOver;
import dev.understudy.storage.Disk;
import dev.understudy.storage.DurableStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A machine that serves the store on its disk. An idle one has no store and does not answer; it can
 * be told to replace a lost machine, which it restores from the backups.
 */
public final class Machine extends Node {
  /**
   * How an idle machine replaces another one.
   *
   * @param vault where the backups are
   * @param provisioning the time until the machine is ready
   * @param bytesPerSecond the read rate of the restore
   * @param perRecord how long the replay of a record takes
   */
  public record Spare(
      BackupTarget vault, Duration provisioning, long bytesPerSecond, Duration perRecord) {
    /** Refuses settings that make no sense. */
    public Spare {
      Require.notNegative("provisioning", provisioning);
      Require.atLeast("bytesPerSecond", bytesPerSecond, 1);
      Require.notNegative("perRecord", perRecord);
    }
  }

  /**
   * The state of a machine.
   *
   * @param lastLsn the last commit of its store; 0 if it serves none
   * @param restoredBytes the size of the files that it has restored
   * @param replayed the number of records that it has replayed afterwards
   */
  public record State(long lastLsn, long restoredBytes, long replayed) {}

  private final Disk disk;
  private final DurableStore.Options options;
  private final Clock clock;
  private final String system;
  private final Spare spare;
  private DurableStore store; // volatile, as all below: it is opened again after a restart
  private boolean isNeeded;
  private long restoredBytes;
  private long replayed;

  private Machine(
      Disk disk, DurableStore.Options options, Clock clock, String system, Spare spare) {
    this.disk = disk;
    this.options = options;
    this.clock = clock;
    this.system = system;
    this.spare = spare;
  }

  /** A machine that serves the store on its disk. On an empty disk it creates one. */
  public static Machine serving(
      Disk disk, DurableStore.Options options, Clock clock, String system) {
    return new Machine(disk, options, clock, system, null);
  }

  /** A machine without a store. */
  public static Machine idle(Disk disk, DurableStore.Options options, Clock clock, Spare spare) {
    return new Machine(disk, options, clock, "", spare);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(ClientMessage.class, RecoveryMessage.class)
        .on(Request.class, RequestFilter.keysOnly(this, this::onRequest))
        .on(Heartbeat.class, this::onHeartbeat)
        .on(TakeOver.class, this::onTakeOver)
        .answers(Done.class, NotLeader.class, Rejected.class, Busy.class)
        .answers(Alive.class);
  }

  @Override
  protected void onStart() {
    if (spare == null) {
      DurableStore.open(disk, options, clock, system)
          .onSuccess(opened -> store = opened)
          .onFailure(cause -> trace("cannot open its store: " + cause.getMessage()));
    }
  }

  @Override
  public State state() {
    return new State(store == null ? 0 : store.lastLsn(), restoredBytes, replayed);
  }

  /** Does something with the store, on the event loop of this machine. */
  <T> Future<T> work(Function<DurableStore, Future<T>> job) {
    Promise<T> result = promiseForCaller();
    begin(turn -> {
      if (store == null) {
        result.fail(self() + " serves no store");
      } else {
        Future.<Void>succeededFuture().compose(now -> job.apply(store)).onComplete(result);
      }
      turn.complete();
    });
    return result.future();
  }

  private void onRequest(String from, Request request) {
    if (store != null) {
      // A stale request has no result, and so no answer.
      replyWhen(store
          .execute(request.client(), request.sequence(), request.command())
          .compose(answer -> answer.hasResult()
              ? Future.succeededFuture(new Done(request.sequence(), answer.result()))
              : Promise.<Done>promise().future()));
    }
  }

  private void onHeartbeat(String from, Heartbeat heartbeat) {
    if (store != null) {
      reply(new Alive());
    }
  }

  private void onTakeOver(String from, TakeOver order) {
    if (spare == null || isNeeded) {
      return;
    }
    isNeeded = true;
    setTimer("provision", spare.provisioning(), () -> {
      trace(Step.PROVISION.remark());
      restore()
          .compose(this::verified)
          .onSuccess(this::serve)
          .onFailure(cause -> trace("cannot take over: " + cause.getMessage()));
    });
  }

  private Future<Restored> restore() {
    Job job = Job.plain().withPace(Pace.bytesPerSecond(vertx, spare.bytesPerSecond()));
    return Restore.from(spare.vault()).as(job).into(disk).onSuccess(restored -> {
      restoredBytes = restored.bytes();
      trace(Step.RESTORE.remark());
    });
  }

  private Future<DurableStore> verified(Restored restored) {
    return DurableStore.open(disk, options, clock, restored.system()).compose(opened -> {
      if (opened.lastLsn() != restored.reached().lsn() || !opened.report().isClean()) {
        return Future.failedFuture("the restored store ends with record %d instead of %s: %s"
            .formatted(opened.lastLsn(), restored.reached(), opened.report().sentences()));
      }
      replayed = opened.report().journal().records();
      long nanos = Math.max(1, replayed * spare.perRecord().toNanos());
      return vertx.timer(nanos, TimeUnit.NANOSECONDS).map(opened);
    });
  }

  private void serve(DurableStore verified) {
    trace(Step.VERIFY.remark());
    store = verified;
  }
}
