package dev.understudy.sockets.internal.tcp;

import dev.understudy.sim.internal.DropReason;
import dev.understudy.sockets.internal.tcp.Segment.Control;
import dev.understudy.sockets.internal.tcp.Segment.Credit;
import dev.understudy.sockets.internal.tcp.Segment.Data;
import dev.understudy.sockets.internal.traffic.Connection;
import dev.understudy.sockets.internal.traffic.Tap;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.util.Arrays;

/** One end of a connection, as its host's kernel sees it. It runs no code of a node. */
final class Socket {
  /** How many bytes may be written that the other end has not read. */
  private static final int WINDOW_BYTES = 128 * 1024;

  final TcpHost host;
  final InetSocketAddress local;
  final InetSocketAddress remote;

  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private Socket peer;
  private Sender sender;
  private Tap outgoing;
  private Runnable onChange = () -> {};
  private int creditBytes = WINDOW_BYTES;
  private int uncreditedBytes;
  private boolean open;
  private boolean connected;
  private boolean ended;
  private boolean refused;
  private IOException failure;

  Socket(TcpHost host, InetSocketAddress local, InetSocketAddress remote) {
    this.host = host;
    this.local = local;
    this.remote = remote;
  }

  /** Opens the client's end. The server's end opens if somebody listens when the SYN arrives. */
  static Socket connect(Socket client, Socket server) {
    Connection connection = client.host.hosts.log.newConnection();
    client.pair(server, connection);
    server.pair(client, connection);
    client.open();
    client.sender.send(Control.SYN);
    return client;
  }

  private void pair(Socket other, Connection connection) {
    peer = other;
    sender = new Sender(this, other);
    outgoing = new Tap(host.hosts.log, host.name, other.host.name, connection);
  }

  /** Watches what this end writes. */
  Tap outgoing() {
    return outgoing;
  }

  /** Watches what this end reads. */
  Tap incoming() {
    return peer.outgoing;
  }

  /** Sets what is called whenever a segment has arrived or the connection has failed. */
  void onChange(Runnable listener) {
    onChange = listener;
  }

  void receive(Segment segment) {
    if (segment == Control.SYN) {
      onSyn();
    } else if (!open) {
      if (segment instanceof Data || segment == Control.SYN_ACK) {
        sender.send(Control.RESET);
      }
    } else if (segment == Control.RESET) {
      sender.discard();
      refused = !connected;
      fail(connected ? "Connection reset" : "Connection refused");
    } else {
      take(segment);
      onChange.run();
    }
  }

  private void onSyn() {
    host.listenerAt(local)
        .ifPresentOrElse(
            listener -> {
              open();
              connected = true;
              sender.send(Control.SYN_ACK);
              listener.acceptor().accept(this);
            },
            () -> sender.send(Control.RESET));
  }

  private void take(Segment segment) {
    switch (segment) {
      case Data data -> received.writeBytes(data.bytes());
      case Credit credit -> creditBytes += credit.bytes();
      case Control.SYN_ACK -> connected = true;
      default -> ended = true;
    }
  }

  /** How many bytes {@link #write} takes now. */
  int room() {
    return creditBytes;
  }

  void write(byte[] bytes) {
    creditBytes -= bytes.length;
    for (int start = 0, end; open && start < bytes.length; start = end) {
      end = start + host.hosts.nextSegment(bytes.length - start, !outgoing.isEncrypted());
      sender.send(new Data(Arrays.copyOfRange(bytes, start, end)));
    }
  }

  boolean hasBytes() {
    return received.size() > 0;
  }

  /** All bytes that have arrived, so several writes may come as one. */
  byte[] read() {
    byte[] bytes = received.toByteArray();
    received.reset();
    uncreditedBytes += bytes.length;
    if (open && uncreditedBytes >= WINDOW_BYTES / 2) {
      sender.send(new Credit(uncreditedBytes));
      uncreditedBytes = 0;
    }
    return bytes;
  }

  /**
   * Closes as the JDK closes a channel that a selector watches: it shuts down the output first. The
   * other end reads to the end of the stream, and only its writes notice a reset.
   */
  void shutDownAndClose(String reason) {
    if (open && connected && hasBytes()) {
      sender.send(Control.FIN);
    }
    close(reason);
  }

  /** Ends the stream after all that was written. With unread bytes it resets, as Linux does. */
  void close(String reason) {
    incoming().abandon(reason);
    if (open) {
      forget();
      if (connected) {
        sender.send(hasBytes() ? Control.RESET : Control.FIN);
      } else {
        sender.discard();
      }
    }
  }

  /** Disappears with its machine. The other end learns of it only if it sends something. */
  void vanish() {
    forget();
    incoming().abandon(DropReason.CRASHED.text());
    if (peer.open && peer.creditBytes == 0) {
      peer.sender.send(new Data(new byte[0])); // TCP keeps probing a window that is full
    }
  }

  private void forget() {
    open = false;
    host.sockets.remove(this);
  }

  void fail(String reason) {
    if (open) {
      forget();
      failure = connected ? new SocketException(reason) : new ConnectException(reason);
      onChange.run();
    }
  }

  boolean isOpen() {
    return open;
  }

  boolean isRefused() {
    return refused;
  }

  boolean isConnected() {
    return connected;
  }

  /** True if no more bytes will arrive. */
  boolean hasEnded() {
    return ended || failure != null;
  }

  /** True if the connection broke before the end of the stream arrived, so that a read fails. */
  boolean isCutShort() {
    return failure != null && !ended;
  }

  /** Why the connection broke, or null. */
  IOException failure() {
    return failure;
  }

  private void open() {
    open = true;
    host.sockets.add(this);
  }
}
