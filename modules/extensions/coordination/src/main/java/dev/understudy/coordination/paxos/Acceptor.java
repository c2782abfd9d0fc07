package dev.understudy.coordination.paxos;

/** Remembers the highest ballot that it has promised, and what it accepted last. Both are durable. */
public final class Acceptor {
  /** A value that was accepted in a ballot; the value is null if there was none. */
  public record Accepted(int ballot, String value) {}

  private int promised;
  private Accepted accepted = new Accepted(0, null);

  /** Phase 1: promises to accept nothing of a lower ballot. Returns null if it promised a higher one. */
  public Accepted prepare(int ballot) {
    if (ballot <= promised) {
      return null;
    }
    promised = ballot;
    return accepted;
  }

  /** Phase 2: accepts the value, unless it has promised a higher ballot meanwhile. */
  public boolean accept(int ballot, String value) {
    if (ballot < promised) {
      return false;
    }
    promised = ballot;
    accepted = new Accepted(ballot, value);
    return true;
  }
}
