package dev.understudy.sim;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandle;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.concurrent.TimeUnit;

/** What Netty asks of a loop and of a group of loops, when there are no threads. */
interface WithoutThreads extends EventLoopGroup {
  @Override
  default ChannelFuture register(Channel channel) {
    return register(new DefaultChannelPromise(channel, next()));
  }

  @Override
  default ChannelFuture register(ChannelPromise promise) {
    return register(promise.channel(), promise);
  }

  @Deprecated
  @Override
  default ChannelFuture register(Channel channel, ChannelPromise promise) {
    if (channel.unsafe() instanceof IoHandle) {
      throw Refusal.channel("real sockets");
    }
    channel.unsafe().register(next(), promise);
    return promise;
  }

  @Override
  default boolean isShutdown() {
    return isShuttingDown();
  }

  @Override
  default boolean isTerminated() {
    return isShuttingDown();
  }

  @Override
  default Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
    return terminationFuture();
  }

  @Override
  default Future<?> terminationFuture() {
    return ImmediateEventExecutor.INSTANCE.newSucceededFuture(null);
  }

  @Override
  default boolean awaitTermination(long timeout, TimeUnit unit) {
    return true;
  }
}
