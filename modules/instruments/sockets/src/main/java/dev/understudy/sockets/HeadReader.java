package dev.understudy.sockets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersDecoder;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Finds the heads of HTTP messages in one direction of a connection, and labels them: "POST /pay",
 * "200 /pay". It relies on Netty, which begins a new buffer for each head of HTTP/1.
 */
final class HeadReader {
  private static final int MAX_LINE_BYTES = 8192;
  private static final int FRAME_HEADER_BYTES = 9; // RFC 9113 §4.1
  private static final int END_HEADERS = 0x4;
  private static final int PADDED = 0x8;
  private static final int PRIORITY = 0x20;

  private final Map<Integer, String> openRequests; // their paths, by stream
  private final Consumer<String> onHead;
  private int nextStream = 1; // HTTP/1 has no streams, and answers in order

  // Null unless the connection speaks HTTP/2.
  private Http2HeadersDecoder decoder;
  private ByteBuf frames;
  private ByteBuf block;

  HeadReader(Map<Integer, String> openRequests, Consumer<String> onHead) {
    this.openRequests = openRequests;
    this.onHead = onHead;
  }

  /** Looks at written bytes, and leaves them as they are. */
  void read(ByteBuf bytes) {
    if (decoder == null && beginsWithSettings(bytes)) {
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
    if (length <= 0) {
      return;
    }
    String[] words = bytes.toString(bytes.readerIndex(), length, ISO_8859_1).split(" ", 3);
    if (words.length == 3 && words[0].startsWith("HTTP/1.")) {
      onAnswer(nextStream, words[1]);
      nextStream += words[1].startsWith("1") ? 0 : 1;
    } else if (words.length == 3 && words[2].startsWith("HTTP/1.")) {
      onRequest(nextStream++, words[0], words[1]);
    }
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
        onAnswer(stream, headers.status().toString());
      } else if (headers.method() != null) {
        CharSequence target = headers.path() == null ? headers.authority() : headers.path();
        onRequest(stream, headers.method().toString(), String.valueOf(target));
      }
    } catch (Http2Exception undecodable) {
      onHead.accept("HTTP/2 headers");
    }
    block.clear();
  }

  private void onRequest(int stream, String method, String path) {
    openRequests.put(stream, path);
    onHead.accept(method + " " + path);
  }

  private void onAnswer(int stream, String status) {
    boolean isInterim = status.startsWith("1") && !status.equals("101");
    String path = isInterim ? openRequests.get(stream) : openRequests.remove(stream);
    onHead.accept(path == null ? status : status + " " + path);
  }
}
