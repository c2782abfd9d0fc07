package dev.understudy.quorum.suite;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.quorum.Change.Copy;
import dev.understudy.quorum.QuorumMessage.Found;
import dev.understudy.quorum.QuorumMessage.Read;
import dev.understudy.quorum.QuorumMessage.Store;
import dev.understudy.quorum.Version;

/**
 * An owner that has no copies and stores none. As between processes, the version in its answers is
 * equal to {@link Version#NONE}, but another object.
 */
final class EmptyOwner extends Node {
  record State() {}

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Read.class, this::onRead).answers(Store.class);
  }

  private void onRead(String coordinator, Read read) {
    reply(new Found(new Copy(read.key(), null, new Version(0, "", 0), 0)));
  }

  @Override
  public State state() {
    return new State();
  }
}
