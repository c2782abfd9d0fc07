package dev.understudy.sockets;

import dev.understudy.cluster.trace.TraceEvent.Sent;
import dev.understudy.sim.SocketLayer.Platform;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Watches the plain text of one direction of a connection, and tells the {@link HttpLog} when a
 * message is written, and when it is read or lost. Of HTTP it reports the heads.
 */
final class Tap {
  private static final int TLS_HANDSHAKE =
      0x1603; // the first bytes of such a record (RFC 8446 §5.1)

  /** {@code request} is what it answers, or null. */
  private record Head(Sent sent, long offset, Sent request) {}

  private final Platform platform;
  private final HttpLog log;
  private final String from;
  private final String to;
  private final Connection connection;
  private final HeadReader heads;
  private final Queue<Head> unread = new ArrayDeque<>();
  private Object lastRead = ""; // the label of the message to which further bytes belong
  private long writtenBytes;
  private long readBytes;
  private boolean isEncrypted;
  private boolean isDecrypted; // false at a proxy that only passes TLS on
  private String readerGone; // why nothing more is read, or null

  /** Both directions share the connection. */
  Tap(Host from, Host to, Connection connection) {
    platform = from.hosts.platform;
    log = from.hosts.log;
    this.from = from.name;
    this.to = to.name;
    this.connection = connection;
    heads = new HeadReader(connection, this);
  }

  /** True once TLS has begun. Its bytes differ from run to run, and so do their lengths. */
  boolean isEncrypted() {
    return isEncrypted;
  }

  /** The reader has begun to report its plain text. */
  void readerDecrypts() {
    isDecrypted = true;
  }

  /** The writer hands bytes to its socket. */
  void onWire(ByteBuf bytes) {
    isEncrypted |= bytes.readableBytes() > 5
        && bytes.getShort(bytes.readerIndex()) == TLS_HANDSHAKE
        && bytes.getByte(bytes.readerIndex() + 2) <= 4;
    if (!isEncrypted) {
      onPlainText(bytes);
    }
  }

  /** The writer hands bytes to its socket, or to TLS. */
  void onPlainText(ByteBuf bytes) {
    log.mix(ByteBufUtil.hashCode(bytes));
    platform.onWrite(from, to, () -> bytes.toString(StandardCharsets.ISO_8859_1));
    writtenBytes += bytes.readableBytes();
    if (!isEncrypted || isDecrypted) {
      heads.read(bytes);
    }
  }

  void onRequest(int stream, String method, String path) {
    connection.protocol = Connection.Protocol.HTTP;
    Sent request = onHead(method + " " + path, null);
    connection.openRequests.put(stream, request);
    log.unanswered.put(request.id(), request);
    log.requests++;
  }

  void onAnswer(int stream, String status) {
    boolean isInterim = status.startsWith("1") && !status.equals("101");
    Sent request =
        isInterim ? connection.openRequests.get(stream) : connection.openRequests.remove(stream);
    String label = request == null ? " " : request.message().toString();
    Sent answered = isInterim ? null : request;
    if (answered != null) {
      log.unanswered.remove(answered.id());
    }
    onHead((status + label.substring(label.indexOf(' '))).strip(), answered);
  }

  /** A frame of a WebSocket, or a write of an unknown protocol. */
  void onOther(String label) {
    log.otherMessages++;
    onHead(label, null);
  }

  private Sent onHead(String label, Sent request) {
    Sent sent = log.sent(connection, from, to, label);
    unread.add(new Head(sent, writtenBytes, request));
    if (readerGone != null) {
      abandon(readerGone);
    }
    return sent;
  }

  /** The reader has taken this many bytes of plain text. */
  void onRead(int count) {
    readBytes += count;
    boolean isBody = unread.isEmpty();
    while (!unread.isEmpty() && unread.peek().offset() <= readBytes) {
      Head head = unread.remove();
      log.delivered(head.sent());
      log.answers += head.request() == null ? 0 : 1;
      lastRead = head.sent().message();
      log.step(to, "received from " + from + ": " + lastRead);
    }
    if (isBody) {
      log.step(to, "received from " + from + ": " + lastRead);
    }
  }

  /** The reader reads no more. */
  void abandon(String reason) {
    readerGone = readerGone == null ? reason : readerGone;
    while (!unread.isEmpty()) {
      Head head = unread.remove();
      log.dropped(head.sent(), readerGone);
      if (head.request() != null) {
        log.unanswered.put(head.request().id(), head.request());
      }
    }
  }

  /** Notes an event of the writer. A diagram of HTTP shows it only while a request is open. */
  void note(String remark) {
    log.note(connection, from, remark + " to " + to, connection.openRequests.isEmpty());
  }

  /** The writer closes its end. After a close of the other end, that is no news. */
  void onClose(Socket socket) {
    if (socket.isOpen() && !socket.hasEnded()) {
      note("closes its connection");
    } else if (socket.isConnected() && socket.hasEnded() && !connection.isClosed) {
      String cause = socket.isCutShort() ? socket.failure().getMessage() : "closed by the peer";
      detail("loses its connection to " + to + ": " + cause);
    }
    connection.isClosed = true;
  }

  /** Notes an event of the writer that no diagram of HTTP shows. */
  void detail(String remark) {
    log.note(connection, from, remark, true);
  }
}
