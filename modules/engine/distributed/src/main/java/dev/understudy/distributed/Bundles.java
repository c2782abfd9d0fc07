package dev.understudy.distributed;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Sends the envelopes that an event loop has for one process as one message, once the loop has done
 * its current work. A message on the clustered event bus costs several times as much as an envelope.
 * Envelopes for a process keep their order. Any thread may add them.
 */
final class Bundles {
  private static final byte MARK = 2; // a single envelope begins with 1, its version
  private static final int MOST_BYTES = 256 << 10; // a longer envelope travels alone

  /** Sends bytes to a process, with these headers. */
  @FunctionalInterface
  interface Wire {
    Future<Void> write(String process, Buffer bytes, Map<String, String> headers);
  }

  private record Part(Buffer envelope, Consumer<Throwable> onFailure) {}

  private static final class Bundle {
    final Map<String, String> headers;
    final List<Part> parts = new ArrayList<>();
    int length = 1;

    Bundle(Map<String, String> headers) {
      this.headers = headers;
    }
  }

  private final Wire wire;

  // Guarded by this.
  private final Map<String, List<Bundle>> waiting = new LinkedHashMap<>(); // by process
  private final Set<Thread> due = new HashSet<>(); // so that no loop waits for a busy one

  Bundles(Wire wire) {
    this.wire = wire;
  }

  /** Sends an envelope soon. If it cannot leave, {@code onFailure} gets the cause. */
  synchronized void add(
      String process, Buffer envelope, Map<String, String> headers, Consumer<Throwable> onFailure) {
    List<Bundle> bundles = waiting.computeIfAbsent(process, first -> new ArrayList<>());
    Bundle last = bundles.isEmpty() ? null : bundles.get(bundles.size() - 1);
    int length = Integer.BYTES + envelope.length();
    if (last == null || !last.headers.equals(headers) || last.length + length > MOST_BYTES) {
      last = new Bundle(headers);
      bundles.add(last);
    }
    last.parts.add(new Part(envelope, onFailure));
    last.length += length;
    Context loop = Context.isOnEventLoopThread() ? Vertx.currentContext() : null;
    if (loop == null) {
      flush();
    } else if (due.add(Thread.currentThread())) {
      loop.runOnContext(later -> flush());
    }
  }

  /** Sends all that waits. */
  synchronized void flush() {
    due.remove(Thread.currentThread());
    Map<String, List<Bundle>> leaving = new LinkedHashMap<>(waiting);
    waiting.clear();
    leaving.forEach((process, bundles) -> bundles.forEach(bundle -> write(process, bundle)));
  }

  private void write(String process, Bundle bundle) {
    Buffer bytes = bundle.parts.get(0).envelope();
    if (bundle.parts.size() > 1) {
      bytes = Buffer.buffer(bundle.length).appendByte(MARK);
      for (Part part : bundle.parts) {
        bytes.appendInt(part.envelope().length()).appendBuffer(part.envelope());
      }
    }
    wire.write(process, bytes, bundle.headers)
        .onFailure(cause -> bundle.parts.forEach(part -> part.onFailure().accept(cause)));
  }

  /**
   * The envelopes in a message.
   *
   * @throws IllegalArgumentException if it is a bundle that is cut off
   */
  static List<Buffer> split(Buffer message) {
    if (message.length() <= 1 || message.getByte(0) != MARK) {
      return List.of(message);
    }
    List<Buffer> envelopes = new ArrayList<>();
    for (int at = 1; at < message.length(); ) {
      int begin = at + Integer.BYTES;
      int length = begin > message.length() ? -1 : message.getInt(at);
      if (length < 1 || length > message.length() - begin || message.length() > MOST_BYTES) {
        throw new IllegalArgumentException("a bundle of envelopes that is cut off or too long");
      }
      at = begin + length;
      envelopes.add(message.slice(begin, at));
    }
    return envelopes;
  }
}
