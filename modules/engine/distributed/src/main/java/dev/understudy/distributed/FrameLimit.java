package dev.understudy.distributed;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.InternetProtocolFamily;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.spi.transport.Transport;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Vert.x's ordinary transport with a limit for the event bus: a connection that announces a longer
 * frame is closed. The event bus has no limit of its own; it would buffer a frame until it is
 * complete or memory is exhausted. This transport also reports why TLS failed, and when a
 * connection to another process has closed, which the event bus does not. And it hands a connection
 * to the event bus only after its caller was admitted.
 */
final class FrameLimit implements Transport, io.vertx.core.transport.Transport {
  private static final int LENGTH_BYTES = 4;

  private final Transport sockets = io.vertx.core.transport.Transport.NIO.implementation();
  private final AtomicBoolean hasServer = new AtomicBoolean();
  private final int mostBytes;
  private final CallerCheck callers;
  private final BiConsumer<InetSocketAddress, Throwable> onBroken;
  private final Consumer<InetSocketAddress> onClosed;

  /**
   * Limits the connections of the first server, which is that of the event bus. Others, such as
   * those of an HTTP server, are not affected.
   */
  FrameLimit(
      int mostBytes,
      CallerCheck callers,
      BiConsumer<InetSocketAddress, Throwable> onBroken,
      Consumer<InetSocketAddress> onClosed) {
    this.callers = callers;
    this.onBroken = onBroken;
    this.onClosed = onClosed;
    this.mostBytes = mostBytes;
  }

  @Override
  public void configure(TcpConfig config, boolean domainSocket, ServerBootstrap server) {
    sockets.configure(config, domainSocket, server);
    boolean isFirst = !hasServer.getAndSet(true);
    server.handler(new ChannelInboundHandlerAdapter() {
      @Override
      public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        if (isFirst) {
          connection.pipeline().addLast(new BeforeTheFirstByte(true));
          handOverIfAdmitted(context, connection);
        } else {
          context.fireChannelRead(accepted);
        }
      }
    });
  }

  /** Nothing is read from a connection until the server has it. The server may close meanwhile. */
  private void handOverIfAdmitted(ChannelHandlerContext server, Channel connection) {
    Runnable close = connection.unsafe()::closeForcibly; // close() needs an event loop
    InetSocketAddress remote = (InetSocketAddress) connection.remoteAddress();
    callers
        .admits(remote, (InetSocketAddress) connection.localAddress())
        .thenAcceptAsync(
            isAdmitted -> {
              if (isAdmitted && server.channel().isActive()) {
                server.fireChannelRead(connection);
              } else {
                close.run();
              }
            },
            server.executor())
        .exceptionally(loopHasEnded -> {
          close.run();
          return null;
        });
  }

  /**
   * Inserts the limit when the first bytes arrive, because Vert.x has then set up the connection.
   * With TLS, the limit comes after the decryption.
   */
  private final class BeforeTheFirstByte extends ChannelInboundHandlerAdapter {
    private final boolean getsFrames;

    BeforeTheFirstByte(boolean getsFrames) {
      this.getsFrames = getsFrames;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      ChannelHandlerContext tls = context.pipeline().context(SslHandler.class);
      String plain = tls == null ? context.name() : tls.name();
      if (getsFrames) {
        context
            .pipeline()
            .addAfter(
                plain, "frame limit", new LengthFieldBasedFrameDecoder(mostBytes, 0, LENGTH_BYTES));
      }
      if (tls != null) {
        InetSocketAddress remote = (InetSocketAddress) context.channel().remoteAddress();
        context.pipeline().addAfter(plain, "witness", new Witness(remote));
      }
      context.fireChannelRead(bytes);
      context.pipeline().remove(this);
    }
  }

  /** With TLS 1.3 a client learns only after its handshake that its certificate was refused. */
  private final class Witness extends ChannelInboundHandlerAdapter {
    private final InetSocketAddress remote;

    Witness(InetSocketAddress remote) {
      this.remote = remote;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
      onBroken.accept(remote, failure);
      context.fireExceptionCaught(failure);
    }
  }

  /** Reports the end of an outgoing connection, after the event bus has given it up. */
  private final class Farewell extends ChannelInboundHandlerAdapter {
    @Override
    public void channelInactive(ChannelHandlerContext context) {
      context.fireChannelInactive();
      if (context.channel().remoteAddress() instanceof InetSocketAddress remote) {
        onClosed.accept(remote);
      }
    }
  }

  @Override
  public String name() {
    return "frame limit";
  }

  @Override
  public boolean available() {
    return true;
  }

  @Override
  public Throwable unavailabilityCause() {
    return null;
  }

  @Override
  public Transport implementation() {
    return this;
  }

  @Override
  public IoHandlerFactory ioHandlerFactory() {
    return sockets.ioHandlerFactory();
  }

  @Override
  @SuppressWarnings("deprecation") // the interface of Vert.x requires it
  public DatagramChannel datagramChannel(InternetProtocolFamily family) {
    return sockets.datagramChannel(family);
  }

  @Override
  public ChannelFactory<? extends DatagramChannel> datagramChannelFactory() {
    return sockets.datagramChannelFactory();
  }

  @Override
  public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
    return () -> {
      Channel connection = sockets.channelFactory(domainSocket).newChannel();
      connection.pipeline().addLast(new Farewell(), new BeforeTheFirstByte(false));
      return connection;
    };
  }

  @Override
  public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
    return sockets.serverChannelFactory(domainSocket);
  }
}
