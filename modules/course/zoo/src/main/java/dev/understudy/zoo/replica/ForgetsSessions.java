package dev.understudy.zoo.replica;

import dev.understudy.replica.ReplicaRules;
import dev.understudy.replication.Mode;
import dev.understudy.storage.ExactlyOnceStore.Session;
import dev.understudy.zoo.replica.chaos.ShortLogged;
import java.util.SortedMap;
import java.util.TreeMap;

/** S1: restores a snapshot without its client sessions. */
public final class ForgetsSessions extends ShortLogged {
  public ForgetsSessions() {
    super(Mode.QUORUM, new ReplicaRules() {
      @Override
      protected SortedMap<String, Session> sessions(SortedMap<String, Session> sessions) {
        return new TreeMap<>();
      }
    });
  }
}
