package dev.understudy.cluster.internal.node;

import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.FutureInternal;
import java.lang.ref.Reference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Keeps a call in the heap while its caller holds a future of it, so that {@link OpenCalls} does not
 * forget it. A future from {@code map} or {@code compose} does not refer to its source, but it
 * inherits the source's context. So each call has a context of its own, which refers to the call.
 */
final class CallAnchor implements InvocationHandler {
  private final ContextInternal model;
  private volatile Object call; // null once it is complete
  private volatile boolean hasPromise; // a later one is that of a timeout

  /** The model is a promise whose context is a proxy, as those of all calls are. */
  CallAnchor(Object call, Promise<?> model) {
    this.call = call;
    this.model = ((FutureInternal<?>) model.future()).context();
  }

  /** The call's promise, which calls back where the model would. Its futures hold the call. */
  <T> Promise<T> promise() {
    Class<?>[] types = {ContextInternal.class};
    Object context = Proxy.newProxyInstance(ContextInternal.class.getClassLoader(), types, this);
    Promise<T> promise = ((ContextInternal) context).promise();
    hasPromise = true;
    return promise;
  }

  /** Lets go of the call, so that a future which outlives it does not keep its result. */
  void release() {
    call = null;
  }

  @Override
  public Object invoke(Object context, Method method, Object[] values) throws Throwable {
    if (hasPromise && values == null && method.getName().equals("promise")) {
      return promiseOfTimeout();
    }
    return Proxy.getInvocationHandler(model).invoke(context, method, values);
  }

  /** {@code Future.timeout} asks for this. It holds the call only until the time is up. */
  @SuppressWarnings("ReachabilityFenceUsage") // the callback is there only to hold the call
  private Promise<?> promiseOfTimeout() {
    Object held = call;
    Promise<?> limited = model.promise();
    limited.future().onComplete(over -> Reference.reachabilityFence(held));
    return limited;
  }
}
