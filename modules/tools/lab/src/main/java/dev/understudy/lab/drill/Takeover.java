package dev.understudy.lab.drill;

import dev.understudy.failover.drill.AutomaticFailover;
import dev.understudy.failover.drill.Deployment.Plan;
import dev.understudy.failover.drill.Detection;
import dev.understudy.failover.drill.FailoverDrill;
import dev.understudy.failover.drill.Fencing;
import dev.understudy.failover.drill.Rerouting;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.replication.Mode;
import dev.understudy.systems.RaftFailover;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options of a drill about the replacement of a failed leader. */
final class Takeover {
  /** The value of {@code --failover} that asks for an orchestrator. */
  static final String AUTOMATIC = "automatic";

  static final String RAFT = "raft";

  private static final Map<String, Detection> DETECTORS = new TreeMap<>(Map.of(
      "timeout", Detection.TIMEOUT,
      "checks", Detection.CHECKS,
      "phi", Detection.PHI,
      "quick", Detection.QUICK));

  @Option(
      names = "--failover",
      paramLabel = "WHO",
      description =
          "who replaces the leader: operator, a scripted one that reacts after about 3 s, or"
              + " automatic, an orchestrator with three observers; operator unless given")
  private String failover;

  @Option(
      names = "--detector",
      paramLabel = "KIND",
      description =
          "with --failover automatic: timeout (a heartbeat each second, 10 s), checks (every"
              + " 5 s, 3 in a row), phi (phi 8, a pause of 3 s allowed) or quick (0.5 s); timeout unless"
              + " given")
  private String detector;

  @Option(
      names = "--fence",
      paramLabel = "KIND",
      description = "with --failover automatic: none, epoch, lease, stonith, stonith-that-lies,"
          + " stonith-that-lies-and-epoch, witness or no-witness; epoch unless given. The last two have"
          + " two replicas: use them with --mode async, as a quorum of two is both")
  private String fence;

  /** The protocol that replaces its leader itself; empty if a scripted operator does this. */
  Optional<FailoverDrill.Protocol> protocol(String mode) {
    boolean isRaft = mode.equals(RAFT);
    boolean isAutomatic = AUTOMATIC.equals(failover);
    if (failover != null && !isAutomatic && !failover.equals("operator")) {
      throw new WrongInput("there is no failover '" + failover + "', only automatic, operator");
    }
    if (isRaft && failover != null) {
      throw new WrongInput("--mode raft elects its leaders itself: leave out --failover");
    }
    if (!isAutomatic && (detector != null || fence != null)) {
      throw new WrongInput((detector != null ? "--detector " + detector : "--fence " + fence)
          + " is for an orchestrator: "
          + (isRaft ? "leave it out with --mode raft" : "add --failover automatic"));
    }
    if (isRaft) {
      return Optional.of(new RaftFailover());
    }
    return isAutomatic ? Optional.of(automatic(mode)) : Optional.empty();
  }

  private FailoverDrill.Protocol automatic(String typed) {
    Mode mode = EnumNames.named("mode", typed, Mode.values());
    if (mode == Mode.SEMI_SYNC) {
      throw new WrongInput(
          "--failover automatic has no semi-sync: give --mode async, quorum or sync");
    }
    Detection detection = DETECTORS.get(detector == null ? "timeout" : detector);
    if (detection == null) {
      throw new WrongInput(
          "there is no detector '" + detector + "', only " + String.join(", ", DETECTORS.keySet()));
    }
    Fencing fencing =
        fence == null ? Fencing.EPOCH : EnumNames.named("fence", fence, Fencing.values());
    return new AutomaticFailover(
        new Plan(mode, fencing, detection, Rerouting.LOAD_BALANCER, Duration.ZERO));
  }

  /** These options as they were typed, each after a space. */
  String typed() {
    return (failover == null ? "" : " --failover " + failover)
        + (detector == null ? "" : " --detector " + detector)
        + (fence == null ? "" : " --fence " + fence);
  }
}
