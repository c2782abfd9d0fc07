package dev.understudy.sim;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.AbstractEventExecutorGroup;
import io.netty.util.concurrent.EventExecutor;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;

/** All loops of a world, as the group that Vert.x asks for the loop of a new verticle. */
final class TurnedLoops extends AbstractEventExecutorGroup implements WithoutThreads {
  private final List<TurnedLoop> all;
  private final Supplier<TurnedLoop> placement;

  TurnedLoops(List<TurnedLoop> all, Supplier<TurnedLoop> placement) {
    this.all = all;
    this.placement = placement;
  }

  @Override
  public EventLoop next() {
    return placement.get();
  }

  @Override
  public Iterator<EventExecutor> iterator() {
    return List.<EventExecutor>copyOf(all).iterator();
  }

  @Override
  public boolean isShuttingDown() {
    return false;
  }

  @Deprecated
  @Override
  public void shutdown() {}
}
