package dev.understudy.cluster;

import dev.understudy.cluster.internal.CallerCode;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.NodeDownException;
import dev.understudy.cluster.internal.NodeDownException.Moment;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The way into a node from outside its turns. A caller outlives the node, so its future ends at the
 * latest when the node does. The node's own futures stay open then, because none of its code may run
 * after a crash. Any thread may use this class.
 */
final class Entrance {
  /** Turns the end of the node into the result of a call. */
  interface Ending<T> extends Function<NodeDownException, Future<T>> {}

  private final Node node;
  private final RetryBrake brake = new RetryBrake();
  private volatile Context loop; // null before the start
  private volatile boolean isClosed;

  // The open calls that must be told of the end; guarded by this.
  private final Set<Call<?>> awaited = new LinkedHashSet<>();
  private final Set<Call<?>> unobserved = ObservedPromises.weakSet();

  Entrance(Node node) {
    this.node = node;
  }

  /** Lets calls in. A loop of retries that was held back before the start now goes on. */
  void open(Context context) {
    synchronized (this) {
      loop = context;
      if (!node.life.end().isComplete()) {
        isClosed = false; // it may have ended with an earlier simulation
      }
    }
    endAll(call -> call.moment == Moment.BEFORE_START);
  }

  /** Ends the open calls, and refuses later ones. */
  void close() {
    synchronized (this) {
      if (isClosed) {
        return; // the thread that came first tells the callers, when its change is complete
      }
      isClosed = true;
    }
    AfterChange.run(() -> endAll(call -> true));
  }

  /** Does the work of {@link Node#begin}. */
  <T> Future<T> begin(Consumer<Promise<T>> action, Ending<T> ending) {
    return call(ending, outside -> {
      Promise<T> inside = node.failures.own.promise();
      inside
          .future()
          .onComplete(result -> run(() -> node.outbox.whenDurable(() -> outside.handle(result))));
      node.turns.add(() -> {
        node.safeguards.handlesCall();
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

  /** Does the work of {@link Node#promiseForCaller}. A node may keep that promise for its start. */
  <T> Promise<T> promise() {
    return promise(isClosed ? Moment.AFTER_END : Moment.WHILE_RUNNING, Future::failedFuture);
  }

  private <T> Promise<T> promise(Moment now, Ending<T> ending) {
    if (isOwnCode()) {
      return node.failures.own.promise();
    }
    Call<T> call = new Call<>(now, ending);
    boolean isHeldBack = now != Moment.WHILE_RUNNING && holdsBack(call);
    if (!isHeldBack && !ObservedPromises.ARE_AVAILABLE) {
      boolean isSimulated = node.setting != null && node.setting.strict();
      call.waitIn(isSimulated ? awaited : unobserved); // no run may depend on the garbage collector
    }
    return call;
  }

  /** Runs a send, a save or the like at once, unless it must first move to the node's thread. */
  void run(Runnable effect) {
    if (node.setting == null) {
      throw new IllegalStateException(
          node.getClass().getName() + " cannot send, save or set a timer"
              + " before it has started: do that in onStart(), or start the node first");
    } else if (isOnOtherThread()) {
      CallingVerticle.runOn(loop, () -> runForOtherThread(effect));
    } else {
      effect.run();
    }
  }

  /** True if the node may be running at this very moment. A simulation has only one thread. */
  boolean isOnOtherThread() {
    return loop != null && !node.setting.strict() && !CallingVerticle.isOnThreadOf(loop);
  }

  private void runForOtherThread(Runnable effect) {
    try {
      if (!node.life.isCutOff()) {
        effect.run();
      }
    } catch (RuntimeException thrown) {
      node.turns.breakOff(thrown); // its caller cannot be told, and relies on the effect
    }
  }

  /** A {@link Client} has no callbacks of its own: what runs on its context is a caller's. */
  private boolean isOwnCode() {
    return !(node instanceof Client) && CallingVerticle.isCurrent(loop) && !CallerCode.isRunning();
  }

  /** Delays the refusal of a call that is part of a loop of retries. */
  private boolean holdsBack(Call<?> call) {
    if (call.moment == Moment.BEFORE_START) {
      return RetryBrake.isInLoop() && call.waitForStart();
    }
    call.isWaiting = node.setting != null && brake.delays(call::end, node.setting.world());
    return call.isWaiting;
  }

  private void endAll(Predicate<Call<?>> which) {
    List<Call<?>> calls;
    synchronized (this) {
      calls = Stream.concat(awaited.stream(), unobserved.stream()).filter(which).toList();
    }
    calls.forEach(Call::end);
  }

  /** Where the callbacks of the current caller run, and where their exceptions go. */
  private <T> Promise<T> plainPromise() {
    if (node.setting == null) {
      return node.failures.ofCallers.promise();
    }
    return node.isOnLoop()
        ? node.failures.own.promise()
        : node.setting.world().promiseForCaller(node.failures.ofCallers);
  }

  /** The promise of one caller. Either the node completes it, or the node's end does. */
  private final class Call<T> implements Promise<T>, ObservedPromises.Observer {
    private final Moment moment;
    private final Ending<T> ending;
    private final Promise<T> answer;
    private volatile boolean isWaiting; // somebody will call end(); otherwise its first use does
    private volatile boolean isSettled;
    private volatile boolean hasEndedWithNode;

    Call(Moment moment, Ending<T> ending) {
      this.moment = moment;
      this.ending = ending;
      answer = ObservedPromises.ARE_AVAILABLE
          ? ObservedPromises.like(plainPromise(), this)
          : plainPromise();
    }

    @Override
    public Future<T> future() {
      return answer.future();
    }

    @Override
    public boolean tryComplete(T result) {
      return settle(false) ? CallerCode.get(() -> answer.tryComplete(result)) : hasEndedWithNode;
    }

    @Override
    public boolean tryFail(Throwable cause) {
      return settle(false) ? CallerCode.get(() -> answer.tryFail(cause)) : hasEndedWithNode;
    }

    @Override
    public void onRead() {
      if (!isWaiting && isNodeDown()) {
        end();
      }
    }

    @Override
    public void onCallback(Runnable add) {
      waitIn(awaited);
      if (hasEndedWithNode) {
        CallerCode.tellOfEnd(add);
      } else {
        add.run();
      }
    }

    void waitIn(Set<Call<?>> calls) {
      synchronized (Entrance.this) {
        if (!isWaiting && !isSettled && !isNodeDown()) {
          isWaiting = calls.add(this);
        }
      }
      onRead();
    }

    boolean waitForStart() {
      synchronized (Entrance.this) {
        isWaiting = loop == null && !isClosed && awaited.add(this);
      }
      return isWaiting;
    }

    void end() {
      if (settle(true)) {
        String name =
            node.setting == null ? node.getClass().getName() : "the node of '" + node.self() + "'";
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
      return isClosed || moment != Moment.WHILE_RUNNING;
    }

    /** True for the first of the node's answer and its end. The node does not notice that it lost. */
    private boolean settle(boolean isEnd) {
      synchronized (Entrance.this) {
        if (isSettled) {
          return false;
        }
        isSettled = true;
        hasEndedWithNode = isEnd;
        if (isWaiting && !awaited.remove(this)) {
          unobserved.remove(this);
        }
        return true;
      }
    }
  }
}
