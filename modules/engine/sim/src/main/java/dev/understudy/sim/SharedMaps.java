package dev.understudy.sim;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.SharedData;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.IdentityHashMap;

/**
 * The shared data of a world. Its maps refuse a time to live while Vert.x measures it by the
 * machine's clock, because an entry would never expire. Vert.x's own tables of shared servers,
 * clients and pools have separate entries for each process, so two nodes can listen on one port.
 */
final class SharedMaps {
  private static final String TABLES = "__vertx.shared.";
  private static final String SERVERS = TABLES + "tcpServers";

  private final World world;

  /** Vert.x closes a server with the very string that opened it, but perhaps from the test. */
  private final IdentityHashMap<Object, TurnedLoop> servers = new IdentityHashMap<>();

  SharedMaps(World world) {
    this.world = world;
  }

  /** Wraps the shared data of a Vertx. */
  SharedData guard(SharedData data) {
    return proxy(SharedData.class, (method, arguments) -> {
      Object result = method.invoke(data, arguments);
      if (result instanceof LocalMap<?, ?> table && ((String) arguments[0]).startsWith(TABLES)) {
        return perProcess(table, arguments[0].equals(SERVERS));
      }
      return result instanceof Future<?> future && method.getName().endsWith("Map")
          ? future.map(this::withoutTimeToLive)
          : result;
    });
  }

  private Object withoutTimeToLive(Object map) {
    return proxy(AsyncMap.class, (method, arguments) -> {
      if (hasTimeToLive(method) && !world.sockets.isEnabled()) {
        throw Refusal.timeToLive();
      }
      return method.invoke(map, arguments);
    });
  }

  private Object perProcess(LocalMap<?, ?> table, boolean hasServers) {
    return proxy(LocalMap.class, (method, arguments) -> {
      if (method.getName().equals("compute")) {
        Object name = arguments[0];
        TurnedLoop caller = world.placement();
        TurnedLoop owner = hasServers ? servers.computeIfAbsent(name, first -> caller) : caller;
        arguments[0] = name + "@" + owner.number + "." + owner.restarts;
      }
      return method.invoke(table, arguments);
    });
  }

  private interface Call {
    Object answer(Method method, Object[] arguments) throws ReflectiveOperationException;
  }

  private static <T> T proxy(Class<T> type, Call call) {
    return type.cast(Proxy.newProxyInstance(
        SharedMaps.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
          try {
            return call.answer(method, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        }));
  }

  private static boolean hasTimeToLive(Method method) {
    Class<?>[] types = method.getParameterTypes();
    return types.length > 0 && types[types.length - 1] == long.class;
  }
}
