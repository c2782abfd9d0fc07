package dev.understudy.cluster.internal.node;

import dev.understudy.cluster.internal.diagnostics.Warnings;
import java.util.List;

/** The other members when a node started. Missing a later one matters only if the node reads them. */
public final class Peers {
  private final String node;
  public final List<String> names; // for pictures, whose look is no reason for a warning
  private final boolean isWithoutMembers;
  private final Warnings warnings;
  private volatile boolean isRead;
  private volatile String lacking; // null while the names are complete

  public Peers(String node, List<String> names, boolean isWithoutMembers, Warnings warnings) {
    this.node = node;
    this.names = names;
    this.isWithoutMembers = isWithoutMembers;
    this.warnings = warnings;
  }

  List<String> read() {
    if (!isRead) {
      isRead = true;
      check();
    }
    return names;
  }

  public void lack(String laterMember) {
    lacking = laterMember;
    check();
  }

  private void check() {
    if (isRead && isWithoutMembers) {
      warnings.noMembers(node);
    } else if (isRead && lacking != null) {
      warnings.unknownPeer(node, names, lacking);
    }
  }
}
