package dev.understudy.sockets.internal.search;

import dev.understudy.sockets.internal.agent.Agent;
import dev.understudy.sockets.internal.traffic.Warnings;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What the runs of a search have tried, and why their verdict may mislead. */
final class Tally {
  private final Set<String> idleTargets = new TreeSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final RequestTable table = new RequestTable();
  private final boolean hasTargets;
  private long faults;
  private long aimedFaults;
  private long requests;
  private long answers;
  private long otherMessages;

  Tally(List<SearchPlan.Target> targets) {
    hasTargets = !targets.isEmpty();
    targets.stream()
        .filter(SearchPlan.Target::needsTraffic)
        .forEach(target -> idleTargets.add(target.node()));
  }

  void add(WorldRun<?> run) {
    faults += run.faults.size();
    aimedFaults += run.aimedFaults;
    requests += run.inside.log().requests;
    answers += run.inside.log().answers;
    otherMessages += run.inside.log().otherMessages;
    warnings.addAll(run.inside.warnings().all());
    idleTargets.removeAll(run.busyTargets);
    table.add(run.requests);
  }

  void addRehearsal(WorldRun<?> run) {
    warnings.addAll(run.inside.warnings().all());
    table.addRehearsal(run.requests);
  }

  List<String> rows() {
    return table.lines();
  }

  String counts() {
    return "In all there were " + faults + " faults (" + aimedFaults
        + " just after a step of their target), "
        + requests + " requests and " + answers + " answers"
        + (otherMessages == 0 ? "." : " over HTTP, and " + otherMessages + " other messages.");
  }

  /** What the runs should have tested, and have not. */
  List<String> untested() {
    if (!hasTargets && requests + otherMessages == 0) {
      return List.of(
          "no node sent anything to another: start a client in the set-up, and add faults(...)");
    }
    return idleTargets.stream()
        .map(node -> "'" + node + "' never served or sent anything in the time of the faults, so"
            + " they tested nothing: start a client that calls it. If it needs none, add"
            + " .allowingIdle(\"" + node + "\") after faults(...)")
        .toList();
  }

  /** Also logs them, because a test that passes prints no report. */
  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    all.addAll(table.warnings());
    all.forEach(Warnings::logOnce);
    all.addAll(Agent.unchangedClasses()); // the agent has printed these
    return all.stream().map(warning -> "Warning: " + warning + ".").toList();
  }
}
