package dev.understudy.sockets.internal.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;

/** Sits above TLS in a channel's pipeline, and shows the plain text to the socket's taps. */
final class PlainText extends ChannelDuplexHandler {
  private final Socket socket;

  private PlainText(Socket socket) {
    this.socket = socket;
  }

  /** Adds one to a pipeline that has TLS, unless it has one. */
  static void install(ChannelPipeline pipeline, Socket socket) {
    ChannelHandlerContext tls = pipeline.context(SslHandler.class);
    if (tls != null && pipeline.get(PlainText.class) == null) {
      pipeline.addAfter(tls.name(), "plain text", new PlainText(socket));
      socket.incoming().readerDecrypts();
    }
  }

  /** After the handshake, Vert.x's HTTP client removes all handlers but that of TLS. */
  @Override
  public void handlerRemoved(ChannelHandlerContext removed) {
    if (removed.channel().isOpen()) {
      install(removed.pipeline(), socket);
    }
  }

  @Override
  public void write(ChannelHandlerContext next, Object message, ChannelPromise promise)
      throws Exception {
    if (message instanceof ByteBuf bytes && socket.isOpen()) {
      socket.outgoing().onPlainText(bytes);
    }
    super.write(next, message, promise);
  }

  @Override
  public void channelRead(ChannelHandlerContext next, Object message) throws Exception {
    if (message instanceof ByteBuf bytes) {
      socket.incoming().onRead(bytes.readableBytes());
    }
    super.channelRead(next, message);
  }
}
