package dev.understudy.lab.processes;

import dev.understudy.blueprint.FenceKind;
import dev.understudy.cluster.RecordCodec;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ProcessOutlet;
import dev.understudy.distributed.RunningMember;
import dev.understudy.service.OperatorClient;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The outlet of the process {@code power}. It starts a member again that it has switched off, and tells
 * commands what it has done since its own start.
 */
final class RebootingOutlet {
  /** The order that {@link #report} answers. */
  static final String REPORT = "/outlet";

  private static final long SECONDS_OFF = 2;
  private static final Duration TO_ANSWER = Duration.ofSeconds(3);
  private static final RecordCodec CODEC = new RecordCodec();

  /** How far the last order for a member has come. */
  enum Step {
    UNCONFIRMED,
    FOUND_OFF,
    RESTARTING,
    RESTARTED,
    NOT_RESTARTED
  }

  /** What it has done to one member, with its last line about that in the log. */
  record Target(int timesKilled, Step step, String remark) {}

  /** The members that it was ordered to switch off, by name. */
  record Report(SortedMap<String, Target> targets) {
    boolean isAt(Step step, String member) {
      return targets.containsKey(member) && targets.get(member).step() == step;
    }
  }

  private final Path data;
  private final Consumer<String> log;
  private final ProcessOutlet outlet;

  // Guarded by this.
  private final SortedMap<String, Target> targets = new TreeMap<>();
  private String ordered = ""; // the member that the outlet's remarks are about
  private boolean hasKilled;

  RebootingOutlet(Path data, Consumer<String> log) {
    this.data = data;
    this.log = log;
    outlet = new ProcessOutlet(data, member -> hasKilled = true, this::onRemark);
  }

  /** Asks the power switch of the cluster in this folder. If none tells, there are no targets. */
  static Report reportOf(Path data) {
    Report none = new Report(new TreeMap<>());
    String power = FenceKind.STONITH.node();
    if (!ClusterFile.read(data).attached().contains(power)
        || RunningMember.find(data, power).isEmpty()) {
      return none;
    }
    try {
      return OperatorClient.ask(data, power, REPORT, "", TO_ANSWER)
          .map(json -> CODEC.decode(Buffer.buffer(json), Report.class))
          .orElse(none);
    } catch (IllegalArgumentException noCredentialOrEarlierRelease) {
      return none;
    }
  }

  synchronized String report() {
    return CODEC.encode(new Report(targets)).toString();
  }

  /** As {@link ProcessOutlet#switchOff}. */
  synchronized boolean switchOff(String member) {
    targets.putIfAbsent(member, new Target(0, Step.UNCONFIRMED, ""));
    ordered = member;
    hasKilled = false;
    boolean isOff = outlet.switchOff(member);
    Target target = targets.get(member);
    if (hasKilled) {
      targets.put(member, new Target(target.timesKilled() + 1, Step.RESTARTING, target.remark()));
      CompletableFuture.delayedExecutor(SECONDS_OFF, TimeUnit.SECONDS)
          .execute(() -> reboot(member));
    } else if (target.step() != Step.RESTARTING) { // another leader may order the same meanwhile
      update(member, isOff ? Step.FOUND_OFF : Step.UNCONFIRMED, target.remark());
    }
    return isOff;
  }

  private void onRemark(String remark) {
    log.accept(remark);
    update(ordered, targets.get(ordered).step(), remark);
  }

  private void reboot(String member) {
    Step step = Step.RESTARTED;
    String remark = "has started " + member + " again";
    try {
      Processes.inBackground(data).start(member);
    } catch (RuntimeException failed) { // also if somebody was quicker, or has stopped the cluster
      step = Step.NOT_RESTARTED;
      remark = "has not started " + member + " again: " + failed.getMessage();
    }
    log.accept(remark);
    update(member, step, remark);
  }

  private synchronized void update(String member, Step step, String remark) {
    targets.put(member, new Target(targets.get(member).timesKilled(), step, remark));
  }
}
