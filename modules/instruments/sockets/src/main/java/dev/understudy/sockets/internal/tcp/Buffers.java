package dev.understudy.sockets.internal.tcp;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import io.netty.buffer.UnpooledHeapByteBuf;

/**
 * The buffers of simulated sockets. They are in no pool and no leak detector, because a crashed node
 * never frees them. Yet they claim to be pooled: only then does Vert.x give the application a copy
 * that it can keep and extend, as it does on a real socket.
 */
final class Buffers extends AbstractByteBufAllocator {
  private static final ByteBufAllocator EMPTY_POOL =
      new PooledByteBufAllocator(false, 0, 0, 8192, 0, 0, 0, false);

  @Override
  protected ByteBuf newHeapBuffer(int capacity, int maxCapacity) {
    return new UnpooledHeapByteBuf(EMPTY_POOL, capacity, maxCapacity);
  }

  @Override
  protected ByteBuf newDirectBuffer(int capacity, int maxCapacity) {
    return new UnpooledDirectByteBuf(EMPTY_POOL, capacity, maxCapacity);
  }

  @Override
  public CompositeByteBuf compositeHeapBuffer(int maxComponents) {
    return new CompositeByteBuf(this, false, maxComponents);
  }

  @Override
  public boolean isDirectBufferPooled() {
    return false;
  }
}
