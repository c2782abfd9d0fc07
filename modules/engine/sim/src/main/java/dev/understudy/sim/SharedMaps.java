package dev.understudy.sim;

import io.vertx.core.Future;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.SharedData;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The shared data of a world. Its maps refuse a time to live while Vert.x measures it by the
 * machine's clock, because an entry would never expire. Vert.x's own tables of shared servers,
 * clients and pools have separate entries for each process, so two nodes can listen on one port.
 */
final class SharedMaps {
  private static final String TABLES = "__vertx.shared.";
  private static final String SERVERS = TABLES + "tcpServers";

  private final World world;
  private final Map<String, String> latest = new TreeMap<>(); // see localName

  /** Vert.x closes a server with the very string that opened it, but perhaps from the test. */
  private final IdentityHashMap<Object, TurnedLoop> servers = new IdentityHashMap<>();

  SharedMaps(World world) {
    this.world = world;
  }

  /** Wraps the shared data of a Vertx. */
  SharedData guard(SharedData data) {
    return proxy(SharedData.class, (method, arguments) -> {
      if (method.getName().startsWith("getLocal") && !((String) arguments[0]).startsWith(TABLES)) {
        arguments[0] = localName((String) arguments[0]);
      }
      Object result = method.invoke(data, arguments);
      if (result instanceof LocalMap<?, ?> table && ((String) arguments[0]).startsWith(TABLES)) {
        return perProcess(table, arguments[0].equals(SERVERS));
      }
      return result instanceof Future<?> future && method.getName().endsWith("Map")
          ? future.map(this::withoutTimeToLive)
          : result;
    });
  }

  /**
   * In a world with sockets, local maps, counters and locks belong to one process and end with it.
   * The test sees those of the process that asked last; if the test asks first, all share them.
   */
  private String localName(String name) {
    TurnedLoop caller = world.placement();
    if (world.sockets.isEnabled() && world.isNode(caller) && !name.equals(latest.get(name))) {
      latest.put(name, ofProcess(name, caller));
    }
    return latest.computeIfAbsent(name, shared -> name);
  }

  private static String ofProcess(Object name, TurnedLoop owner) {
    return name + "@" + owner.number + "." + owner.restarts;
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
        arguments[0] = ofProcess(name, owner);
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
