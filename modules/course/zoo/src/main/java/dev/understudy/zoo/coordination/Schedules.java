package dev.understudy.zoo.coordination;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Script;
import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.zoo.coordination.chaos.LockAct.Delay;
import java.time.Duration;

/** Schedules in which what a broken twin needs happens often. */
final class Schedules {
  private Schedules() {}

  /** Clients often do not hear that a request was done. */
  static Schedule lostAnswers(Subject subject, long seed) {
    Script script = new Script(subject, seed);
    for (String client : subject.bystanders()) {
      script.pass(200, 400).breaks(new Loss(new Traffic("", client, "Done"), 0.5), 1000);
    }
    return script.pass(1000, 1500).of(3);
  }

  /** What a client sends arrives when its session has ended. */
  static Schedule lateRequests(Subject subject, long seed) {
    Script script = new Script(subject, seed);
    for (int round = 0; round < 2; round++) {
      for (String client : subject.bystanders()) {
        script.pass(300, 900).act(new Delay(client, Duration.ofMillis(900)));
      }
    }
    return script.pass(1000, 1500).of(3);
  }
}
