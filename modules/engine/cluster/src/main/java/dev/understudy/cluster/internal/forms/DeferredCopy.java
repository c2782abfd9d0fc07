package dev.understudy.cluster.internal.forms;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Stands for the copy of a large container. Keeping the copies of all its elements would cost more than
 * making them, so each is compared at once, and only an example of each difference stays. Few
 * constructors look into a container that they get. If one does, the whole copy is made then.
 */
final class DeferredCopy implements InvocationHandler {
  /** Elements that differ from their copies, and those copies. */
  final List<Object> examples = new ArrayList<>();

  final List<Object> theirCopies = new ArrayList<>();

  private final Object original;
  private final Callable<Object> copier;
  private ValueComparison comparison; // leaves out what the examples show; null if that is all
  private Object whole; // null until it is needed

  DeferredCopy(Object original, RuleList rules, Callable<Object> copier) {
    this.original = original;
    this.copier = copier;
    comparison = ValueComparison.of(rules);
  }

  /** The deferred copy behind this object, if it is one of this value and nothing has used it. */
  @SuppressWarnings("ReferenceEquality") // equals would compare all elements
  static Optional<DeferredCopy> behind(Object copy, Object value) {
    return copy instanceof Proxy
            && Proxy.getInvocationHandler(copy) instanceof DeferredCopy deferred
            && deferred.original == value
            && deferred.whole == null
        ? Optional.of(deferred)
        : Optional.empty();
  }

  @SuppressWarnings("ReferenceEquality") // an unchanged element is its own copy
  void compare(Object element, Object copy) {
    while (copy != element && comparison != null) {
      Optional<Difference> found = comparison.first(element, copy, "");
      if (found.isEmpty()) {
        return;
      }
      examples.add(element);
      theirCopies.add(copy);
      comparison = comparison.without(found.get()).orElse(null);
    }
  }

  /** The object that a constructor gets for a parameter of this interface. */
  Object as(Class<?> type) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (whole == null) {
      whole = copier.call();
    }
    try {
      return method.invoke(whole, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }
}
