package dev.understudy.sockets.internal.tcp;

import dev.understudy.sim.Network;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * One direction of a connection. Segments arrive once and in order. A segment that the network
 * loses holds up all later ones until a retransmission gets through. So does one whose
 * acknowledgement cannot come back, once the sender has waited for it. The waits are those of Linux.
 */
final class Sender {
  private static final long FIRST_WAIT_NANOS = Duration.ofMillis(200).toNanos();
  private static final long FIRST_SYN_WAIT_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long MAX_WAIT_NANOS = Duration.ofMinutes(2).toNanos();
  private static final int MAX_RETRIES = 15; // about a quarter of an hour
  private static final int MAX_SYN_RETRIES = 6; // about two minutes

  /** Without any delay, time would stand still during an endless exchange on one host. */
  private static final long MIN_DELAY_NANOS = 20_000;

  private final Socket from;
  private final Socket to;
  private final Hosts hosts;
  private final Queue<Segment> unsent = new ArrayDeque<>();
  private Runnable cancelRetransmission; // null unless the stream is stalled
  private Runnable cancelAckTimeout; // null unless it waits for an acknowledgement in vain
  private boolean isAckOverdue;
  private int retries;
  private long lastArrivalNanos;

  Sender(Socket from, Socket to) {
    this.from = from;
    this.to = to;
    hosts = from.host.hosts;
  }

  void send(Segment segment) {
    unsent.add(segment);
    if (cancelRetransmission == null) {
      transmit();
    }
  }

  /** Gives up all that is not on the wire yet. */
  void discard() {
    unsent.clear();
    isAckOverdue = false;
    if (cancelAckTimeout != null) {
      cancelAckTimeout.run();
      cancelAckTimeout = null;
    }
    if (cancelRetransmission != null) {
      cancelRetransmission.run();
      endStall();
    }
  }

  private void transmit() {
    if (isAckOverdue) {
      if (hosts.isCut(to.host, from.host) || hosts.isCut(from.host, to.host)) {
        stall();
        return;
      }
      isAckOverdue = false;
      retries = 0;
    }
    while (!unsent.isEmpty()) {
      Network.Fate fate = hosts.fate(from.host, to.host, unsent.peek());
      if (fate.dropped() != null) {
        if (retries == 0) {
          from.outgoing().onStall(fate.dropped());
        }
        stall();
        return;
      }
      Segment segment = unsent.remove();
      long now = hosts.nowNanos();
      long arrival = now + Math.max(MIN_DELAY_NANOS, fate.delayNanos());
      lastArrivalNanos = Math.max(lastArrivalNanos, arrival);
      hosts.later(lastArrivalNanos - now, () -> arrive(segment));
      boolean needsAck = segment instanceof Segment.Data || segment == Segment.Control.FIN;
      if (needsAck && cancelAckTimeout == null && hosts.isCut(to.host, from.host)) {
        cancelAckTimeout = hosts.later(FIRST_WAIT_NANOS, this::onAckTimeout);
      }
    }
  }

  /** What was sent until now has arrived, but the sender cannot know that. */
  private void onAckTimeout() {
    cancelAckTimeout = null;
    isAckOverdue = hosts.isCut(to.host, from.host);
    if (isAckOverdue && cancelRetransmission == null) {
      from.outgoing().onStall("a missing acknowledgement");
      retries = 1;
      stall();
    }
  }

  private void arrive(Segment segment) {
    // A server accepts a connection only when the client has answered its SYN-ACK.
    boolean isHalfOpen = segment == Segment.Control.SYN && hosts.isCut(to.host, from.host);
    if (!to.host.isDown() && !isHalfOpen) {
      retries = 0;
      to.receive(segment);
    } else if (from.isOpen()) {
      // One segment is enough, because after a restart the only possible answer is a reset.
      if (unsent.isEmpty()) {
        unsent.add(segment);
      }
      if (cancelRetransmission == null) {
        stall();
      }
    }
  }

  private void stall() {
    boolean isSyn = unsent.peek() == Segment.Control.SYN;
    long first = isSyn ? FIRST_SYN_WAIT_NANOS : FIRST_WAIT_NANOS;
    boolean isLast = retries >= (isSyn ? MAX_SYN_RETRIES : MAX_RETRIES);
    from.host.stalled.add(this);
    cancelRetransmission = hosts.later(Math.min(first << retries++, MAX_WAIT_NANOS), () -> {
      endStall();
      if (isLast) {
        discard();
        from.fail("Connection timed out");
      } else {
        transmit();
      }
    });
  }

  private void endStall() {
    cancelRetransmission = null;
    from.host.stalled.remove(this);
  }
}
