package dev.understudy.distributed;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.distributed.FaultMessage.Condition;
import dev.understudy.distributed.FaultMessage.Cut;
import dev.understudy.distributed.FaultMessage.Heal;
import dev.understudy.distributed.FaultMessage.Inspect;
import dev.understudy.distributed.FaultMessage.Kill;
import dev.understudy.distributed.FaultMessage.Pause;
import dev.understudy.distributed.FaultMessage.Resume;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets clients of the cluster inject faults into the member of this process, as a teacher does in
 * class.
 */
final class FaultNode extends Node {
  /** The name of this node is that of the member with this suffix. */
  static final String SUFFIX = "/faults";

  private static final Duration TO_ANSWER = Duration.ofMillis(200);

  private final Cluster here;
  private final String member;
  private final Supplier<Condition> condition;
  private final Consumer<String> end;

  FaultNode(Cluster here, String member, Supplier<Condition> condition, Consumer<String> end) {
    this.here = here;
    this.member = member;
    this.condition = condition;
    this.end = end;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(FaultMessage.class)
        .on(Inspect.class, (client, question) -> answer())
        .on(Pause.class, (client, order) -> after(() -> here.pause(member)))
        .on(Resume.class, (client, order) -> after(() -> here.resume(member)))
        .on(Cut.class, (client, order) -> after(() -> here.cut(member, order.to())))
        .on(Heal.class, (client, order) -> after(here::heal))
        .on(Kill.class, this::onKill)
        .answers(Condition.class);
  }

  private void onKill(String client, Kill order) {
    answer();
    setTimer("kill", TO_ANSWER, () -> end.accept("./lab cluster kill has killed it"));
  }

  private void after(Runnable fault) {
    fault.run();
    answer();
  }

  private void answer() {
    reply(condition.get());
  }

  @Override
  public Record state() {
    return condition.get();
  }
}
