package dev.understudy.blueprint;

import dev.understudy.election.BullyNode;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Mode;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

/** One of the 24 designs, in the words of the table. */
record Combination(String mode, String election, String fence) {
  private static final Duration TIMEOUT = Duration.ofMillis(300);

  static Stream<Combination> all() {
    return Stream.of("async", "quorum", "sync")
        .flatMap(mode -> Stream.of("bully", "Raft")
            .flatMap(election -> Stream.of("none", "STONITH", "lease", "epoch")
                .map(fence -> new Combination(mode, election, fence))));
  }

  /** Each mode, election and fence at least once. */
  static Stream<Combination> four() {
    return Stream.of(
        new Combination("quorum", "bully", "STONITH"),
        new Combination("quorum", "Raft", "lease"),
        new Combination("sync", "Raft", "epoch"),
        new Combination("async", "bully", "none"));
  }

  Blueprint blueprint() {
    return blueprint(TIMEOUT);
  }

  Blueprint blueprint(Duration timeout) {
    Blueprint plain = Blueprint.of(
        Mode.valueOf(mode.toUpperCase(Locale.ROOT)),
        () -> election.equals("bully") ? new BullyNode(timeout) : new RaftNode(timeout));
    return fence.equals("none")
        ? plain
        : plain.fencedBy(FenceKind.valueOf(fence.toUpperCase(Locale.ROOT)));
  }

  @Override
  public String toString() {
    return mode + ", " + election + ", " + fence;
  }
}
