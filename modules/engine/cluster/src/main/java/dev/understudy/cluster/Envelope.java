package dev.understudy.cluster;

import dev.understudy.cluster.internal.node.NodeWorld;

/**
 * A message on its way.
 *
 * @param id unique in a cluster; a duplicate has the id of the original
 * @param from the name of the sender
 * @param to the name of the receiver
 * @param answers the id of the message that this one answers, or 0
 * @param message the content, an immutable record
 */
public record Envelope(long id, String from, String to, long answers, Object message) {

  /** Separates the name of a concurrent client from the number of one of its lanes. */
  static final String LANE = NodeWorld.SESSION + "lane";

  /** The client's session in a name. A concurrent client sends under one name for each lane. */
  public static String withoutLane(String name) {
    int lane = name.indexOf(LANE);
    return lane < 0 ? name : name.substring(0, lane);
  }

  /** The node in the name of a sender or receiver, which may be that of one of its sessions. */
  public static String nodeOf(String name) {
    int session = name.indexOf(NodeWorld.SESSION);
    return session < 0 ? name : name.substring(0, session);
  }
}
