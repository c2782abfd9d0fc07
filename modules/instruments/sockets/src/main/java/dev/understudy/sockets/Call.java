package dev.understudy.sockets;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * A call that the agent has intercepted in a task of a world.
 *
 * @param type has the receiver as its first parameter, unless the method is static
 * @param original takes the arguments as one array
 */
@SuppressWarnings("ArrayRecordComponent") // calls are never compared
record Call(String name, MethodType type, MethodHandle original, Object[] arguments) {
  /** What takes the place of this method. Outside a world it only calls the method. */
  static MethodHandle link(Rule rule, String name, MethodType type, MethodHandle method)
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
    Layer layer = Ambient.running();
    if (layer == null) {
      return call.proceed();
    }
    return switch (rule) {
      case EXIT -> call.exit(layer);
      case WAIT -> Waiting.on(layer, call);
      default -> HandOff.on(layer, call);
    };
  }

  /** Calls the method, with the arguments as they are now. */
  Object proceed() throws Throwable {
    return original.invoke(arguments);
  }

  Object last() {
    return arguments[arguments.length - 1];
  }

  private Object exit(Layer layer) throws Throwable {
    if (last() instanceof Integer status) {
      if (name.equals("halt")) {
        layer.processes.shutdownHooks().clear();
      }
      throw layer.processes.exit(status);
    } else if (name.equals("removeShutdownHook")) {
      return layer.processes.shutdownHooks().remove(last()) || (boolean) proceed();
    } else if (layer.warnsOfInitializer("adds a shutdown hook, which no process gets")) {
      return proceed();
    } else if (last().getClass().getName().equals("java.lang.VirtualThread")) {
      layer.warn("a virtual thread does not run as a shutdown hook: use new Thread(...)");
    }
    return layer.processes.shutdownHooks().add((Thread) last());
  }
}
