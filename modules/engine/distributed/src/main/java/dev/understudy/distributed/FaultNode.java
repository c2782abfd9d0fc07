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
  private final MemberProcess process;

  FaultNode(Cluster here, String member, MemberProcess process) {
    this.here = here;
    this.member = member;
    this.process = process;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(FaultMessage.class)
        .on(Inspect.class, (client, question) -> answer())
        .on(Pause.class, (client, order) -> after(() -> here.pause(member)))
        .on(Resume.class, (client, order) -> after(() -> here.resume(member)))
        .on(Cut.class, (client, order) -> after(() -> process.cut(order.to())))
        .on(Heal.class, (client, order) -> after(process::heal))
        .on(Kill.class, this::onKill)
        .answers(Condition.class);
  }

  private void onKill(String client, Kill order) {
    answer();
    setTimer("kill", TO_ANSWER, () -> process.end("./lab cluster kill has killed it"));
  }

  private void after(Runnable fault) {
    fault.run();
    answer();
  }

  private void answer() {
    reply(process.condition());
  }

  @Override
  public Record state() {
    return process.condition();
  }
}
