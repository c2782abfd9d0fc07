package dev.understudy.sockets.internal.tcp;

import dev.understudy.sockets.internal.traffic.Event;
import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;

/** Netty's view of a {@link Socket}. All of it runs in tasks of the node's loop. */
public final class StreamChannel extends AbstractChannel {
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);

  private final Hosts hosts;
  private final ChannelConfig config;
  private Socket socket; // null until a client connects
  private ChannelPromise connecting; // null unless a client waits for its connection
  private boolean open = true;
  private boolean wantsToRead;
  private boolean isPollDue;
  private long connectBeganNanos;

  /** A client's channel. */
  public StreamChannel(Hosts hosts) {
    this(hosts, null, null);
  }

  /** The channel of an accepted socket. */
  StreamChannel(Hosts hosts, Channel parent, Socket socket) {
    super(parent, hosts.nextChannelId());
    this.hosts = hosts;
    this.socket = socket;
    config = new LenientConfig(this, hosts.warnings) {
      @Override
      protected void autoReadCleared() {
        wantsToRead = false;
      }
    };
  }

  @Override
  protected void doRegister(ChannelPromise promise) {
    if (socket != null) {
      socket.onChange(this::pollSoon);
    }
    promise.setSuccess();
  }

  private void pollSoon() {
    if (!isPollDue) {
      isPollDue = true;
      eventLoop().execute(this::poll);
    }
  }

  /** Does what a selector would report. */
  private void poll() {
    isPollDue = false;
    if (connecting != null) {
      finishConnect();
    } else if (isActive()) {
      if (wantsToRead) {
        readOnce();
      }
      ((StreamUnsafe) unsafe()).continueFlush();
    }
  }

  private void finishConnect() {
    if (socket.isConnected()) {
      ChannelPromise promise = connecting;
      connecting = null;
      logConnect(Event.Connect.Result.ACCEPTED);
      promise.trySuccess();
      pipeline().fireChannelActive();
    } else if (socket.failure() != null) {
      logConnect(
          socket.isRefused() ? Event.Connect.Result.REFUSED : Event.Connect.Result.TIMED_OUT);
      String words = socket.failure().getMessage() + ": " + socket.remote;
      if (socket.remote.getAddress().isLoopbackAddress()) {
        words += ". In a simulated world, localhost is the node '" + socket.host.name
            + "', and no real server. " + Names.ADVICE;
        hosts.warnings.warn(words);
      }
      failConnect(new ConnectException(words));
    }
  }

  private void logConnect(Event.Connect.Result result) {
    socket.outgoing().onConnect(connectBeganNanos, socket.remote.getPort(), result);
  }

  private void logClose() {
    if (socket.isOpen() && !socket.hasEnded()) {
      socket.outgoing().onClose();
    } else if (socket.isConnected() && socket.hasEnded()) {
      String cause = socket.isCutShort() ? socket.failure().getMessage() : "closed by the peer";
      socket.outgoing().onLoss(cause);
    }
  }

  private void failConnect(IOException cause) {
    connecting.tryFailure(cause);
    unsafe().close(voidPromise());
  }

  private void readOnce() {
    if (socket.hasBytes()) {
      wantsToRead = false;
      byte[] bytes = socket.read();
      if (!socket.incoming().isEncrypted()) {
        socket.incoming().onRead(bytes.length);
      }
      pipeline().fireChannelRead(alloc().heapBuffer(bytes.length).writeBytes(bytes));
      pipeline().fireChannelReadComplete();
    } else if (socket.hasEnded()) {
      if (socket.isCutShort()) {
        pipeline().fireExceptionCaught(socket.failure());
      }
      unsafe().close(voidPromise());
    }
  }

  @Override
  protected void doBeginRead() {
    wantsToRead = true;
    if (isActive() && (socket.hasBytes() || socket.hasEnded())) {
      pollSoon();
    }
  }

  @Override
  protected Object filterOutboundMessage(Object message) {
    if (socket != null && socket.isOpen()) {
      socket.outgoing().onWire((ByteBuf) message);
      if (socket.outgoing().isEncrypted()) {
        PlainText.install(pipeline(), socket);
      }
    }
    return message;
  }

  /** What exceeds the socket's room stays with Netty, which then reports a full write queue. */
  @Override
  protected void doWrite(ChannelOutboundBuffer waiting) throws Exception {
    do {
      if (socket.failure() != null) {
        throw new IOException("Broken pipe", socket.failure());
      }
      ByteArrayOutputStream taken = new ByteArrayOutputStream();
      waiting.forEachFlushedMessage(message -> {
        ByteBuf bytes = (ByteBuf) message;
        int count = Math.min(bytes.readableBytes(), socket.room() - taken.size());
        bytes.getBytes(bytes.readerIndex(), taken, count);
        return count == bytes.readableBytes();
      });
      socket.write(taken.toByteArray());
      waiting.removeBytes(taken.size()); // its listeners may write and flush again
    } while (open && !waiting.isEmpty() && socket.room() > 0);
  }

  @Override
  protected void doClose() {
    open = false;
    if (socket != null) {
      if (connecting == null && !eventLoop().isShuttingDown()) {
        logClose();
      }
      socket.shutDownAndClose("connection closed");
    }
    if (connecting != null) {
      connecting.tryFailure(new ClosedChannelException());
      connecting = null;
    }
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected void doBind(SocketAddress ignored) {}

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new StreamUnsafe();
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return true;
  }

  @Override
  protected SocketAddress localAddress0() {
    return socket == null ? null : socket.local;
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return socket == null ? null : socket.remote;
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
    return open && socket != null && connecting == null;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }

  private final class StreamUnsafe extends AbstractUnsafe {
    @Override
    public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
      if (eventLoop().isShuttingDown() || !ensureOpen(promise)) {
        return;
      }
      connecting = promise;
      connectBeganNanos = hosts.nowNanos();
      try {
        socket = hosts.of(eventLoop()).connect((InetSocketAddress) remote);
        socket.onChange(StreamChannel.this::pollSoon);
        limitConnect(config.getConnectTimeoutMillis());
      } catch (IOException unreachable) {
        hosts.warnings.warn(unreachable.getMessage());
        failConnect(unreachable);
      }
    }

    private void limitConnect(int millis) {
      if (millis > 0) {
        String message = "connection timed out after " + millis + " ms: " + socket.remote;
        Runnable giveUp = () -> {
          logConnect(Event.Connect.Result.TIMED_OUT);
          failConnect(new ConnectTimeoutException(message));
        };
        Future<?> timer = eventLoop().schedule(giveUp, millis, TimeUnit.MILLISECONDS);
        connecting.addListener(done -> timer.cancel(false));
      }
    }

    void continueFlush() {
      flush0();
    }
  }
}
