package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.protocol.NodeDownException;
import dev.understudy.cluster.protocol.NodeDownException.Moment;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The way into a node from outside its turns. A caller outlives the node, so its future ends at the
 * latest when the node does. The node's own futures stay open then, because none of its code may run
 * after a crash. Any thread may use this class.
 */
public final class Entrance {
  /** Turns the end of the node into the result of a call. */
  public interface Ending<T> extends Function<NodeDownException, Future<T>> {}

  private final NodeCore node;
  private final RetryBrake brake = new RetryBrake();
  private volatile Context loop; // null before the start
  private volatile boolean isClosed;
  private volatile StopGracePeriod gracePeriod = StopGracePeriod.none();
  private final OpenCalls<Call<?>> calls = new OpenCalls<>(); // guarded by this

  Entrance(NodeCore node) {
    this.node = node;
  }

  /**
   * Admits calls to the node and its guest. The calls that a loop of retries made before the start
   * were kept waiting. They fail now, so that the loop tries again.
   */
  void open(Context context) {
    StopGracePeriod ofBoth = StopGracePeriod.of(node, context);
    if (node.guest() != null) {
      node.guest().node().entrance().open(context, ofBoth);
    }
    open(context, ofBoth);
  }

  private void open(Context context, StopGracePeriod grace) {
    synchronized (this) {
      loop = context;
      if (!node.life().end().isComplete()) {
        isClosed = false; // it may have ended with an earlier simulation
        gracePeriod = grace;
        if (mayForget()) {
          calls.allowForgetting();
        }
      }
    }
    endAll(call -> call.moment == Moment.BEFORE_START);
  }

  /**
   * Keeps the garbage collector from taking any open call, so that each can be told of the node's
   * end. Call it before the node is killed: {@link OpenCalls} holds older calls only weakly, and the
   * queued work that the node then drops may be the last strong reference to one.
   */
  void keepOpenCalls() {
    if (node.guest() != null) {
      node.guest().node().entrance().keepOpenCalls();
    }
    synchronized (this) {
      calls.keepAll();
    }
  }

  /** For a node that has stopped by itself, whose {@code stop()} Vert.x does not call. */
  void skipGracePeriod() {
    AfterChange.run(gracePeriod::end);
  }

  /** True if the node may still answer in its {@code stop()}. */
  boolean isInGracePeriod() {
    return !gracePeriod.isOver();
  }

  /** Notes that a save, or work that may save, came too late for a node that was killed. */
  void droppedWork() {
    gracePeriod.onDroppedWork();
  }

  /** Refuses later calls, and ends those that are still open after the grace period. */
  void close() {
    synchronized (this) {
      if (isClosed) {
        return; // the thread that came first tells the callers, when its change is complete
      }
      isClosed = true;
    }
    gracePeriod.whenLate(this::endLateCalls); // the change may be what waits for stop()
    AfterChange.run(() -> gracePeriod.whenOver(() -> endAll(call -> true)));
  }

  private void endLateCalls() {
    if (hasWaitingCalls()) {
      System.getLogger(Node.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "The stop() of '" + node.self() + "' has not finished within "
                  + StopGracePeriod.LIMIT.toSeconds() + " s, so its open calls fail now. A stopped"
                  + " node handles no message or timer: answer those calls in stop(), and do not"
                  + " wait for them.");
    }
    endAll(call -> true);
  }

  private synchronized boolean hasWaitingCalls() {
    return !calls.list().isEmpty();
  }

  /** Runs an action in a turn, and passes its result to the caller once that turn is durable. */
  public <T> Future<T> submit(Consumer<Promise<T>> action, Ending<T> ending) {
    return call(ending, outside -> {
      Promise<T> inside = node.failures.own.promise();
      inside.future().onComplete(result -> {
        if (outside instanceof Call<T> && isClosed && !hasEnded()) {
          gracePeriod.addIfDurable(() -> outside.handle(result));
        } else {
          run(() -> node.runtime().outbox().whenDurable(() -> outside.handle(result)));
        }
      });
      node.runtime().turns.add(() -> {
        node.runtime().safeguards.handlesCall();
        action.accept(inside);
      });
    });
  }

  /** Passes a caller's promise to an action on the node's loop, unless the node is down. */
  <T> Future<T> call(Ending<T> ending, Consumer<Promise<T>> action) {
    Moment now =
        isClosed ? Moment.AFTER_END : loop == null ? Moment.BEFORE_START : Moment.WHILE_RUNNING;
    Promise<T> promise = promise(now, ending);
    if (now == Moment.WHILE_RUNNING) {
      node.onLoop(() -> action.accept(promise));
    }
    return promise.future();
  }

  /** Does the work of {@link Node#promiseForCaller}. Unlike a call, it is allowed before the start. */
  public <T> Promise<T> promise() {
    return promise(isClosed ? Moment.AFTER_END : Moment.WHILE_RUNNING, Future::failedFuture);
  }

  private <T> Promise<T> promise(Moment now, Ending<T> ending) {
    if (isOwnCode()) {
      return node.failures.own.promise();
    }
    Call<T> call = new Call<>(now, ending);
    boolean isHeldBack = now != Moment.WHILE_RUNNING && holdsBack(call);
    if (!isHeldBack && !ObservedPromises.ARE_AVAILABLE) {
      call.waitForEnd();
    }
    return call;
  }

  /** Runs a send, a save or the like at once, unless it must first move to the node's thread. */
  void run(Runnable effect) {
    if (!node.isPrepared()) {
      throw new IllegalStateException(
          node.verticle().getClass().getName() + " cannot send, save or set a timer"
              + " before it has started: do that in onStart(), or start the node first");
    } else if (isOnOtherThread()) {
      CallingVerticle.runOn(loop, () -> runForOtherThread(effect));
    } else {
      effect.run();
    }
  }

  /** Sends or saves data. Another thread passes a copy, because it may go on changing its lists. */
  @SuppressWarnings("unchecked") // the copy of a record has its class, and that of a list is a list
  <T> void runWith(T data, Consumer<T> effect) {
    T passed = isOnOtherThread() ? (T) copyOf(data) : data;
    run(() -> effect.accept(passed));
  }

  private static Object copyOf(Object data) {
    return data instanceof List<?> records ? RecordWalk.copiesOf(records) : RecordWalk.copyOf(data);
  }

  /** True if the node may be running at this very moment. A simulation has only one thread. */
  boolean isOnOtherThread() {
    return loop != null && !node.world().isSimulated() && !CallingVerticle.isOnThreadOf(loop);
  }

  private void runForOtherThread(Runnable effect) {
    try {
      if (node.life().isKilled()) {
        droppedWork();
      } else {
        effect.run();
      }
    } catch (RuntimeException thrown) {
      node.runtime()
          .turns
          .breakOff(thrown); // stops the node: the caller has returned, and relies on it
    }
  }

  private boolean hasEnded() {
    return isClosed && gracePeriod.isOver();
  }

  /** False in a simulation, whose run must not depend on which calls the garbage collector takes. */
  private boolean mayForget() {
    return !node.isPrepared() || !node.world().isSimulated();
  }

  /** A {@link Client} has no callbacks of its own: what runs on its context is a caller's. */
  private boolean isOwnCode() {
    return !(node.verticle() instanceof Client)
        && CallingVerticle.isCurrent(loop)
        && !CallerCode.isRunning();
  }

  /** Delays the refusal of a call that is part of a loop of retries. */
  private boolean holdsBack(Call<?> call) {
    if (call.moment == Moment.BEFORE_START) {
      return RetryBrake.isInLoop() && call.waitForStart();
    }
    call.isWaiting = node.isPrepared() && brake.delays(call::end, node.world());
    return call.isWaiting;
  }

  private void endAll(Predicate<Call<?>> which) {
    List<Call<?>> ending;
    synchronized (this) {
      ending = calls.list().stream().filter(which).toList();
    }
    ending.forEach(Call::end);
  }

  /** Where the callbacks of the current caller run, and where their exceptions go. */
  private <T> Promise<T> plainPromise() {
    if (!node.isPrepared()) {
      return node.failures.ofCallers.promise();
    }
    return node.isOnLoop()
        ? node.failures.own.promise()
        : node.world().promiseForCaller(node.failures.ofCallers);
  }

  /** The promise of one caller. Either the node completes it, or the node's end does. */
  private final class Call<T> implements Promise<T>, ObservedPromises.Observer {
    private final Moment moment;
    private final Ending<T> ending;
    private final CallAnchor anchor; // null if the call cannot be forgotten
    private final Promise<T> answer;
    private volatile boolean isWaiting; // somebody will call end(); otherwise its first use does
    private volatile boolean isSettled;
    private volatile boolean hasEndedWithNode;

    Call(Moment moment, Ending<T> ending) {
      this.moment = moment;
      this.ending = ending;
      anchor = mayForget() ? new CallAnchor(this, plainPromise()) : null;
      Promise<T> plain = anchor == null ? plainPromise() : anchor.promise();
      answer = ObservedPromises.ARE_AVAILABLE ? ObservedPromises.like(plain, this) : plain;
    }

    @Override
    public Future<T> future() {
      return answer.future();
    }

    @Override
    public boolean tryComplete(T result) {
      return settle(false) ? callBack(() -> answer.tryComplete(result)) : hasEndedWithNode;
    }

    @Override
    public boolean tryFail(Throwable cause) {
      return settle(false) ? callBack(() -> answer.tryFail(cause)) : hasEndedWithNode;
    }

    private boolean callBack(Supplier<Boolean> completion) {
      return CallerCode.get(
          !node.isPrepared() ? completion : () -> node.world().callBack(completion));
    }

    @Override
    public void onRead() {
      if (!isWaiting && isNodeDown()) {
        end();
      }
    }

    @Override
    public void onCallback(Runnable add) {
      waitForEnd();
      if (hasEndedWithNode) {
        CallerCode.tellOfEnd(add);
      } else {
        add.run();
      }
      if (isClosed && isInGracePeriod() && isOwnCode()) {
        CallingVerticle.runOn(loop, this::endBeforeStop);
      }
    }

    /** Ends the call now, because {@code stop()} listens to it and might wait indefinitely. */
    private void endBeforeStop() {
      gracePeriod.giveIfDurable(node.runtime().turns);
      end();
    }

    @Override
    public boolean hasAnchor() {
      return anchor != null;
    }

    void waitForEnd() {
      synchronized (Entrance.this) {
        if (!isWaiting && !isSettled && !isNodeDown()) {
          isWaiting = true;
          calls.add(this);
        }
      }
      onRead();
    }

    boolean waitForStart() {
      synchronized (Entrance.this) {
        isWaiting = loop == null && !isClosed;
        if (isWaiting) {
          calls.add(this);
        }
      }
      return isWaiting;
    }

    void end() {
      if (settle(true)) {
        String name = !node.isPrepared()
            ? node.verticle().getClass().getName()
            : "the node of '" + node.self() + "'";
        Future<T> result = ending.apply(new NodeDownException(name, moment));
        Runnable endWatch = Callbacks.watch(node.failures::report);
        try {
          CallerCode.tellOfEnd(() -> answer.handle(result));
        } finally {
          endWatch.run();
        }
      }
    }

    private boolean isNodeDown() {
      return hasEnded() || moment != Moment.WHILE_RUNNING;
    }

    /** The node's answer and its end race for this call. Returns true to the first of them. */
    private boolean settle(boolean isEnd) {
      synchronized (Entrance.this) {
        if (isSettled) {
          return false;
        }
        isSettled = true;
        hasEndedWithNode = isEnd;
        if (isWaiting) {
          calls.remove(this);
        }
        if (anchor != null) {
          anchor.release();
        }
        return true;
      }
    }
  }
}
