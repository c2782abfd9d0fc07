package dev.understudy.cluster;

/** The sender of {@link Cluster#tell}. It has a lane in the trace, and ignores all answers. */
final class Outsider extends Node {
  @Override
  protected Handlers handlers() {
    Handlers handlers = Handlers.of();
    handlers.table.ignoreAll();
    return handlers;
  }
}
