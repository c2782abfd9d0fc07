package dev.understudy.blueprint;

import dev.understudy.activeactive.ActiveActiveMessage.Update;
import dev.understudy.blueprint.BlueprintDrill.Catastrophe;
import dev.understudy.blueprint.BlueprintDrill.Failure;
import dev.understudy.blueprint.BlueprintDrill.Impact;
import dev.understudy.blueprint.BlueprintDrill.Remedy;
import dev.understudy.blueprint.DrillWatch.Inventory;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.replication.ReplicationMessage.Append;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run of a {@link BlueprintDrill}: the clients write, something fails, and the service returns. */
final class DrillPlay {
  private static final Duration CALM = Duration.ofSeconds(1);
  private static final Duration RETURN = Duration.ofSeconds(3); // the victim's return costs too
  private static final Duration BACKUP_AGE = Duration.ofSeconds(3);

  private final BlueprintDrill drill;
  private final Cluster cluster;
  private final List<TraceEvent> events = Collections.synchronizedList(new ArrayList<>());
  private final DrillSites sites;
  private final DrillLoad load;
  private final DrillPerson person;
  private DrillWatch watch;

  // The failure, once it has begun.
  private long fault;
  private Duration began;

  DrillPlay(BlueprintDrill drill, Cluster cluster) {
    this.drill = drill;
    this.cluster = cluster;
    cluster.listen(event -> {
      if (DrillAudit.needs(event)) {
        events.add(event);
      }
    });
    watch = new DrillWatch(drill, cluster, cluster.members());
    sites = new DrillSites(cluster, watch.firstMember(), drill);
    load = new DrillLoad(cluster, sites);
    person = new DrillPerson(drill, cluster);
  }

  Impact play() {
    warmUp();
    Remedy remedy = drill.failure instanceof Catastrophe catastrophe
        ? strike(catastrophe)
        : failAndReturn((Failure) drill.failure);
    Inventory found = switch (remedy) {
      case AUTOMATIC -> {
        load.finish();
        yield watch.inventory(load.keys());
      }
      case PROMOTION -> person.promote(load.keys());
      case RESTORE -> person.restore(load.keys());
    };
    Optional<Inventory> foundWithLog =
        drill.failure == Catastrophe.BAD_DELETE && drill.blueprint.hasLeader()
            ? Optional.of(person.restoreToMistake(load.keys()))
            : Optional.empty();
    int overwritten = drill.blueprint.hasLeader()
        ? cluster.state(Blueprint.STORAGE, FencedStorage.State.class).overwritten()
        : 0;
    return new DrillAudit(List.copyOf(events), fault, began, began.plus(drill.faultTime()), found)
        .impact(cluster, overwritten, remedy, foundWithLog);
  }

  private void warmUp() {
    boolean hasDistances = !drill.sites().isEmpty();
    if (hasDistances) {
      sites.setLatencies(cluster);
    }
    awaitService();
    load.runFor(CALM);
    if (hasDistances && drill.blueprint.hasLeader()) {
      InvariantBroken.unless(
          cluster.leaders().contains(sites.victim),
          Guarantee.RECOVERY.promise,
          "the distance between the sites alone deposes the leader: give a longer timeout");
    }
  }

  // Failures that end

  private Remedy failAndReturn(Failure failure) {
    List<Long> lags = failure == Failure.SKEW ? List.of() : fallBehind();
    List<Long> faults = begin(faultsOf(failure));
    lags.forEach(cluster::end);
    if (failure == Failure.PAUSE && faults.size() > 1) {
      endAtRestart(faults.getFirst());
    }
    load.runFor(drill.faultTime());
    faults.forEach(cluster::end);
    load.runFor(RETURN);
    awaitService();
    return Remedy.AUTOMATIC;
  }

  private List<Fault> faultsOf(Failure failure) {
    return switch (failure) {
      case CRASH -> List.of(new Fault.Crash(sites.victim, null));
      case PARTITION -> List.of(sites.cutOffHome());
      case PAUSE -> pause();
      case SKEW -> List.of(new Fault.Skew(sites.victim, Duration.ofHours(1)));
    };
  }

  /**
   * A paused leader is deaf too, or chance would decide whether it hears of its successor before it
   * acts. With STONITH it is rebooted instead, and must hear again.
   */
  private List<Fault> pause() {
    Fault pause = new Fault.Pause(sites.victim);
    if (sites.others.isEmpty() || drill.blueprint.fences().contains(FenceKind.STONITH)) {
      return List.of(pause);
    }
    return List.of(new Fault.OneWay(sites.others, List.of(sites.victim)), pause);
  }

  /** A fence of the user's may reboot the paused leader too, which then hears again. */
  private void endAtRestart(long deafness) {
    cluster.listen(event -> {
      if (event instanceof TraceEvent.Started started && started.node().equals(sites.victim)) {
        cluster.end(deafness);
      }
    });
  }

  // Catastrophes

  private Remedy strike(Catastrophe catastrophe) {
    return switch (catastrophe) {
      case MACHINE_LOST -> lose(List.of(sites.victim));
      case SITE_LOST -> lose(sites.membersAtHome());
      case BAD_DELETE -> deleteEverything();
    };
  }

  private Remedy lose(List<String> lost) {
    List<Fault> losses = lost.stream().<Fault>map(Fault.PowerOff::new).toList();
    List<String> survivors =
        cluster.members().stream().filter(it -> !lost.contains(it)).toList();
    if (survivors.isEmpty()) {
      backUpAndGoOn();
      begin(losses);
      return Remedy.RESTORE;
    }
    List<Long> lags = fallBehind();
    begin(losses);
    lags.forEach(cluster::end);
    watch = new DrillWatch(drill, cluster, survivors);
    load.runFor(drill.faultTime());
    boolean isServed =
        watch.comesTrue(() -> load.isServedSince(began), load::runFor, drill.slowFailover());
    return isServed ? Remedy.AUTOMATIC : Remedy.PROMOTION;
  }

  /** The members replicate a delete like any other write, so afterwards no copy helps. */
  private Remedy deleteEverything() {
    backUpAndGoOn();
    began = cluster.now();
    watch.settle();
    watch.execute(DrillAudit.OPERATOR, load.keys(), Command.Delete::new);
    Map<String, String> left = watch.inventory(load.keys()).data();
    InvariantBroken.unless(
        left.isEmpty(), "a deleted key is gone", () -> left.size() + " keys are still there");
    return Remedy.RESTORE;
  }

  private void backUpAndGoOn() {
    load.finish();
    person.backUp();
    load.runFor(BACKUP_AGE);
    load.finish();
  }

  // Steps of both

  /** The last member lags most, because a bully election will choose it. */
  private List<Long> fallBehind() {
    List<String> laggards = sites.laggards();
    int last = Math.max(0, laggards.size() - 1);
    List<Long> faults = new ArrayList<>(withhold(laggards.subList(last, laggards.size())));
    load.runFor(drill.lag().dividedBy(2));
    faults.addAll(withhold(laggards.subList(0, last)));
    load.runFor(drill.lag().dividedBy(2));
    return faults;
  }

  private List<Long> withhold(List<String> receivers) {
    String type = (drill.blueprint.hasLeader() ? Append.class : Update.class).getSimpleName();
    return receivers.stream()
        .map(to -> cluster.begin(new Fault.Loss(new Fault.Traffic(sites.victim, to, type), 1)))
        .toList();
  }

  private List<Long> begin(List<Fault> faults) {
    began = cluster.now();
    List<Long> numbers = faults.stream().map(cluster::begin).toList();
    fault = numbers.getFirst();
    return numbers;
  }

  private void awaitService() {
    Duration since = cluster.now();
    watch.await(
        () -> load.isServedSince(since), load::runFor, "a client has no write acknowledged");
  }
}
