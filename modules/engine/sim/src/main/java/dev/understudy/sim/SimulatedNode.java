package dev.understudy.sim;

import dev.understudy.sim.SocketLayer.NodeEvent;
import io.vertx.core.Context;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/**
 * A simulated machine on which verticles run. They share one event loop and one clock, and crash
 * and pause together. A verticle that one of them deploys runs on the same node.
 */
public final class SimulatedNode {
  static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  private final World world;
  private final String name;
  private TurnedLoop loop;
  private long skewNanos;
  private boolean isLost;
  private final List<Resident> residents = new ArrayList<>();

  SimulatedNode(World world, String name, TurnedLoop loop) {
    this.world = world;
    this.name = name;
    this.loop = loop;
  }

  /** The name that the network uses for this node. */
  public String name() {
    return name;
  }

  /**
   * Deploys a verticle on this node and runs the world until it has started. After a crash this
   * restarts the node: its clock continues, its old timers and tasks are gone.
   *
   * @return the deployment id, which differs from run to run
   * @throws SimulationFailure if the verticle does not start
   */
  public String deploy(Deployable verticle) {
    return deploy(verticle, new DeploymentOptions());
  }

  /** Like {@link #deploy(Deployable)}, with options. */
  public String deploy(Deployable verticle, DeploymentOptions options) {
    return world.await(deploying(verticle, options));
  }

  /**
   * Begins to deploy a verticle on this node; it starts while the world runs. The future fails if
   * the threading model is not the event loop, or a worker after {@link World#allowBlockingCode}.
   */
  public Future<String> deploying(Deployable verticle, DeploymentOptions options) {
    if (options.getThreadingModel() == ThreadingModel.WORKER
        && world.sockets.allowsBlockingCode()) {
      return deploying(
          verticle, new DeploymentOptions(options).setThreadingModel(ThreadingModel.EVENT_LOOP));
    }
    if (options.getThreadingModel() != ThreadingModel.EVENT_LOOP) {
      return Future.failedFuture(Refusal.threading(options.getThreadingModel()));
    }
    if (isCrashed()) {
      world.sockets.on(this, NodeEvent.RESTARTED);
      isLost = false;
      loop = world.replaceLoop(loop);
    }
    Resident resident = new Resident(loop, verticle);
    residents.add(resident);
    return world.placedOn(loop, () -> world.vertx().deployVerticle(resident, options));
  }

  /**
   * Stops this node as a power failure does. Its timers and waiting tasks are gone, requests to it
   * get no answer, and none of its code runs, not even {@code stop()}. On each link, the last
   * messages that it sent may be lost. Its connections fall silent, and are reset after a restart.
   */
  public void crash() {
    if (!isLost) {
      world.sockets.on(this, NodeEvent.CRASHED);
      isLost = true;
    }
    stop();
  }

  /**
   * Stops this node as {@code kill -9} does. Unlike in a {@link #crash} its machine stays up, closes
   * the node's connections and refuses new ones. On the event bus there is no difference.
   */
  public void kill() {
    if (!isCrashed()) {
      world.sockets.on(this, NodeEvent.KILLED);
    }
    stop();
  }

  private void stop() {
    world.crash(loop);
    residents.forEach(Resident::forget);
    residents.clear();
  }

  /** True from a crash or a kill until the next verticle is deployed here. */
  public boolean isCrashed() {
    return loop.isDead();
  }

  /** Suspends this node, as a long garbage collection does. The node does not notice. */
  public void pause() {
    world.sockets.on(this, NodeEvent.PAUSED);
    loop.pause();
  }

  /** Ends a pause: the node now runs everything that became due in the meantime. */
  public void resume() {
    world.sockets.on(this, NodeEvent.RESUMED);
    loop.resume();
  }

  /** True from a pause until the node is resumed. */
  public boolean isPaused() {
    return loop.isPaused();
  }

  /** Makes every task on this node take this long; {@code Duration.ZERO} restores full speed. */
  public void slow(Duration perTask) {
    loop.slow(perTask.toNanos());
  }

  /**
   * Keeps this node busy with other work: {@code tasksPerSecond} tasks, each of which takes {@code
   * perTask}. If they add up to more than a second per second, the node's own tasks wait longer and
   * longer.
   *
   * @return ends the overload; a crash ends it, too
   */
  public Runnable overload(int tasksPerSecond, Duration perTask) {
    if (tasksPerSecond < 1) {
      throw new IllegalArgumentException(
          "expected at least one task a second but got " + tasksPerSecond);
    }
    long nanosBetween = Math.max(1, 1_000_000_000L / tasksPerSecond);
    ForeignWork work = new ForeignWork(world, loop, nanosBetween, perTask.toNanos());
    work.await();
    return work::end;
  }

  /** Makes this node's clock, and so its timers, run {@code rate} times as fast from now on. */
  public void drift(double rate) {
    loop.clock.drift(rate);
  }

  /**
   * Moves this node's clock at once. After a jump forward timers fire early, after one back they
   * fire late.
   *
   * @throws IllegalArgumentException if the clock would be off by more than 146 years
   */
  public void jump(Duration by) {
    loop.clock.jump(by.toNanos());
  }

  /** Sets this node's wall clock off by this much. Timers are not affected. */
  public void skew(Duration by) {
    skewNanos = by.toNanos();
  }

  /**
   * Time on this node's own clock since the world began. It runs backward only in a {@link #jump}.
   */
  public Duration now() {
    return Duration.ofNanos(loop.clock.elapsedNanos());
  }

  /**
   * This node's wall clock. It begins on 2026-01-01, drifts and jumps with the node's clock, and
   * adds the {@link #skew}.
   */
  public Clock wallClock() {
    return new WallClock(this, ZoneOffset.UTC);
  }

  boolean isLost() {
    return isLost;
  }

  TurnedLoop loop() {
    return loop;
  }

  @Override
  public String toString() {
    return name;
  }

  /**
   * Lets go of its verticle after a crash, because Vert.x keeps every deployment until its
   * undeploy.
   */
  private static final class Resident implements Deployable {
    private final TurnedLoop home;
    private Deployable verticle;

    Resident(TurnedLoop home, Deployable verticle) {
      this.home = home;
      this.verticle = verticle;
    }

    @Override
    public Future<?> deploy(Context context) throws Exception {
      home.contexts.add(context);
      return verticle.deploy(context);
    }

    @Override
    public Future<?> undeploy(Context context) throws Exception {
      home.contexts.remove(context);
      return verticle.undeploy(context);
    }

    void forget() {
      verticle = null;
    }
  }

  private static final class WallClock extends Clock {
    private final SimulatedNode node;
    private final ZoneId zone;

    WallClock(SimulatedNode node, ZoneId zone) {
      this.node = node;
      this.zone = zone;
    }

    @Override
    public ZoneId getZone() {
      return zone;
    }

    @Override
    public Clock withZone(ZoneId newZone) {
      return new WallClock(node, newZone);
    }

    @Override
    public Instant instant() {
      return EPOCH.plus(node.now()).plusNanos(node.skewNanos);
    }
  }
}
