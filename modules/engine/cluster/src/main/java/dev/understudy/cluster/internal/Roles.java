package dev.understudy.cluster.internal;

import java.util.Locale;

/** What the course knows of the names of roles, besides {@code NodeView.isLeading}. */
public final class Roles {
  private Roles() {}

  /** True for the usual names of a node that does not lead. Any other name may mean a leader. */
  public static boolean isSubordinate(String role) {
    return switch (role.toLowerCase(Locale.ROOT)) {
      case "follower", "learner", "backup", "replica", "standby", "secondary" -> true;
      case "candidate", "pre-candidate" -> true;
      default -> false;
    };
  }
}
