package dev.understudy.zoo.coordination.chaos;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.cluster.Cluster;
import dev.understudy.coordination.WatchMessage;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import java.util.List;

/** The keys of coordination nodes under chaos: no change is lost, and they are linearizable. */
record CoordinationProtocol() implements KeyValueProtocol {
  @Override
  public List<Class<?>> messages() {
    return List.of(RaftMessage.class, WatchMessage.class);
  }

  @Override
  public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    cluster.start(LockSubject::node, nodes.toArray(String[]::new));
    return node -> cluster.state(node, RaftNode.State.class).data();
  }
}
