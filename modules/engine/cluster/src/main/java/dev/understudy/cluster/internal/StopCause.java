package dev.understudy.cluster.internal;

/** An exception that stops a node, and knows whether that is a failure. */
public interface StopCause {
  /** True if an operator has asked for the stop, so that no log should call it an error. */
  boolean isIntended();
}
