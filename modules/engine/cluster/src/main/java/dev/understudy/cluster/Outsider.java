package dev.understudy.cluster;

import dev.understudy.cluster.internal.codec.RecordWalk;
import dev.understudy.cluster.internal.control.Members;

/** The sender of {@link Cluster#tell}. It has a lane in the trace, and ignores all answers. */
final class Outsider extends Node {
  static void join(Members members, String name) {
    if (members.find(name) == null) {
      members.joinForGood(name, new Outsider());
    }
  }

  static void tell(Members members, String from, String to, Record message) {
    members.checkKnown(to);
    join(members, from);
    Node sender = members.get(from).lastStarted().verticle();
    Record copy = (Record) RecordWalk.copyOf(message); // it waits for a turn
    sender.begin(_ -> sender.send(to, copy));
  }

  @Override
  protected Handlers handlers() {
    Handlers handlers = Handlers.of();
    handlers.table.ignoreAll();
    return handlers;
  }
}
