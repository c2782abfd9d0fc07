package dev.understudy.sockets.internal.tcp;

/** What travels on a connection. A disturbance of the network sees it as the body of a message. */
sealed interface Segment {
  /** Opens, confirms, ends or aborts a connection. */
  enum Control implements Segment {
    SYN,
    SYN_ACK,
    FIN,
    RESET
  }

  /** A fragment of the stream. */
  @SuppressWarnings("ArrayRecordComponent") // segments are never compared
  record Data(byte[] bytes) implements Segment {}

  /** The receiver has read this many bytes, so the sender may send as many more. */
  record Credit(int bytes) implements Segment {}
}
