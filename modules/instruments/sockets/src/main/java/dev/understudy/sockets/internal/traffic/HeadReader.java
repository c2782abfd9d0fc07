package dev.understudy.sockets.internal.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.understudy.sockets.internal.traffic.BodyReader.Framing;
import dev.understudy.sockets.internal.traffic.Connection.Protocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersDecoder;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns one direction of a connection into {@link Event events}. It relies on Netty, which begins a
 * new buffer for each head of HTTP/1 and each frame of a WebSocket.
 */
final class HeadReader {
  private static final int MAX_LINE_BYTES = 8192;
  private static final Pattern STATUS = Pattern.compile("\\d{1,9}");
  private static final Pattern LENGTH = Pattern.compile("\ncontent-length: *(\\d{1,18})");
  private static final int HTTP_1 = 0; // in place of a stream
  private static final int FRAME_HEADER_BYTES = 9; // RFC 9113 §4.1
  private static final int END_STREAM = 0x1;
  private static final int END_HEADERS = 0x4;
  private static final int PADDED = 0x8;
  private static final int PRIORITY = 0x20;

  private final Connection connection;
  private final Tap tap;
  private final Map<Integer, BodyReader> bodies = new TreeMap<>(); // by stream
  private boolean isPayloadDue; // Netty writes a long payload of a WebSocket after its header
  private int nextStream = 1; // HTTP/1 has no streams, and answers in order

  // Null unless the connection speaks HTTP/2.
  private Http2HeadersDecoder decoder;
  private ByteBuf frames;
  private ByteBuf block;

  HeadReader(Connection connection, Tap tap) {
    this.connection = connection;
    this.tap = tap;
  }

  /** Looks at written bytes, and leaves them as they are. */
  void read(ByteBuf bytes) {
    if (decoder == null && beginsWithSettings(bytes)) {
      connection.protocol = Protocol.HTTP;
      decoder = new DefaultHttp2HeadersDecoder(false, Integer.MAX_VALUE);
      frames = Unpooled.buffer();
      block = Unpooled.buffer();
    }
    if (decoder == null) {
      readFirstLine(bytes);
    } else {
      frames.writeBytes(bytes, bytes.readerIndex(), bytes.readableBytes());
      readFrames();
    }
  }

  /** The writer is the first to close the connection. */
  void onClose() {
    bodies.keySet().forEach(this::cutOff);
  }

  /** A body that its reader has cancelled before does not count as cut off. */
  private void cutOff(int stream) {
    if (connection.resetStreams.add(stream) && bodies.containsKey(stream)) {
      bodies.get(stream).cutOff();
    }
  }

  private void readFirstLine(ByteBuf bytes) {
    int length = bytes.bytesBefore(Math.min(bytes.readableBytes(), MAX_LINE_BYTES), (byte) '\r');
    String line = bytes.toString(bytes.readerIndex(), Math.max(0, length), ISO_8859_1);
    String[] words = line.split(" ", 3);
    if (words.length == 3 && words[0].startsWith("HTTP/1.") && isStatus(words[1])) {
      int status = Integer.parseInt(words[1]);
      beginBody(tap.onAnswer(nextStream, status), bytes);
      nextStream += status < 200 ? 0 : 1;
      connection.protocol = status == 101 ? Protocol.WEB_SOCKET : Protocol.HTTP;
    } else if (words.length == 3 && words[2].startsWith("HTTP/1.")) {
      beginBody(tap.onRequest(nextStream++, new Event.Request(words[0], words[1])), bytes);
    } else if (line.equals("PRI * HTTP/2.0")) {
      connection.protocol = Protocol.HTTP;
    } else if (connection.protocol == Protocol.HTTP) {
      readBody(HTTP_1, bytes.slice());
    } else if (bytes.isReadable()) {
      int count = Math.min(bytes.readableBytes(), Event.Payload.MAX_BYTES);
      byte[] start = ByteBufUtil.getBytes(bytes, bytes.readerIndex(), count);
      boolean isFrame = connection.protocol == Protocol.WEB_SOCKET && count > 1 && !isPayloadDue;
      isPayloadDue = isFrame && (start[1] & 0x7F) > 125 && count <= 10;
      if (!isPayloadDue) {
        tap.onOther(isFrame ? frame(start) : Event.Payload.of(bytes));
      }
    }
  }

  private static boolean isStatus(CharSequence word) {
    return word != null && STATUS.matcher(word).matches();
  }

  /** The bytes begin with this head of HTTP/1. */
  private void beginBody(HttpLog.Message head, ByteBuf bytes) {
    String text = bytes.toString(ISO_8859_1);
    int blankLine = text.indexOf("\r\n\r\n");
    int length = blankLine < 0 ? text.length() : blankLine + 4;
    String headers = text.substring(0, length).toLowerCase(Locale.ROOT);
    Framing framing = headers.contains("\ntransfer-encoding:")
        ? Framing.CHUNKS
        : headers.contains("\ncontent-length:") ? Framing.LENGTH : Framing.END_OF_STREAM;
    BodyReader body = new BodyReader(tap, head, framing);
    Matcher declared = LENGTH.matcher(headers);
    if (head.event() instanceof Event.Answer answer && answer.hasNoBody()) {
      body.endAfter(0);
    } else if (framing != Framing.CHUNKS) { // without a length, a close is its proper end
      body.endAfter(declared.find() ? Long.parseLong(declared.group(1)) : 0);
    }
    bodies.put(HTTP_1, body);
    readBody(HTTP_1, bytes.slice().skipBytes(length));
  }

  private void readBody(int stream, ByteBuf bytes) {
    if (bodies.containsKey(stream)) {
      bodies.get(stream).read(bytes);
    }
  }

  /** A frame of a WebSocket (RFC 6455 §5.2). */
  private static Event frame(byte[] start) {
    int length = start[1] & 0x7F;
    int mask = length < 126 ? 2 : length == 126 ? 4 : 10;
    int payload = start[1] < 0 ? mask + 4 : mask;
    for (int i = payload; payload > mask && i < start.length; i++) {
      start[i] ^= start[mask + (i - payload) % 4];
    }
    ByteBuf rest = Unpooled.wrappedBuffer(start).skipBytes(Math.min(payload, start.length));
    return switch (start[0] & 0xF) {
      case 8 ->
        new Event.Remark(
            "WebSocket close", rest.isReadable(2) ? " " + rest.readUnsignedShort() : "");
      case 9 -> new Event.Remark("WebSocket ping");
      case 10 -> new Event.Remark("WebSocket pong");
      default ->
        new Event.Payload(rest.toString(ISO_8859_1), start.length == Event.Payload.MAX_BYTES);
    };
  }

  /** Each side of HTTP/2 begins with this frame (RFC 9113 §3.4). */
  private static boolean beginsWithSettings(ByteBuf bytes) {
    int at = bytes.readerIndex();
    return bytes.readableBytes() >= FRAME_HEADER_BYTES
        && bytes.getUnsignedMedium(at) == bytes.readableBytes() - FRAME_HEADER_BYTES
        && bytes.getShort(at + 3) == Http2FrameTypes.SETTINGS << 8
        && bytes.getInt(at + 5) == 0;
  }

  private void readFrames() {
    while (frames.readableBytes() >= FRAME_HEADER_BYTES + nextFrameLength()) {
      int length = frames.readUnsignedMedium();
      byte type = frames.readByte();
      byte flags = frames.readByte();
      int stream = frames.readInt();
      ByteBuf payload = frames.readSlice(length);
      boolean isPromise = type == Http2FrameTypes.PUSH_PROMISE;
      if (isPromise || type == Http2FrameTypes.HEADERS || type == Http2FrameTypes.CONTINUATION) {
        int padding = (flags & PADDED) == 0 ? 0 : payload.readUnsignedByte();
        int promised = isPromise ? payload.readInt() : stream;
        payload.skipBytes((flags & PRIORITY) == 0 ? 0 : 5);
        block.writeBytes(payload, payload.readableBytes() - padding);
        if ((flags & END_HEADERS) != 0) {
          readBlock(promised);
        }
      } else if (type == Http2FrameTypes.DATA) {
        int padding = (flags & PADDED) == 0 ? 0 : payload.readUnsignedByte();
        readBody(stream, payload.readSlice(payload.readableBytes() - padding));
      }
      if (type == Http2FrameTypes.RST_STREAM) {
        cutOff(stream);
        bodies.remove(stream);
      } else if ((flags & END_STREAM) != 0 && bodies.containsKey(stream)) {
        bodies.remove(stream).endAfter(0);
      }
    }
    frames.discardSomeReadBytes();
  }

  private int nextFrameLength() {
    return frames.isReadable(3) ? frames.getUnsignedMedium(frames.readerIndex()) : 0;
  }

  private void readBlock(int stream) {
    try {
      Http2Headers headers = decoder.decodeHeaders(stream, block);
      Framing framing = headers.contains("content-length") ? Framing.LENGTH : Framing.END_OF_STREAM;
      if (isStatus(headers.status())) {
        int status = Integer.parseInt(headers.status().toString());
        bodies.put(stream, new BodyReader(tap, tap.onAnswer(stream, status), framing));
      } else if (headers.method() != null) {
        CharSequence target = headers.path() == null ? headers.authority() : headers.path();
        var request = new Event.Request(headers.method().toString(), String.valueOf(target));
        bodies.put(stream, new BodyReader(tap, tap.onRequest(stream, request), framing));
      }
    } catch (Http2Exception undecodable) {
      tap.onOther(new Event.Remark("HTTP/2 headers"));
    }
    block.clear();
  }
}
