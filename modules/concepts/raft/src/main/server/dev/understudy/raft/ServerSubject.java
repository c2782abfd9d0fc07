package dev.understudy.raft;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.SessionMessage;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.sim.RandomStream;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@link RaftServer} under chaos. Either two operators change members and leaders at random, or disks are
 * lost and an operator replaces their nodes. Both together could cost the majority for good.
 */
public record ServerSubject(boolean losesDisks) implements Subject {
  private static final List<String> CUSTOMERS = List.of("alice", "bob", "carol");
  private static final List<String> OPERATORS = List.of("olga", "oscar");

  /** An operator does something. */
  record Act(String operator, int kind, int node) {}

  @Override
  public String name() {
    return losesDisks ? "raft-replacing" : "raft-changing";
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3, 4, 5);
  }

  @Override
  public List<String> bystanders() {
    return Stream.concat(CUSTOMERS.stream(), OPERATORS.stream()).toList();
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(
        RaftMessage.class, ServerMessage.class, ClientMessage.class, SessionMessage.class);
  }

  @Override
  public Budget budget() {
    Budget budget = Budget.all()
        .without(Fault.BitRot.class, "recovery cuts a rotten last record as if it were a torn one");
    return losesDisks ? budget : budget.without(Fault.DiskLost.class, "it may hit the only voter");
  }

  @Override
  public Class<?> acts() {
    return Act.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return new Act(random.pick(OPERATORS), random.nextInt(4), random.nextInt(60));
  }

  @Override
  public List<String> hopes() {
    return List.of(
        "writes",
        "reads",
        "snapshots installed",
        "transfers",
        losesDisks ? "admissions" : "voters changed");
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    return new Run(cluster, nodes, sometimes);
  }

  private final class Run implements Play {
    private final Cluster cluster;
    private final List<String> nodes;
    private final Sometimes sometimes;
    private final Group group;
    private Future<?> repair = Future.succeededFuture();

    Run(Cluster cluster, List<String> nodes, Sometimes sometimes) {
      this.cluster = cluster;
      this.nodes = nodes;
      this.sometimes = sometimes;
      group = new Group(cluster, nodes, nodes.size(), sometimes);
      bystanders().forEach(cluster::client);
      group.leader();
    }

    @Override
    public void act(Record record) {
      Act act = (Act) record;
      String node = nodes.get(act.node() % nodes.size());
      RaftAdmin admin = group.admin(act.operator());
      if (isIdle(act.operator()) && act.kind() == 0) {
        admin.transfer(node);
      } else if (isIdle(act.operator()) && !losesDisks) {
        count(act.kind() == 1 ? admin.remove(node) : admin.add(node));
      }
    }

    /** Also keeps up a steady load, which snapshots need. */
    @Override
    public void check() {
      group.check();
      CUSTOMERS.stream().filter(this::isIdle).forEach(group::take);
      group.leading().forEach(group::peek);
      repair();
    }

    /** Takes the next step to make every node a working voter; true if none is left. */
    private boolean repair() {
      if (!losesDisks || !repair.isComplete() || group.leading().isEmpty()) {
        return !losesDisks;
      }
      List<String> voters = group.nodes.get(group.leading().getFirst()).voters;
      for (String node : nodes) {
        if (!voters.contains(node) || group.nodes.get(node).status().isJoining()) {
          RaftAdmin admin = group.admin("olga");
          repair = count(voters.contains(node) ? admin.replace(node) : admin.add(node));
          return false;
        }
      }
      return true;
    }

    private Future<?> count(Future<?> change) {
      return change.onSuccess(_ -> sometimes.saw("voters changed"));
    }

    private boolean isIdle(String client) {
      return cluster.state(client, Client.State.class).waiting() == 0;
    }

    /** Ends the permanent faults too, because the schedule does not know who the voters are. */
    @Override
    public void judge(List<String> core) {
      cluster.heal();
      nodes.forEach(cluster::resume);
      for (String node : nodes) {
        if (!cluster.isRunning(node)) {
          cluster.begin(new Fault.Crash(node, null));
          cluster.restart(node);
        }
      }
      group.pass(500);
      group.await(() -> repair() && bystanders().stream().allMatch(this::isIdle));
      group.audit();
    }
  }
}
