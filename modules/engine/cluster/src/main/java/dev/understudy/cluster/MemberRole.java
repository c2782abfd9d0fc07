package dev.understudy.cluster;

/**
 * The role of a node, as {@link Cluster#onRole} reports it.
 *
 * @param name what the node last traced, such as "leader", "coordinator" or "follower"; "up" until it
 *     traces a role, and "down" while it does not run
 * @param epoch the term or epoch that it traced with the role; 0 if it has none
 */
public record MemberRole(String name, long epoch) {

  /**
   * True if the node believes that it leads, whatever its protocol calls that. One that was replaced
   * believes so until it finds out, so guard its writes with the {@link #epoch}.
   */
  public boolean isLeading() {
    return NodeView.isLeading(name);
  }
}
