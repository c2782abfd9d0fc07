package dev.understudy.sockets.internal.process;

import dev.understudy.sockets.internal.agent.Agent;
import dev.understudy.sockets.internal.agent.Rule;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.StampedLock;

/**
 * A call that the agent has intercepted in a task of a world.
 *
 * @param type has the receiver as its first parameter, unless the method is static
 * @param original takes the arguments as one array
 */
@SuppressWarnings("ArrayRecordComponent") // calls are never compared
public record Call(String name, MethodType type, MethodHandle original, Object[] arguments) {
  /** What takes the place of this method. Outside a world it only calls the method. */
  public static MethodHandle link(Rule rule, String name, MethodType type, MethodHandle method)
      throws ReflectiveOperationException {
    MethodHandle spread = method.asFixedArity().asSpreader(Object[].class, type.parameterCount());
    MethodType dispatch =
        MethodType.methodType(Object.class, Rule.class, Call.class, Object[].class);
    return MethodHandles.insertArguments(
            MethodHandles.lookup().findStatic(Call.class, "dispatch", dispatch),
            0,
            rule,
            new Call(name, type, spread, null))
        .asCollector(Object[].class, type.parameterCount())
        .asType(type);
  }

  static Object dispatch(Rule rule, Call site, Object[] arguments) throws Throwable {
    Call call = new Call(site.name, site.type, site.original, arguments);
    SimulatedJvm jvm = SimulatedJvm.running();
    if (jvm == null) {
      return call.proceed();
    }
    return switch (rule) {
      case EXIT -> jvm.exits.on(call);
      case WAIT -> jvm.waiting.on(call);
      case SHUT_DOWN -> HandOff.onShutdown(jvm, call);
      default -> HandOff.on(jvm, call);
    };
  }

  /** Calls the method, with the arguments as they are now. */
  Object proceed() throws Throwable {
    return original.invoke(arguments);
  }

  Object last() {
    return arguments[arguments.length - 1];
  }

  /** The first argument, or null if there is none. */
  Object receiver() {
    return arguments.length == 0 ? null : arguments[0];
  }

  boolean isOnLock() {
    return receiver() instanceof Lock || receiver() instanceof StampedLock;
  }

  /** The timeout of a call that waits; {@code Long.MAX_VALUE} if it has none. */
  long timeoutNanos() {
    int span = type.parameterList().indexOf(Duration.class);
    int amount = type.parameterList().indexOf(long.class);
    if (span >= 0) {
      return TimeUnit.NANOSECONDS.convert((Duration) arguments[span]);
    } else if (amount < 0 || (name.matches("wait|join") && arguments[amount].equals(0L))) {
      return Long.MAX_VALUE;
    }
    int unit = type.parameterList().indexOf(TimeUnit.class);
    TimeUnit implied = name.endsWith("Nanos") ? TimeUnit.NANOSECONDS : TimeUnit.MILLISECONDS;
    return (unit < 0 ? implied : (TimeUnit) arguments[unit]).toNanos((long) arguments[amount]);
  }

  /** Calls the method with a timeout of 0, so that it reports its outcome at once. */
  Object proceedAtOnce() throws Throwable {
    for (int i = 0; i < arguments.length; i++) {
      if (type.parameterType(i) == long.class) {
        arguments[i] = 0L;
      } else if (type.parameterType(i) == Duration.class) {
        arguments[i] = Duration.ZERO;
      }
    }
    return proceed();
  }

  /** Where the running task is: in the user's code, or else in that of a library. */
  static String line() {
    List<StackWalker.StackFrame> frames = StackWalker.getInstance(
            StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(all -> all.takeWhile(Initializers::isInTask)
            .filter(frame -> !frame.getClassName().matches("(java|dev\\.understudy)\\..*"))
            .toList());
    return frames.stream()
        .filter(frame -> Agent.isOfUser(frame.getDeclaringClass()))
        .findFirst()
        .or(() -> frames.stream().findFirst())
        .map(Object::toString)
        .orElse("a method reference");
  }
}
