package dev.understudy.sockets.internal.traffic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** A message, or something else that a report tells or a fault can follow. */
public sealed interface Event {
  /** What it shares with its repetitions, from the general to the particular. It has no ids. */
  List<String> kind();

  /** Its text in a report. */
  String words();

  /** The request to which it belongs, or null. */
  default Request request() {
    return null;
  }

  /** The head of an HTTP request. Its kind is the method, followed by the parts of the target. */
  record Request(String method, String target) implements Event {
    @Override
    public List<String> kind() {
      return join(List.of(method), Ids.partsOfTarget(target));
    }

    @Override
    public String words() {
      return method + " " + target;
    }

    @Override
    public Request request() {
      return this;
    }
  }

  /** The head of an HTTP answer. {@code request} is null if none was open. */
  record Answer(int status, Request request) implements Event {
    /** True if another answer to the same request follows. */
    boolean isInterim() {
      return status < 200 && status != 101;
    }

    /** Whatever its headers say (RFC 9112 §6.3). */
    boolean hasNoBody() {
      return status == 204
          || status == 304
          || (request != null && request.method().equals("HEAD"));
    }

    @Override
    public List<String> kind() {
      return join(List.of("answer", "" + status), request == null ? List.of() : request.kind());
    }

    @Override
    public String words() {
      return status + (request == null ? "" : " " + request.target());
    }
  }

  /** A part of the streamed body of a request or an answer. */
  record Chunk(Event head, Payload payload) implements Event {
    @Override
    public List<String> kind() {
      return join(head.kind(), payload.kind());
    }

    @Override
    public String words() {
      return payload.words();
    }

    @Override
    public Request request() {
      return head.request();
    }
  }

  /** The first bytes of a frame of a WebSocket or of any other write, one in each character. */
  record Payload(String start, boolean isCut) implements Event {
    static final int MAX_BYTES = 60;

    static Payload of(ByteBuf bytes) {
      int count = Math.min(bytes.readableBytes(), MAX_BYTES);
      return new Payload(
          bytes.toString(bytes.readerIndex(), count, ISO_8859_1), count == MAX_BYTES);
    }

    @Override
    public List<String> kind() {
      return join(List.of("payload"), Ids.otherWords(start));
    }

    /** Text stays text, and each other byte becomes an escape such as {@code \x00}. */
    @Override
    public String words() {
      StringBuilder text = new StringBuilder();
      for (int i = 0; i < start.length() && text.length() < MAX_BYTES; i++) {
        char next = start.charAt(i);
        boolean isText = next >= ' ' && next <= '~';
        boolean isBreak = next == '\r' || next == '\n';
        text.append(
            isText ? next : isBreak ? ' ' : "\\x" + HexFormat.of().toHexDigits((byte) next));
      }
      return "'" + text.toString().strip() + (isCut ? "…'" : "'");
    }
  }

  /** A message on the event bus of the world. */
  record BusMessage(String address) implements Event {
    @Override
    public List<String> kind() {
      return join(List.of("bus"), Ids.otherWords(address));
    }

    @Override
    public String words() {
      return address;
    }
  }

  /** The end of an attempt to connect. */
  record Connect(String server, int port, Result result) implements Event {
    /** How it ended. */
    public enum Result {
      ACCEPTED("accepted"),
      REFUSED("refused"),
      TIMED_OUT("timed out");

      public final String words;

      Result(String words) {
        this.words = words;
      }
    }

    @Override
    public List<String> kind() {
      return List.of("connect", result.name());
    }

    @Override
    public String words() {
      return result == Result.ACCEPTED ? "connects to " + server + ":" + port : "connect";
    }
  }

  /** The end of a connection. {@code cause} is null if the node's own code has closed it. */
  record Close(String peer, String cause) implements Event {
    @Override
    public List<String> kind() {
      return cause == null ? List.of("close") : List.of("close", cause);
    }

    @Override
    public String words() {
      return cause == null
          ? "closes its connection to " + peer
          : "loses its connection to " + peer + ": " + cause;
    }
  }

  /** A piece of blocking code. */
  record Blocking() implements Event {
    @Override
    public List<String> kind() {
      return List.of("blocking");
    }

    @Override
    public String words() {
      return "blocking code";
    }
  }

  /** Anything else, such as a ping or a warning. Its repetitions differ only in the detail. */
  record Remark(String topic, String detail) implements Event {
    public Remark(String topic) {
      this(topic, "");
    }

    @Override
    public List<String> kind() {
      return List.of("remark", topic);
    }

    @Override
    public String words() {
      return topic + detail;
    }
  }

  private static List<String> join(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
