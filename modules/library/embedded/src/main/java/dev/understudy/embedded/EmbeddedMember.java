package dev.understudy.embedded;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.coordination.SingletonJob;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.MemberList;
import dev.understudy.forms.internal.LibraryVersions;
import dev.understudy.raft.Configuration;
import dev.understudy.raft.RaftAdmin;
import dev.understudy.raft.RaftBackup;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.RaftServer;
import dev.understudy.raft.RefusedException;
import dev.understudy.sim.internal.Callbacks;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * A member of a Raft cluster on your own Vertx, with a client for many callers. Any thread may use it.
 *
 * <pre>{@code
 * EmbeddedMember.inCluster("shop")
 *     .members("athens=127.0.0.1:7001,byzantium=127.0.0.1:7002,cyrene=127.0.0.1:7003")
 *     .name("athens")
 *     .folder(Path.of("data/athens"))
 *     .start(vertx, new Stock())
 *     .compose(stock -> stock.submit(new Change("bear", 1)));
 * }</pre>
 *
 * <p>Backups and changes of members need {@link MemberBuilder#operator}. A change completes with the
 * members after it. If it ends halfway, {@link #add} finishes an addition or a replacement whose
 * new process has been let in, and {@link #remove} undoes it. Any other can be repeated.
 *
 * @param <C> the commands
 * @param <R> their results
 */
public final class EmbeddedMember<C, R> implements MeterBinder {
  private final Vertx vertx;
  private final JoinOptions me;
  private final Cluster cluster;
  private final RaftServer server;
  private final Future<RaftServer> started; // open while a joining member waits for its operator
  private final Future<?> ofServer; // the member logs what its callbacks throw
  private final RaftClient<C, R> commands;
  private final Optional<String> secret;
  private final List<String> candidates = new CopyOnWriteArrayList<>(); // deployments, for jobs
  private final List<RaftMetrics> meters = new CopyOnWriteArrayList<>();
  private final LongAdder done = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder unknown = new LongAdder();

  EmbeddedMember(
      Vertx vertx,
      JoinOptions me,
      Cluster cluster,
      RaftServer server,
      Future<RaftServer> started,
      RaftClient<C, R> commands,
      Optional<String> secret) {
    this.vertx = vertx;
    this.me = me;
    this.cluster = cluster;
    this.server = server;
    this.started = started;
    ofServer = server.stopped();
    this.commands = commands;
    this.secret = secret;
    // Here, because the meters outlive the verticle that calls bindTo, and its listeners do not.
    server.onChange(status -> meters.forEach(RaftMetrics::showFollowers));
  }

  /** Begins the settings of a member. Its folder keeps this name of the cluster for good. */
  public static MemberBuilder inCluster(String name) {
    LibraryVersions.IN_USE.check();
    return new MemberBuilder(name);
  }

  /** Like {@link RaftClient#submit}. Commands that are in flight together take effect in any order. */
  public Future<R> submit(C command) {
    return commands.submit(command).andThen(this::count);
  }

  /**
   * Competes for a {@link SingletonJob} of this name, until the calling verticle ends or this
   * member is closed.
   *
   * @param lease how long the job rests when its holder ends; about ten election timeouts
   * @param jobs makes the verticle for a fencing token
   */
  public Future<Void> singleton(
      String name, Duration lease, LongFunction<? extends Deployable> jobs) {
    return cluster
        .deploy(new Client())
        .compose(client -> CallingVerticle.deployChild(
            vertx, new Candidate(client, new SingletonJob(client, name, lease, jobs))))
        .map(candidates::add)
        .mapEmpty();
  }

  /** Ends the member before its verticle does. The future completes when port and folder are free. */
  public Future<Void> close() {
    return covered(Future.join(candidates.stream().map(vertx::undeploy).toList())
        .transform(mayHaveEndedBefore -> cluster.shutdown()));
  }

  // Watching

  /** Its role, leader and members, and whether it is ready. A member that has stopped is not. */
  public RaftServer.Status status() {
    return server.status();
  }

  /** Its followers' lag, all versions, and its troubles; until it is ready, also with its peers. */
  public RaftServer.Health health() {
    RaftServer.Health own = server.health();
    Placement process = cluster.placement().orElseThrow();
    List<String> more = status().isReady() ? List.of() : process.troubles();
    return new RaftServer.Health(
        own.lag(),
        Stream.concat(own.warnings().stream(), more.stream()).toList(),
        process.versions());
  }

  /**
   * Tells a listener the result of a read-only command on this member's own copy, and each later one,
   * like {@link RaftServer#watch}. The future has an action that ends the watch before the calling
   * verticle ends.
   */
  public Future<Runnable> watch(C readOnlyCommand, Consumer<? super R> listener) {
    return server.<R>watch(readOnlyCommand, listener::accept);
  }

  /** Tells a listener of each further change, like {@link RaftServer#onChange}. */
  public EmbeddedMember<C, R> onChange(Consumer<RaftServer.Status> listener) {
    server.onChange(listener);
    return this;
  }

  /** Completes when this member ends, and fails with the cause if it has stopped by itself. */
  public Future<Void> stopped() {
    Future<Void> end = server.stopped();
    return covered(started.compose(running -> end));
  }

  /**
   * Registers its meters, in place of those of an earlier start. The gauges under {@code
   * understudy.replica} are {@code up}, {@code ready}, {@code leading}, {@code epoch} (the term),
   * {@code log.last.index}, {@code log.applied.index}, {@code warnings}, and on the leader {@code
   * follower.lag.entries}. The counters are {@code understudy.client.operations} and {@code
   * understudy.dropped.messages}.
   */
  @Override
  public void bindTo(MeterRegistry registry) {
    Tags tags = Tags.of("cluster", me.cluster().protocol(), "node", me.name());
    registry.getMeters().stream()
        .filter(meter -> meter.getId().getName().startsWith("understudy."))
        .filter(meter -> tags.stream().allMatch(meter.getId().getTags()::contains))
        .forEach(registry::remove);
    Future<Void> end = stopped();
    RaftMetrics metrics = RaftMetrics.register(registry, tags, server, () -> !end.isComplete());
    meters.add(metrics);
    metrics.showFollowers(); // one may have come before the listener
    FunctionCounter.builder(
            "understudy.dropped.messages", cluster.placement().orElseThrow(), Placement::dropped)
        .description("messages that it could not send, or refused")
        .tags(tags)
        .register(registry);
    Map.of("done", done, "refused", refused, "unknown", unknown)
        .forEach((outcome, count) -> FunctionCounter.builder(
                "understudy.client.operations", count, LongAdder::sum)
            .description("commands that were submitted here")
            .tags(tags.and("outcome", outcome))
            .register(registry));
  }

  // Operating

  /** Replaces this member's log by a snapshot now. The result is the last entry that it covers. */
  public Future<Long> snapshot() {
    return covered(started.compose(RaftServer::snapshot));
  }

  /** Writes a backup with every write that was acknowledged before this call. */
  public Future<RaftBackup> backup(Path file) {
    return asOperator(RaftBackup::take)
        .compose(backup -> vertx.executeBlocking(
            () -> {
              backup.writeTo(file);
              return backup;
            },
            false));
  }

  /** Adds a voter, which starts {@link MemberBuilder#joining} before this call or during it. */
  public Future<Configuration> add(String name, String address) {
    return change(name, admin -> list().add(name, address).compose(listed -> admin.add(name)));
  }

  /** Like {@link #add}, for a member that has lost its folder. That folder is never used again. */
  public Future<Configuration> replace(String name, String address) {
    ClusterFile known = list().current();
    if (!known.identity().seats().containsKey(name)) {
      return Future.failedFuture(new IllegalArgumentException("there is no member '" + name
          + "', only " + known.members().keySet() + ": add a new one instead"));
    }
    return change(
        name,
        admin -> dismiss(admin, name)
            .compose(dismissed -> list().replace(name, address))
            .compose(listed -> admin.add(name)));
  }

  /** Removes another member. It stops, and its folder is never used again. */
  public Future<Configuration> remove(String name) {
    return change(
        name, admin -> dismiss(admin, name).compose(rest -> list().remove(name).map(rest)));
  }

  /** Makes this voter the leader, for example before a planned stop of the present one. */
  public Future<Configuration> transfer(String name) {
    return asOperator((client, credential) -> new RaftAdmin(client, credential).transfer(name));
  }

  private Future<Configuration> change(
      String name, Function<RaftAdmin, Future<Configuration>> steps) {
    return name.equals(me.name())
        ? Future.failedFuture(
            new IllegalArgumentException(name + " cannot change itself: ask another member"))
        : asOperator((client, credential) -> steps.apply(new RaftAdmin(client, credential)));
  }

  /** Raft comes first, so that no voter's folder is ever put out of use. */
  private static Future<Configuration> dismiss(RaftAdmin admin, String name) {
    return admin
        .members()
        .compose(
            now -> now.members().contains(name) ? admin.remove(name) : Future.succeededFuture(now));
  }

  private <T> Future<T> asOperator(BiFunction<Client, String, Future<T>> call) {
    if (secret.isEmpty()) {
      return covered(Future.failedFuture(new IllegalStateException(me.name()
          + " has no operator's secret: give all members the same one with operator(...)")));
    }
    return cluster
        .deploy(new Client())
        .compose(client -> Future.succeededFuture()
            .compose(mayThrow -> call.apply(client, secret.get()))
            .eventually(() -> cluster.undeploy(client)));
  }

  /** Vert.x would discard what the callbacks of a future without a context throw. */
  private <T> Future<T> covered(Future<T> future) {
    return Callbacks.cover(future, ofServer);
  }

  private MemberList list() {
    return MemberList.of(cluster);
  }

  private void count(AsyncResult<R> end) {
    (end.succeeded() ? done : end.cause() instanceof RefusedException ? refused : unknown)
        .increment();
  }

  /** Ends the client of a job with the job's verticle, and not only with the member. */
  private final class Candidate implements Deployable {
    private final Client client;
    private final SingletonJob job;

    Candidate(Client client, SingletonJob job) {
      this.client = client;
      this.job = job;
    }

    @Override
    public Future<?> deploy(Context context) throws Exception {
      return job.deploy(context);
    }

    @Override
    public Future<?> undeploy(Context context) throws Exception {
      candidates.remove(context.deploymentID());
      return job.undeploy(context)
          .compose(stopped -> cluster.undeploy(client))
          .otherwiseEmpty(); // the member may have ended first
    }
  }
}
