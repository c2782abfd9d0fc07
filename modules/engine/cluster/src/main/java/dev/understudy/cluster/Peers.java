package dev.understudy.cluster;

import java.util.List;

/** The other members when a node started. Missing a later one matters only if the node reads them. */
final class Peers {
  private final String node;
  final List<String> names; // for pictures, whose look is no reason for a warning
  private final boolean isWithoutMembers;
  private final Warnings warnings;
  private volatile boolean isRead;
  private volatile String lacking; // null while the names are complete

  Peers(String node, List<String> names, boolean isWithoutMembers, Warnings warnings) {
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

  void lack(String laterMember) {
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
