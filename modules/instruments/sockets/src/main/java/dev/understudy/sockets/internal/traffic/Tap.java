package dev.understudy.sockets.internal.traffic;

import dev.understudy.sim.SocketLayer.Platform;
import dev.understudy.sockets.internal.traffic.HttpLog.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Watches the plain text of one direction of a connection, and tells the {@link HttpLog} when a
 * message is written, and when it is read or lost.
 */
public final class Tap {
  private static final int TLS_HANDSHAKE =
      0x1603; // the first bytes of such a record (RFC 8446 §5.1)

  /** {@code request} is what it answers, or null. */
  private record Unread(Message message, long offset, Message request) {
    boolean isChunk() {
      return message.event() instanceof Event.Chunk;
    }
  }

  private final Platform platform;
  private final HttpLog log;
  private final String from;
  private final String to;
  private final Connection connection;
  private final HeadReader heads;
  private final Queue<Unread> unread = new ArrayDeque<>();
  private Event lastRead = new Event.Remark(""); // the message to which further bytes belong
  private long writtenBytes;
  private long readBytes;
  private boolean isEncrypted;
  private boolean isDecrypted; // false at a proxy that only passes TLS on
  private String readerGone; // why nothing more is read, or null

  /** Both directions share the connection. */
  public Tap(HttpLog log, String from, String to, Connection connection) {
    platform = log.platform;
    this.log = log;
    this.from = from;
    this.to = to;
    this.connection = connection;
    heads = new HeadReader(connection, this);
  }

  /** True once TLS has begun. Its bytes differ from run to run, and so do their lengths. */
  public boolean isEncrypted() {
    return isEncrypted;
  }

  /** The reader has begun to report its plain text. */
  public void readerDecrypts() {
    isDecrypted = true;
  }

  /** The writer hands bytes to its socket. */
  public void onWire(ByteBuf bytes) {
    isEncrypted |= bytes.readableBytes() > 5
        && bytes.getShort(bytes.readerIndex()) == TLS_HANDSHAKE
        && bytes.getByte(bytes.readerIndex() + 2) <= 4;
    if (!isEncrypted) {
      onPlainText(bytes);
    }
  }

  /** The writer hands bytes to its socket, or to TLS. */
  public void onPlainText(ByteBuf bytes) {
    log.mix(ByteBufUtil.hashCode(bytes));
    platform.onWrite(from, to, () -> bytes.toString(StandardCharsets.ISO_8859_1));
    writtenBytes += bytes.readableBytes();
    if (!isEncrypted || isDecrypted) {
      heads.read(bytes);
    }
  }

  Message onRequest(int stream, Event.Request event) {
    connection.protocol = Connection.Protocol.HTTP;
    Message request = onMessage(event, null);
    connection.openRequests.put(stream, request);
    log.unanswered.put(request.sent().id(), request);
    log.requests++;
    return request;
  }

  Message onAnswer(int stream, int status) {
    Message request = connection.openRequests.get(stream);
    var answer =
        new Event.Answer(status, request == null ? null : request.event().request());
    if (request == null || answer.isInterim()) {
      return onMessage(answer, null);
    }
    connection.openRequests.remove(stream);
    log.unanswered.remove(request.sent().id());
    return onMessage(answer, request);
  }

  /** A part of a body, a frame of a WebSocket, or a write of an unknown protocol. */
  void onOther(Event event) {
    log.otherMessages++;
    onMessage(event, null);
  }

  private Message onMessage(Event event, Message request) {
    Message message = log.sent(connection, from, to, event);
    unread.add(new Unread(message, writtenBytes, request));
    if (readerGone != null) {
      abandon(readerGone);
    }
    return message;
  }

  void onBody(Message head, HttpLog.Body body) {
    log.unfinished.compute(head.sent().id(), (id, old) -> body == HttpLog.Body.WHOLE ? null : body);
  }

  long ageNanos(Message message) {
    return platform.world().nowNanos() - message.sent().atNanos();
  }

  /** The reader has taken this many bytes of plain text. */
  public void onRead(int count) {
    readBytes += count;
    if (unread.stream().allMatch(Unread::isChunk)) {
      log.step(new NodeStep(to, NodeStep.Verb.RECEIVED, from, lastRead));
    }
    while (!unread.isEmpty() && unread.peek().offset() <= readBytes) {
      Unread next = unread.remove();
      log.delivered(next.message());
      lastRead = next.isChunk() ? lastRead : next.message().event();
      if (next.request() != null) {
        log.answered(next.message());
      }
    }
  }

  /** The reader reads no more. */
  public void abandon(String reason) {
    readerGone = readerGone == null ? reason : readerGone;
    connection.hasLostAReader = true;
    while (!unread.isEmpty()) {
      Unread next = unread.remove();
      log.dropped(next.message().sent(), readerGone);
      if (next.request() != null) {
        log.unanswered.put(next.request().sent().id(), next.request());
      }
    }
  }

  /** The writer's attempt to connect, which began at that time, has ended. */
  public void onConnect(long sinceNanos, int port, Event.Connect.Result result) {
    log.connected(connection, sinceNanos, from, new Event.Connect(to, port, result));
  }

  /** The writer's bytes do not get through. */
  public void onStall(String cause) {
    note(new Event.Remark(cause + " stalls the stream to ", to));
  }

  /** The writer closes a connection that works. */
  public void onClose() {
    note(new Event.Close(to, null));
    if (!connection.isClosed) {
      heads.onClose();
    }
    connection.isClosed = true;
  }

  /** The writer notices the end of the connection. After a close of the other end, that is no news. */
  public void onLoss(String cause) {
    if (!connection.isClosed) {
      log.note(connection, from, to, new Event.Close(to, cause), true);
    }
    connection.isClosed = true;
  }

  /** A diagram of HTTP shows the event only while a request is open. */
  private void note(Event event) {
    log.note(connection, from, to, event, connection.openRequests.isEmpty());
  }
}
