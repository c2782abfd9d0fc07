package dev.understudy.replication.lesson;

import dev.understudy.cluster.Node;
import dev.understudy.replication.Mode;
import dev.understudy.replication.suite.LogShippingSuite;

/** Runs the suite of the exercise on log shipping with {@link LogReplica}. */
class LogReplicaLogShippingTest extends LogShippingSuite {
  @Override
  protected Node replica() {
    return new LogReplica(Mode.ASYNC);
  }

  @Override
  protected View view(Record state) {
    LogReplica.State seen = (LogReplica.State) state;
    return new View(seen.isLeader(), seen.log(), seen.commitIndex(), seen.data());
  }

  @Override
  protected Limits limits() {
    return new Limits(LogReplica.MAX_BATCH, LogReplica.MAX_IN_FLIGHT);
  }

  /** It sends one message per turn. */
  @Override
  protected int burst() {
    return LogReplica.MAX_BATCH;
  }
}
