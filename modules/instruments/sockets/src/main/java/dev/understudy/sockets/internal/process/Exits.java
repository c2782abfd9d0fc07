package dev.understudy.sockets.internal.process;

import io.netty.channel.EventLoop;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** The calls that end a process, and those that change its shutdown hooks. */
final class Exits {
  private final SimulatedJvm jvm;

  /** The line of each exit that would block a real event loop. */
  private final Map<EventLoop, String> blockedLoops = new LinkedHashMap<>();

  private final Set<EventLoop> awaitedLoops = new LinkedHashSet<>(); // by a hook

  Exits(SimulatedJvm jvm) {
    this.jvm = jvm;
  }

  Object on(Call call) throws Throwable {
    if (call.last() instanceof Integer status) {
      throw exit(call.name().equals("halt"), status);
    } else if (call.name().equals("removeShutdownHook")) {
      jvm.processes.checkHooksMayChange();
      return jvm.processes.shutdownHooks().remove(call.last()) || (boolean) call.proceed();
    } else if (jvm.warnsOfInitializer("adds a shutdown hook, which no process gets")) {
      return call.proceed();
    } else if (call.last().getClass().getName().equals("java.lang.VirtualThread")) {
      jvm.warnings.warn("a virtual thread does not run as a shutdown hook: use new Thread(...)");
    }
    jvm.processes.checkHooksMayChange();
    return jvm.processes.shutdownHooks().add((Thread) call.last());
  }

  /** A hook of the running process waits for something that its event loop must do. */
  void onHookWaits() {
    awaitedLoops.add(jvm.platform.caller());
    warnOfDeadlock();
  }

  private void warnOfDeadlock() {
    String line = blockedLoops.get(jvm.platform.caller());
    if (line != null && awaitedLoops.contains(jvm.platform.caller())) {
      jvm.warnings.warn("System.exit at " + line + " blocks its event loop in a JVM, so a shutdown"
          + " hook that waits for that loop would deadlock. Here the loop runs on: call it from a"
          + " thread of your own pool");
    }
  }

  private Error exit(boolean isHalt, int status) {
    if (isHalt) {
      jvm.processes.shutdownHooks().clear();
    } else if (jvm.processes.isInHook() && !jvm.pools.isInPool()) {
      jvm.warnings.warn("System.exit at " + Call.line() + " is in a shutdown hook, so the process"
          + " hangs until it is killed, as in a JVM: return from the hook, or call Runtime.halt");
      jvm.processes.waitInHook(() -> false, Long.MAX_VALUE);
    } else if (jvm.isOnEventLoop()) {
      blockedLoops.put(jvm.platform.caller(), Call.line());
      warnOfDeadlock();
    }
    return jvm.processes.exit(status);
  }
}
