package dev.understudy.raft;

import dev.understudy.cluster.ValueCodec;

/** What a {@link RaftAdmin} asks of the leader. */
sealed interface Change {
  ValueCodec<Change> CODEC = ValueCodec.of(Change.class);

  /** The member that it is about. */
  String node();

  /** Adds a member that gets the log and is not counted. */
  record AddLearner(String node) implements Change {
    public AddLearner {
      checkName(node);
    }
  }

  /** Makes a learner a voter, as soon as it has caught up. */
  record Promote(String node) implements Change {
    public Promote {
      checkName(node);
    }
  }

  /** Removes a voter or a learner, which may be the leader. */
  record Remove(String node) implements Change {
    public Remove {
      checkName(node);
    }
  }

  /** Makes a voter the leader. */
  record HandOver(String node) implements Change {
    public HandOver {
      checkName(node);
    }
  }

  /** Changes nothing, and only asks for the members. */
  record None() implements Change {
    @Override
    public String node() {
      return "";
    }
  }

  private static void checkName(String node) {
    if (node == null || node.isBlank()) {
      throw new IllegalArgumentException("expected the name of a member, but got '" + node + "'");
    }
  }
}
