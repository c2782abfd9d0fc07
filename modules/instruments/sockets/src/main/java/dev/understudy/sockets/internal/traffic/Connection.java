package dev.understudy.sockets.internal.traffic;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What the two {@link Tap taps} of a connection know of it. */
public final class Connection {
  enum Protocol {
    UNKNOWN,
    HTTP,
    WEB_SOCKET
  }

  final int number;
  final Map<Integer, HttpLog.Message> openRequests = new TreeMap<>(); // by stream
  final Set<Integer> resetStreams = new TreeSet<>(); // by either end
  Protocol protocol = Protocol.UNKNOWN;
  boolean isClosed; // by the code of either end
  boolean hasLostAReader; // also by a kill or a crash

  Connection(int number) {
    this.number = number;
  }
}
