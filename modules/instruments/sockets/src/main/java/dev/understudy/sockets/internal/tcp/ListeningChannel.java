package dev.understudy.sockets.internal.tcp;

import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.ServerChannel;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * Netty's view of a port that accepts connections. It does not extend {@code
 * AbstractServerChannel}, which would give it a random id.
 */
public final class ListeningChannel extends AbstractChannel implements ServerChannel {
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);

  private final Hosts hosts;
  private final ChannelConfig config;
  private TcpHost.Listener listener; // null until it is bound
  private boolean open = true;

  public ListeningChannel(Hosts hosts) {
    super(null, hosts.nextChannelId());
    this.hosts = hosts;
    config = new LenientConfig(this, hosts.warnings);
  }

  @Override
  protected void doBind(SocketAddress address) throws BindException {
    if (eventLoop().isShuttingDown()) {
      return; // its node has stopped in the running task
    }
    listener = host()
        .listen((InetSocketAddress) address, socket -> eventLoop().execute(() -> accept(socket)));
  }

  private void accept(Socket socket) {
    if (open) {
      pipeline().fireChannelRead(new StreamChannel(hosts, this, socket));
      pipeline().fireChannelReadComplete();
    } else {
      socket.close("closed");
    }
  }

  @Override
  protected void doClose() {
    open = false;
    if (listener != null) {
      host().unlisten(listener);
    }
  }

  private TcpHost host() {
    return hosts.of(eventLoop());
  }

  @Override
  protected void doBeginRead() {}

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer waiting) {
    throw new UnsupportedOperationException("a listening port cannot be written to");
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new AbstractUnsafe() {
      @Override
      public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        promise.setFailure(new UnsupportedOperationException("a listening port cannot connect"));
      }
    };
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return true;
  }

  @Override
  protected SocketAddress localAddress0() {
    return listener == null ? null : listener.address();
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return null;
  }

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  @Override
  public boolean isActive() {
    return open && listener != null;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }
}
