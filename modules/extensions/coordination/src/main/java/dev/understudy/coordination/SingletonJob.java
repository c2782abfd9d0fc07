package dev.understudy.coordination;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.ValueCodec;
import dev.understudy.cluster.protocol.NodeAccess;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Timer;
import io.vertx.core.VerticleBase;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.logging.Logger;

/**
 * Runs a verticle on one instance of an application at a time. Every instance deploys a {@code
 * SingletonJob}; the one that holds the lease deploys the job, and undeploys it when the lease ends.
 *
 * <p>The lease is a key in a linearizable store, such as a {@link dev.understudy.raft.KeyValueMachine}.
 * Its holder keeps changing the value with compare-and-set. Another instance takes over when it has
 * seen one value for a whole lease, so no clocks are compared. The holder gives up after four fifths
 * of that time, and renews after one fifth, both counted from before it wrote the value.
 *
 * <p>An instance runs at most one copy of the job, and competes again only when that has stopped. A job
 * that ends by itself gives up the lease. One that is still starting is stopped when it has started. If a
 * job outlasts its lease, a warning is logged.
 *
 * <p>A paused holder notices too late. So each start of the job gets a higher fencing token, and
 * whatever the job writes to must refuse a token that is lower than one it has seen. A token is at least the last
 * one plus one, and at least the node's clock in milliseconds. So it rises after a restore too, if the
 * new holder's clock is not behind the last token that the restore has lost.
 */
public final class SingletonJob extends VerticleBase {
  /** The value of the key. It has the holder's lease time, as instances may differ in that. */
  private record Lease(long token, long renewal, long millis) {}

  private static final ValueCodec<Lease> CODEC = ValueCodec.of(Lease.class);
  private static final Logger LOG = Logger.getLogger(SingletonJob.class.getName());
  private static final Duration SHORTEST = Duration.ofMillis(100);

  private final Client client;
  private final String key;
  private final long millis;
  private final LongFunction<? extends Deployable> jobs;

  private String seen; // the last value of the key; null if it had none
  private Lease lease = new Lease(0, 0, 0); // the last one that it had
  private Future<Void> expiry = Future.succeededFuture(); // of that lease
  private Future<Void> backoff = Future.succeededFuture(); // after a job has ended by itself
  private JobCopy job; // null unless one is starting, running or stopping here
  private boolean isStopped;

  /**
   * Creates a candidate.
   *
   * @param client one that is not busy with other work
   * @param key the key of the lease; nothing else may change or delete it
   * @param lease how long the job rests when its holder ends; about ten election timeouts
   * @param jobs makes the verticle for a fencing token. If that fails to start, the lease passes on
   */
  public SingletonJob(
      Client client, String key, Duration lease, LongFunction<? extends Deployable> jobs) {
    if (lease.compareTo(SHORTEST) < 0) {
      throw new IllegalArgumentException(
          "a lease lasts at least " + SHORTEST.toMillis() + " ms, not " + lease.toMillis());
    }
    this.client = client;
    this.key = key;
    this.millis = lease.toMillis();
    this.jobs = jobs;
  }

  @Override
  public Future<?> start() {
    poll();
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    isStopped = true;
    if (job != null) {
      job.abandon();
    }
    return Future.succeededFuture();
  }

  private void poll() {
    if (job != null && job.hasLease()) {
      claim(new Lease(lease.token(), lease.renewal() + 1, millis));
    } else if (expiry.isComplete() && mayStartJob()) {
      claim(new Lease(nextToken(), 0, millis));
    } else {
      ask(client.get(key), this::observe);
    }
  }

  /** A restore takes the lease back, but not the clock. */
  private long nextToken() {
    return Math.max(lease.token() + 1, NodeAccess.of(client).wallClock().toEpochMilli());
  }

  private void claim(Lease wanted) {
    Timer end = vertx.timer(millis * 4 / 5);
    String value = CODEC.encode(wanted);
    ask(client.compareAndSet(key, seen, value), found -> {
      if (!Objects.equals(found, seen)) {
        observe(found);
        return;
      }
      seen = value;
      lease = wanted;
      expiry = end;
      if (!end.isComplete()) {
        end.onSuccess(over -> endUnlessRenewed(wanted));
        if (wanted.renewal() == 0) { // a late renewal's token is that of a run which has ended
          startJob();
        }
      }
    });
  }

  /** A new value means that another instance has taken or renewed the lease. */
  private void observe(String found) {
    if (!Objects.equals(found, seen)) {
      stopJob();
      lease = found == null ? lease : CODEC.decode(found);
      seen = found;
      expiry = vertx.timer(lease.millis());
    }
  }

  /** Handles the result if there is one, and polls again in any case. */
  private void ask(Future<Outcome<String>> call, Consumer<String> onResult) {
    Timer nextPoll = vertx.timer(millis / 5);
    call.onSuccess(outcome -> runUnlessStopped(() -> {
      nextPoll.onSuccess(due -> runUnlessStopped(this::poll));
      if (outcome instanceof Outcome.Ok<String> ok) {
        onResult.accept(ok.value());
      } else {
        LOG.warning("cannot reach the lease '" + key + "': " + outcome);
      }
    }));
  }

  private void runUnlessStopped(Runnable task) {
    try {
      context.runOnContext(there -> {
        if (!isStopped) {
          task.run();
        }
      });
    } catch (RejectedExecutionException vertxHasClosed) {
      return; // the job has ended with it
    }
  }

  private void endUnlessRenewed(Lease ended) {
    if (lease.equals(ended)) {
      stopJob();
    }
  }

  private boolean mayStartJob() {
    return job == null && backoff.isComplete();
  }

  private void startJob() {
    long token = lease.token();
    job = new JobCopy(context, key, millis);
    job.run(() -> jobs.apply(token)).onSuccess(ended -> onJobEnded());
  }

  private void onJobEnded() {
    if (job.hasLease() && !isStopped) {
      backoff = vertx.timer(2 * millis); // lets the others try first
    }
    job = null;
  }

  private void stopJob() {
    if (job != null) {
      job.loseLease();
    }
  }
}
