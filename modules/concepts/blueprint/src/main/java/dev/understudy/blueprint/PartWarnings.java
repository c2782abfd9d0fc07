package dev.understudy.blueprint;

import dev.understudy.cluster.protocol.NodeAccess;
import dev.understudy.raft.RaftNode;
import java.time.Duration;
import java.util.function.Supplier;

/** Tells the user which election or fence keeps a member from taking over. */
final class PartWarnings {
  private static final Duration FIRST_ROLE = Duration.ofSeconds(4); // before awaitLeader gives up

  private final ElectedReplica member;
  private final NodeAccess node;

  private String lastMiss = ""; // volatile: what a fence has failed to do

  PartWarnings(ElectedReplica member) {
    this.member = member;
    this.node = NodeAccess.of(member);
  }

  /** Warns if the election of a new cluster reports no role that a member understands. */
  void awaitFirstRole(Class<?> election, Supplier<String> role) {
    if (member.epoch() == BlueprintBackups.EPOCH) {
      node.setTimer("first role", FIRST_ROLE, () -> checkRole(election, role.get()));
    }
  }

  /**
   * If no member has reported a role, one warning is enough. Raft has none to report until its first
   * term, which a fault can delay for any time.
   */
  private void checkRole(Class<?> election, String role) {
    boolean isUsual = member.isElected() || role.matches("(?i)follower|.*candidate");
    boolean owesRole = member.rank() == 0 && !RaftNode.class.isAssignableFrom(election);
    if (member.epoch() == BlueprintBackups.EPOCH && (role.isEmpty() ? owesRole : !isUsual)) {
      warn("its election " + election.getName() + " has reported "
          + (role.isEmpty() ? "no role" : "the role '" + role + "'")
          + ": call traceRole(\"leader\", term) when it wins, and"
          + " traceRole(\"follower\", term) when it starts or steps down");
    }
  }

  /** A fence has failed. Once a member has led, the likely cause is a fault, and a remark is enough. */
  void missed(String fence, String symptom) {
    OwnParts own = member.design.own();
    boolean isFirst =
        lastMiss.isEmpty() && member.epochAt(member.lastIndex()) <= BlueprintBackups.EPOCH;
    lastMiss = own.nameOf(fence, member.design.times()) + " " + symptom;
    if (own.has(fence) && isFirst && member.hasWon()) {
      warn(lastMiss);
    } else {
      node.trace("fence: " + lastMiss);
    }
  }

  String lastMiss() {
    return lastMiss;
  }

  private void warn(String cause) {
    String warning = "'" + node.self() + "' knows no leader, and " + cause;
    node.trace(warning);
    System.getLogger(Blueprint.class.getName()).log(System.Logger.Level.WARNING, warning);
  }
}
