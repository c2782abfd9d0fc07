package dev.understudy.lab.processes;

import dev.understudy.blueprint.FenceKind;
import dev.understudy.lab.processes.RebootingOutlet.Target;
import dev.understudy.service.OperatorClient;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** Says what the storage and the fences of a blueprint have done, and why a takeover waits. */
record FenceStatus(ClusterFaults faults, Consumer<String> out) {
  private static final Duration TO_ANSWER = Duration.ofSeconds(3);

  /** Takes the roles of the processes that answer, by name. */
  void print(Map<String, String> roles) {
    for (String name : faults.list().attached()) {
      if (!roles.containsKey(name)) {
        out.accept(name + " does not answer, and a leader may need it: "
            + (faults.isMissing(name) ? faults.howToStart(name) : "resume it, or start it"));
      } else if (name.equals(FenceKind.STONITH.node())) {
        RebootingOutlet.reportOf(faults.data()).targets().forEach(this::printTarget);
      } else if (roles.get(name).equals(BlueprintProcess.ATTACHED) && faults.isOfThisFolder(name)) {
        printSummary(name);
      }
    }
  }

  private void printSummary(String name) {
    try {
      OperatorClient.ask(faults.data(), name, BlueprintProcess.summaryOrderOf(name), "", TO_ANSWER)
          .ifPresent(out);
    } catch (IllegalArgumentException noCredential) {
      out.accept(name + " does not tell what it has done, because " + noCredential.getMessage());
    }
  }

  private void printTarget(String member, Target target) {
    if (target.timesKilled() > 0) {
      out.accept("so far, STONITH has switched " + member + " off "
          + (target.timesKilled() == 1 ? "once" : target.timesKilled() + " times"));
    }
    String latest = switch (target.step()) {
      case UNCONFIRMED ->
        "a takeover waits until " + member + " is known to be off. The power switch "
            + target.remark();
      case FOUND_OFF ->
        "at a takeover, the power switch has found " + member + " off, and left it so";
      case RESTARTING -> "the power switch is starting " + member + " again";
      case RESTARTED, NOT_RESTARTED -> "the power switch " + target.remark();
    };
    out.accept(latest);
  }
}
