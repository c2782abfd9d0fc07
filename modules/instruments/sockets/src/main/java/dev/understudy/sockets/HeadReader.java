package dev.understudy.sockets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.understudy.sockets.Connection.Protocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersDecoder;
import java.util.HexFormat;

/**
 * Finds the heads of HTTP messages in one direction of a connection, and labels them: "POST /pay",
 * "200 /pay". It relies on Netty, which begins a new buffer for each head of HTTP/1 and each frame of
 * a WebSocket. Any other write is labelled with its first characters.
 */
final class HeadReader {
  private static final int MAX_LINE_BYTES = 8192;
  private static final int MAX_LABEL_BYTES = 60;
  private static final int FRAME_HEADER_BYTES = 9; // RFC 9113 §4.1
  private static final int END_HEADERS = 0x4;
  private static final int PADDED = 0x8;
  private static final int PRIORITY = 0x20;

  private final Connection connection;
  private final Tap tap;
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

  private void readFirstLine(ByteBuf bytes) {
    int length = bytes.bytesBefore(Math.min(bytes.readableBytes(), MAX_LINE_BYTES), (byte) '\r');
    String line = bytes.toString(bytes.readerIndex(), Math.max(0, length), ISO_8859_1);
    String[] words = line.split(" ", 3);
    if (words.length == 3 && words[0].startsWith("HTTP/1.")) {
      tap.onAnswer(nextStream, words[1]);
      nextStream += words[1].startsWith("1") ? 0 : 1;
      connection.protocol = words[1].equals("101") ? Protocol.WEB_SOCKET : Protocol.HTTP;
    } else if (words.length == 3 && words[2].startsWith("HTTP/1.")) {
      tap.onRequest(nextStream++, words[0], words[1]);
    } else if (line.equals("PRI * HTTP/2.0")) {
      connection.protocol = Protocol.HTTP;
    } else if (connection.protocol != Protocol.HTTP && bytes.isReadable()) {
      int count = Math.min(bytes.readableBytes(), MAX_LABEL_BYTES);
      byte[] start = ByteBufUtil.getBytes(bytes, bytes.readerIndex(), count);
      boolean isFrame = connection.protocol == Protocol.WEB_SOCKET && count > 1 && !isPayloadDue;
      isPayloadDue = isFrame && (start[1] & 0x7F) > 125 && count <= 10;
      if (!isPayloadDue) {
        tap.onOther(isFrame ? frame(start) : quoted(start, 0));
      }
    }
  }

  /** The label of a frame of a WebSocket (RFC 6455 §5.2). */
  private static String frame(byte[] start) {
    int length = start[1] & 0x7F;
    int mask = length < 126 ? 2 : length == 126 ? 4 : 10;
    int payload = start[1] < 0 ? mask + 4 : mask;
    for (int i = payload; payload > mask && i < start.length; i++) {
      start[i] ^= start[mask + (i - payload) % 4];
    }
    return switch (start[0] & 0xF) {
      case 8 ->
        "WebSocket close"
            + (start.length < payload + 2
                ? ""
                : " " + Unpooled.wrappedBuffer(start).getUnsignedShort(payload));
      case 9 -> "WebSocket ping";
      case 10 -> "WebSocket pong";
      default -> quoted(start, Math.min(payload, start.length));
    };
  }

  /** Text stays text, and each other byte becomes an escape such as {@code \x00}. */
  private static String quoted(byte[] start, int from) {
    StringBuilder text = new StringBuilder();
    for (int i = from; i < start.length && text.length() < MAX_LABEL_BYTES; i++) {
      boolean isText = start[i] >= ' ' && start[i] <= '~';
      boolean isBreak = start[i] == '\r' || start[i] == '\n';
      text.append(
          isText ? (char) start[i] : isBreak ? ' ' : "\\x" + HexFormat.of().toHexDigits(start[i]));
    }
    return "'" + text.toString().strip() + (start.length == MAX_LABEL_BYTES ? "…'" : "'");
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
      if (headers.status() != null) {
        tap.onAnswer(stream, headers.status().toString());
      } else if (headers.method() != null) {
        CharSequence target = headers.path() == null ? headers.authority() : headers.path();
        tap.onRequest(stream, headers.method().toString(), String.valueOf(target));
      }
    } catch (Http2Exception undecodable) {
      tap.onOther("HTTP/2 headers");
    }
    block.clear();
  }
}
