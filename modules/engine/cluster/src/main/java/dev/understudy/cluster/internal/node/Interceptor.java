package dev.understudy.cluster.internal.node;

/** Stands between one node and the network. It sees neither the node's replies nor its guest's messages. */
public interface Interceptor {
  /** Lets everything pass. */
  Interceptor NONE = (from, message) -> message;

  /** The message that the node's handler gets in place of this one; null to drop it. */
  Object inbound(String from, Object message);

  /** False to drop a message that the node sends. */
  default boolean maySend(String to, Record message) {
    return true;
  }
}
