package dev.understudy.testkit;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.internal.BlueprintAccess;
import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.raft.StateMachine;
import dev.understudy.sim.RandomStream;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A user's machine on a blueprint, with the commands and faults that it gets on {@code RaftServer}s. */
record DesignSubject<C, R, S>(
    MachineSubject<C, R, S> onRaft,
    Supplier<? extends StateMachine<C, R, S>> machines,
    Map<String, Predicate<S>> invariants,
    Blueprint design,
    Pace pace)
    implements Subject {
  private static final int MEMBERS = 3;
  private static final double SHARE_OF_CUTS = 0.1;

  sealed interface Act {}

  record Submit(String json) implements Act {}

  /** Random faults seldom leave a leader alone with its client until another member takes over. */
  record CutOffLeader() implements Act {}

  /** Plays the design once, to learn its pace. A design that cannot start throws here. */
  static <C, R, S> DesignSubject<C, R, S> of(
      MachineSubject<C, R, S> onRaft,
      Supplier<? extends StateMachine<C, R, S>> machines,
      Map<String, Predicate<S>> invariants,
      Blueprint design,
      boolean needsFailover) {
    Pace pace = Pace.of(design, onRaft.names().subList(0, sizeOf(design)), needsFailover);
    return new DesignSubject<>(onRaft, machines, invariants, design, pace);
  }

  private static int sizeOf(Blueprint design) {
    return BlueprintAccess.of(design).isOneServer() ? 1 : MEMBERS;
  }

  /** All members come back in the end, because SYNC, for one, does not serve without a member. */
  Schedule fit(Schedule drawn) {
    return pace.fit(drawn.withForGood(List.of()));
  }

  @Override
  public String name() {
    return design + (BlueprintAccess.of(design).hasOwnParts() ? ", with parts of your own" : "");
  }

  @Override
  public List<Integer> sizes() {
    return List.of(sizeOf(design));
  }

  @Override
  public List<String> bystanders() {
    return onRaft.bystanders();
  }

  @Override
  public Budget budget() {
    return onRaft.budget();
  }

  @Override
  public Class<?> acts() {
    return Act.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return sizeOf(design) > 1 && random.chance(SHARE_OF_CUTS)
        ? new CutOffLeader()
        : new Submit(((MachineSubject.Submit) onRaft.drawAct(random)).json());
  }

  @Override
  public String words(Record act) {
    return act instanceof Submit submit
        ? onRaft.words(new MachineSubject.Submit(submit.json(), false))
        : "the leader, once there is one, is cut off until another leads, even past the healing";
  }

  @Override
  public List<String> hopes() {
    return onRaft.hopes();
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    return new DesignRun<>(this, design.start(cluster, nodes.toArray(String[]::new)), sometimes);
  }
}
