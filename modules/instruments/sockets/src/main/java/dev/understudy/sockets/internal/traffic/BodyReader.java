package dev.understudy.sockets.internal.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the streamed parts of one HTTP body. A body of a known length that follows its head at once
 * has none: the head stands for the whole message.
 */
final class BodyReader {
  private static final long AT_ONCE_NANOS = 10_000_000;
  private static final Pattern CHUNK_SIZE = Pattern.compile("(\\p{XDigit}{1,15})[;\r]");

  /** How the end of a body is known. */
  enum Framing {
    LENGTH,
    CHUNKS,
    END_OF_STREAM
  }

  private final Tap tap;
  private final HttpLog.Message head;
  private final Framing framing;
  private long restOfChunkBytes;
  private long restBytes = Long.MAX_VALUE;

  BodyReader(Tap tap, HttpLog.Message head, Framing framing) {
    this.tap = tap;
    this.head = head;
    this.framing = framing;
    tap.onBody(head, HttpLog.Body.OPEN);
  }

  /** The body is whole after this many further bytes. */
  void endAfter(long bytes) {
    restBytes = bytes;
    if (restBytes <= 0) {
      tap.onBody(head, HttpLog.Body.WHOLE);
    }
  }

  void cutOff() {
    if (restBytes > 0) {
      tap.onBody(head, HttpLog.Body.CUT_OFF);
    }
  }

  /** Consumes the next bytes of the body. */
  void read(ByteBuf bytes) {
    endAfter(restBytes - bytes.readableBytes());
    if (framing == Framing.CHUNKS) {
      readChunks(bytes);
    } else if (framing == Framing.END_OF_STREAM || tap.ageNanos(head) > AT_ONCE_NANOS) {
      onPart(bytes);
    }
  }

  /** RFC 9112 §7.1. */
  private void readChunks(ByteBuf bytes) {
    while (bytes.isReadable()) {
      if (restOfChunkBytes > 0) {
        int count = (int) Math.min(restOfChunkBytes, bytes.readableBytes());
        restOfChunkBytes -= count;
        onPart(bytes.readSlice(count));
      } else {
        int end = bytes.bytesBefore((byte) '\n');
        int count = end < 0 ? bytes.readableBytes() : end + 1;
        Matcher size = CHUNK_SIZE.matcher(bytes.readCharSequence(count, ISO_8859_1));
        restOfChunkBytes = size.lookingAt() ? Long.parseLong(size.group(1), 16) : 0;
        if (size.lookingAt() && restOfChunkBytes == 0) {
          endAfter(0);
        }
      }
    }
  }

  private void onPart(ByteBuf bytes) {
    if (bytes.isReadable()) {
      tap.onOther(new Event.Chunk(head.event(), Event.Payload.of(bytes)));
    }
  }
}
