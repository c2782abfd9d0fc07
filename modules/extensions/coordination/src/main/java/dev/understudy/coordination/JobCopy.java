package dev.understudy.coordination;

import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * One copy of the job of a {@link SingletonJob}, from the beginning of its start to the end of its stop.
 *
 * <p>A start is never aborted. Vert.x would cancel the timers that the job has then, but the rest of the
 * start could set new ones, and nothing would ever cancel those.
 */
final class JobCopy {
  private enum Phase {
    STARTING,
    RUNNING,
    STOPPING,
    ENDED
  }

  private static final Logger LOG = Logger.getLogger(SingletonJob.class.getName());

  private final Context owner; // of the SingletonJob; the fields change only there
  private final Vertx vertx;
  private final String name;
  private final long leaseMillis;
  private final Promise<Void> end = Promise.promise();

  private Phase phase = Phase.STARTING;
  private boolean hasLease = true;
  private boolean isAbandoned;
  private String deployment; // null while it is starting

  JobCopy(Context owner, String name, long leaseMillis) {
    this.owner = owner;
    this.vertx = owner.owner();
    this.name = name;
    this.leaseMillis = leaseMillis;
  }

  /** Deploys the job. The future completes when it has failed to start, or has stopped. */
  Future<Void> run(Supplier<? extends Deployable> job) {
    Future.succeededFuture()
        .compose(mayThrow -> vertx.deployVerticle(new Observed(job.get())))
        .onComplete(this::onStarted, this::onFailedStart);
    return end.future();
  }

  boolean hasLease() {
    return hasLease;
  }

  /** Stops the job as soon as Vert.x can. A fifth of the lease is left for that. */
  void loseLease() {
    if (hasLease) {
      hasLease = false;
      after(leaseMillis / 5, this::warnUnlessEnded);
      undeploy();
    }
  }

  /** The owner stops, and its timers with it. Vert.x stops a starting job when it has started. */
  void abandon() {
    isAbandoned = true;
    warnUnlessEnded();
  }

  private void onStarted(String id) {
    deployment = id;
    if (phase == Phase.STARTING) {
      phase = Phase.RUNNING;
    }
    if (!hasLease) {
      undeploy();
    }
  }

  private void onFailedStart(Throwable cause) {
    if (phase == Phase.STARTING) {
      warn("does not start", cause);
      becomeEnded();
    }
  }

  /** If a verticle that the job has deployed fails to stop, Vert.x leaves the job running. */
  private void undeploy() {
    if (phase == Phase.RUNNING) {
      vertx.undeploy(deployment).onFailure(cause -> {
        warn("has failed in its stop, so a part of it may still run", cause);
        after(leaseMillis / 20, this::undeploy);
      });
    }
  }

  private void onStopping() {
    phase = Phase.STOPPING;
    after(leaseMillis, () -> {
      if (phase == Phase.STOPPING && hasLease) {
        warn("is still stopping, and keeps its lease until then: let its stop complete", null);
      }
    });
  }

  private void onStopped() {
    if (hasLease) { // after a while, because Vert.x also stops the job just before its owner
      after(leaseMillis / 5, () -> warn("has ended by itself, so its lease passes on", null));
    }
    becomeEnded();
  }

  private void becomeEnded() {
    phase = Phase.ENDED;
    end.tryComplete();
  }

  private void warnUnlessEnded() {
    if (phase != Phase.ENDED) {
      warn(
          "is still " + phase.name().toLowerCase(Locale.ROOT) + " at the end of its lease, and may"
              + " run next to its successor: let it start and stop within " + leaseMillis / 5
              + " ms, or choose a longer lease",
          null);
    }
  }

  private void warn(String what, Throwable cause) {
    LOG.log(Level.WARNING, "the job '" + name + "' " + what, cause);
  }

  private void after(long millis, Runnable action) {
    if (!isAbandoned) {
      vertx.setTimer(millis, timer -> action.run());
    }
  }

  /** Reports the job's stop, also if the job has asked for it. */
  private final class Observed implements Deployable {
    private final Deployable job;

    Observed(Deployable job) {
      this.job = job;
    }

    @Override
    public Future<?> deploy(Context context) throws Exception {
      return job.deploy(context);
    }

    @Override
    public Future<?> undeploy(Context context) {
      owner.runOnContext(there -> onStopping());
      return stop(context).andThen(stopped -> owner.runOnContext(there -> onStopped()));
    }

    private Future<?> stop(Context context) {
      try {
        return job.undeploy(context).mapEmpty();
      } catch (Throwable thrown) {
        return Future.failedFuture(thrown);
      }
    }
  }
}
