package dev.understudy.sockets.internal.tcp;

import dev.understudy.sockets.internal.traffic.Warnings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;

/** Ignores socket options, and warns of the one on which a service may rely. */
class LenientConfig extends DefaultChannelConfig {
  private static final ByteBufAllocator UNPOOLED = new Buffers();

  private final Warnings warnings;

  LenientConfig(Channel channel, Warnings warnings) {
    super(channel);
    this.warnings = warnings;
  }

  @Override
  public <T> boolean setOption(ChannelOption<T> option, T value) {
    super.setOption(option, value);
    if (option.equals(ChannelOption.SO_KEEPALIVE) && Boolean.TRUE.equals(value)) {
      warnings.warn(
          "TCP keep-alive (TCPSSLOptions.setTcpKeepAlive) is not simulated, so a half-open"
              + " connection stays open: use an idle timeout or a heartbeat");
    }
    return true;
  }

  @Override
  public ByteBufAllocator getAllocator() {
    return UNPOOLED;
  }
}
