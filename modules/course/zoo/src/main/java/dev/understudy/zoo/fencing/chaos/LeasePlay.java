package dev.understudy.zoo.fencing.chaos;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject.Play;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.scenario.FencingOperator;
import dev.understudy.fencing.scenario.Leader;
import dev.understudy.zoo.fencing.chaos.LeaseAct.Delay;
import dev.understudy.zoo.fencing.chaos.LeaseAct.Replace;
import dev.understudy.zoo.fencing.chaos.LeaseAct.Sleep;
import java.time.Duration;
import java.util.List;

/** One run of {@link LeaseSubject}. */
final class LeasePlay implements Play {
  private static final String ONE_HOLDER = "L3 at most one leader holds the lease";
  private static final String NOT_AFTER_STOP = "L1 a lease is not granted to a leader once stopped";
  private static final String NO_OLD_WRITE = "L2 a storage accepts no write of an old epoch";

  private final Cluster cluster;
  private final Sometimes sometimes;
  private final FencingOperator operator;
  private long late; // the number of the fault that delays writes

  LeasePlay(LeaseSubject subject, Cluster cluster, List<String> servers, Sometimes sometimes) {
    this.cluster = cluster;
    this.sometimes = sometimes;
    Duration length = LeaseSubject.LENGTH;
    cluster.start(() -> subject.servers().apply(length), servers.toArray(String[]::new));
    cluster.attach(subject.storages(), "storage");
    int counted = subject.counting().applyAsInt(servers.size());
    LeaseSubject.LEADERS.forEach(
        leader -> cluster.join(leader, subject.leaders().of(servers, counted, length)));
    cluster.begin(new Fault.Drift("alice", 0.96)); // the worst that the margin covers
    operator = cluster.join("operator", new FencingOperator(servers, counted / 2 + 1));
    replace();
  }

  private void replace() {
    int next = LeaseSubject.LEADERS.indexOf(operator.state().leader()) + 1;
    operator.replaceBy(LeaseSubject.LEADERS.get(next % LeaseSubject.LEADERS.size()));
  }

  @Override
  public void act(Record act) {
    switch ((LeaseAct) act) {
      case Sleep sleep -> cluster.pause(sleep.leader(), sleep.length());
      case Delay delay -> {
        cluster.end(late);
        Traffic writes = new Traffic(delay.leader(), "storage", "");
        late = cluster.begin(new Fault.Delay(writes, delay.length(), delay.length(), 0));
      }
      case Replace _ -> replace();
    }
  }

  @Override
  public void check() {
    List<String> holders = LeaseSubject.LEADERS.stream().filter(this::mayAct).toList();
    InvariantBroken.unless(holders.size() < 2, ONE_HOLDER, () -> holders + " do");
    FencingOperator.State order = cluster.state("operator", FencingOperator.State.class);
    if (order.isFenced()) {
      holders.forEach(holder -> InvariantBroken.unless(
          holder.equals(order.leader()),
          NOT_AFTER_STOP,
          () -> holder + " holds one in epoch " + order.epoch() + " of " + order.leader()));
    }
    int overwritten = storage().overwritten();
    InvariantBroken.unless(overwritten == 0, NO_OLD_WRITE, () -> overwritten + " were accepted");
  }

  private boolean mayAct(String leader) {
    return cluster.state(leader, Leader.State.class).mayAct();
  }

  private FencedStorage.State storage() {
    return cluster.state("storage", FencedStorage.State.class);
  }

  @Override
  public void judge(List<String> core) {
    cluster.end(late);
    replace();
    new Within(cluster, Duration.ofSeconds(10))
        .until(this::isWritten, "L7 a new leader writes once all is healed");
    check();
    sometimes.saw(LeaseSubject.LEADS);
    LeaseSubject.LEADERS.forEach(leader -> sometimes.saw(
        LeaseSubject.REFUSED, cluster.state(leader, Leader.State.class).refused()));
  }

  private boolean isWritten() {
    long epoch = operator.state().epoch();
    return storage().accepted().stream().anyMatch(write -> write.epoch() == epoch);
  }
}
