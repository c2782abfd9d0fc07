package dev.understudy.museum.suite;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.List;

/**
 * Asynchronous replicas, and an operator who promotes a leader on request. They are judged as if
 * they kept every acknowledged write, which they do not.
 */
public final class AsyncReplicas implements KeyValueProtocol {
  /** The operator's name. */
  public static final String OPERATOR = "operator";

  @Override
  public List<Class<?>> messages() {
    return List.of(ReplicationMessage.class);
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3);
  }

  @Override
  public List<String> helpers() {
    return List.of(OPERATOR);
  }

  @Override
  public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    cluster.start(() -> new LogReplica(Mode.ASYNC), nodes.toArray(String[]::new));
    Operator operator = cluster.join(OPERATOR, new Operator());
    return new Members() {
      @Override
      public Object content(String node) {
        return state(node).data();
      }

      @Override
      public void help(String helper, Duration delay) {
        operator.promoteAfter(delay);
      }

      @Override
      public void recover(List<String> core) {
        if (core.stream().noneMatch(node -> state(node).isLeader())) {
          operator.promoteAfter(Duration.ZERO);
        }
      }

      private LogReplica.State state(String node) {
        return cluster.state(node, LogReplica.State.class);
      }
    };
  }
}
