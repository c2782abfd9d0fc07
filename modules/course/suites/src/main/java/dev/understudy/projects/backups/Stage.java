package dev.understudy.projects.backups;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.fault.Fault.Point;
import dev.understudy.projects.backups.BackupMessage.GetObject;
import dev.understudy.projects.backups.BackupMessage.PutObject;
import dev.understudy.projects.backups.History.Version;
import dev.understudy.projects.backups.Level.Move;
import dev.understudy.projects.backups.SlowVault.Item;
import dev.understudy.projects.backups.Workload.Load;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Plays the moves of one run. Most scenes end with a lost disk, which is the test of a backup. */
final class Stage {
  private static final int RECALL_LEVEL = 3;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration ALMOST_A_DAY = Contract.DAY.minusMillis(2); // timers round up

  final Run run;

  private final int level;
  private final Consumer<String> say;
  private final Aim aim;
  private final ClientTraffic traffic;
  private RandomStream random;
  private Duration suspect = Duration.ZERO; // a fault may have damaged the history of this time

  Stage(Cluster cluster, Supplier<Node> store, int level, Consumer<String> say) {
    this.level = level;
    this.say = say;
    run = new Run(cluster, store, say);
    aim = new Aim(run, say);
    traffic = new ClientTraffic(cluster, run, say);
    run.vault.maxBytes = level >= Level.BUDGET ? Contract.MAX_VAULT_BYTES : Long.MAX_VALUE;
  }

  void play(List<Move> moves) {
    for (int i = 0; i < moves.size(); i++) {
      Move move = moves.get(i);
      drawFrom(new RandomStream(move.seed(), "load"));
      traffic.setNearEnd(moves.stream().skip(i + 1L).mapToInt(Move::minutes).sum() < 48 * 60);
      run.workload.load = move.load();
      traffic.flow(Duration.ofMinutes(move.minutes()));
      drawFrom(new RandomStream(move.seed(), "scene"));
      scriptOf(move.scene()).run();
      aim.clear();
    }
  }

  private void drawFrom(RandomStream next) {
    random = next;
    traffic.drawFrom(next);
  }

  private Runnable scriptOf(Scene scene) {
    return switch (scene) {
      case NOTHING -> run::read;
      case CRASH -> this::crash;
      case CRASH_IN_A_WRITE -> this::crashInAWrite;
      case LOSS -> this::loss;
      case LOSS_WHEN_SAFE -> this::lossWhenSafe;
      case LOSS_IN_A_STREAM -> this::lossInAStream;
      case LOSS_AFTER_A_CRASH -> this::lossAfterACrash;
      case RECALLS -> this::recalls;
      case RECALLS_AFTER_A_PRUNING -> this::recallsAfterAPruning;
      case IDLE_DAY -> this::idleDay;
      case EMPTY_DAY -> this::emptyDay;
      case MISHAP_IN_AN_UPLOAD -> this::mishapInAnUpload;
      case MISHAP_IN_A_RESTORE -> this::mishapInARestore;
      case MISHAP_IN_A_PRUNING -> this::mishapInAPruning;
      case HOURS_OF_MISHAPS -> this::hoursOfMishaps;
      case HOURS_OF_LATE_REQUESTS -> this::hoursOfLateRequests;
      case LOSS_BEFORE_A_RETRY -> this::lossBeforeARetry;
      case CRASH_AFTER_PRUNINGS -> this::crashAfterPrunings;
      case BLOW_IN_A_RESTORE -> this::blowInARestore;
      case BLOW_IN_A_PRUNING -> this::blowInAPruning;
      case BLOW_IN_AN_UPLOAD -> this::blowInAnUpload;
      case CRASH_IN_BACKGROUND_WORK -> this::crashInBackgroundWork;
      case LARGEST_WRITES -> this::largestWrites;
      case WRITE_IN_A_CHECK -> this::writeInACheck;
      case ROT -> () -> rot(name -> aim.blow(Aim.changeOf(name), true));
      case ROT_AND_HOURLY_CRASHES -> () -> rot(name -> hourlyCrashes());
      case ROT_AND_LOST_GETS -> () -> rot(name -> aim.lose(new GetObject(name)::equals, () -> {}));
      case ROT_AND_LOST_PUTS -> () -> rot(name -> aim.lose(Aim.changeOf(name), () -> {}));
      case ROT_AND_CRASHES_AT_GETS -> () -> rot(name -> aim.crashesAt(new GetObject(name)::equals));
      case ROT_AND_CRASHES_AT_PUTS -> () -> rot(name -> aim.crashesAt(Aim.changeOf(name)));
      case ROT_OF_THE_NEWEST -> this::rotOfTheNewest;
      case ROT_AND_EARLY_LOSS -> this::rotAndEarlyLoss;
      case BAD_DELETE -> this::badDelete;
    };
  }

  private void crash() {
    traffic.burst();
    run.idle(Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(3000)));
    run.strike(false);
    armInATurn(3, "in the middle of its start");
    run.strike(false);
    run.disarm();
    audit();
  }

  private void crashInAWrite() {
    int changes = random.nextInt(3) == 0 ? Contract.MAX_CHANGES_PER_WRITE : 3;
    traffic.makeRoom(changes);
    armInATurn(3, "in the middle of a write");
    traffic.write(changes);
    run.disarm();
    audit();
  }

  private void loss() {
    traffic.burst();
    run.idle(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 1000 : 30_000)));
    loseDisk();
    aftershock();
  }

  private void lossWhenSafe() {
    traffic.burst();
    loseDiskWhenSafe();
  }

  /** The writes never pause, so a store that waits for a pause ships nothing. */
  private void lossInAStream() {
    int seconds = 4 + random.nextInt(6);
    int writes = 66 / seconds + 1;
    traffic.makeRoom(writes);
    for (int i = 0; i < writes; i++) {
      run.idle(Duration.ofSeconds(seconds));
      traffic.write(1);
    }
    loseDisk();
  }

  /** No new write reminds the store of those that it had not shipped. */
  private void lossAfterACrash() {
    traffic.burst();
    run.strike(false);
    loseDiskWhenSafe();
  }

  /** Writes just before and after a whole minute. */
  private void recalls() {
    traffic.makeRoom(2);
    Duration minute = run.minuteOf(run.now()).plus(MINUTE).plus(MINUTE);
    run.idleUntil(minute.minusMillis(100 + random.nextInt(800)), () -> false);
    traffic.write(1);
    run.idleUntil(minute.plusMillis(20 + random.nextInt(800)), () -> false);
    traffic.write(1);
    run.recall(minute);
    run.idle(Contract.SAFE_AFTER);
    run.strike(random.nextBoolean());
    run.recall(minute);
    audit();
  }

  /** The oldest minute is at risk when a pruning has just ended, and in its last seconds. */
  private void recallsAfterAPruning() {
    for (int i = 0; i < 3; i++) {
      await(aim.atPruning(random));
      run.idle(Duration.ofSeconds(20));
      run.recall(oldestMinute());
    }
    List<Version> day = run.history.since(oldestMinute());
    if (!day.isEmpty()) {
      Duration minute = run.minuteOf(day.get(0).done());
      run.idleUntil(minute.plus(ALMOST_A_DAY), () -> false);
      run.recall(minute);
    }
    loseDisk();
  }

  private void idleDay() {
    say.accept("the client writes nothing for more than a day");
    run.idle(Duration.ofHours(25 + random.nextInt(6)));
    run.strike(random.nextBoolean());
    audit();
    lossWhenSafe();
  }

  private void emptyDay() {
    while (!run.history.latest().state().isEmpty()) {
      traffic.makeRoom(Contract.MAX_CHANGES_PER_WRITE);
      traffic.delete(0, Contract.MAX_CHANGES_PER_WRITE);
    }
    loseDiskWhenSafe();
    idleDay();
  }

  private void mishapInAnUpload() {
    for (int i = 0; i < 6; i++) {
      traffic.makeRoom(ClientTraffic.BURST);
      aim.mishap(Aim.atUpload(random, 1 + i / 3), random);
      traffic.burst();
      run.idleUntil(run.now().plus(Contract.SAFE_AFTER), aim::hasHit);
      afterAMishap(i % 3);
    }
  }

  private void mishapInARestore() {
    traffic.burst();
    run.idle(Contract.SAFE_AFTER);
    for (int i = 0; i < 3; i++) {
      aim.mishap(aim.atRestore(random), random);
      loseDisk();
    }
    aftershock();
  }

  private void mishapInAPruning() {
    aim.mishap(aim.atPruning(random), random);
    trafficUntilHit();
    afterAMishap(random.nextInt(3));
  }

  private void hoursOfMishaps() {
    say.accept("for six hours, requests to the vault and their answers are often lost or late");
    aim.mishaps(new RandomStream(random.nextLong(), "mishaps"));
    traffic.flow(Duration.ofHours(6));
    lossWhenSafe();
  }

  /** The disk is lost if a late put undoes a newer request. */
  private void hoursOfLateRequests() {
    say.accept("for up to eight hours, puts and deletes often arrive 10 s late");
    aim.lateRequests();
    aim.blow(run.vault::isRelapse, true);
    trafficUntilHit();
    audit();
  }

  private void lossBeforeARetry() {
    traffic.makeRoom(1);
    aim.lossBeforeARetry(1 + random.nextInt(3) / 2);
    traffic.write(1);
    run.idleUntil(run.now().plus(MINUTE.multipliedBy(2)), aim::hasHit);
    aim.clear();
    audit();
  }

  /** The disk is lost if the store forgets how far it has pruned, and puts old contents again. */
  private void crashAfterPrunings() {
    run.idle(Duration.ofHours(2 + random.nextInt(4)));
    aim.blow(run.vault::isRelapse, true);
    run.strike(false);
    run.idleUntil(run.now().plus(Contract.HOUR), aim::hasHit);
    audit();
  }

  private void blowInARestore() {
    traffic.burst();
    run.idle(Contract.SAFE_AFTER);
    aim.blow(aim.atRestore(random), random.nextInt(4) == 0);
    loseDisk();
    aim.clear();
    for (int i = 0; i < 4; i++) {
      int records = i % 2 == 0 ? 3 : run.history.latest().state().size() + 1;
      armInATurn(records, "in the middle of a turn that writes to its new disk");
      loseDisk();
      run.disarm();
    }
    aftershock();
  }

  private void blowInAPruning() {
    for (int i = 0; i < 4; i++) {
      aim.blow(aim.atPruning(random), random.nextInt(4) > 0);
      trafficUntilHit();
      aim.clear();
      audit();
    }
    traffic.flow(Duration.ofMinutes(random.nextInt(120)));
    loseDiskWhenSafe();
  }

  private void blowInAnUpload() {
    traffic.makeRoom(ClientTraffic.BURST);
    aim.blow(Aim.atUpload(random, 4), random.nextInt(3) > 0);
    traffic.burst();
    run.idleUntil(run.now().plus(Contract.SAFE_AFTER), aim::hasHit);
    aim.clear();
    audit();
    lossWhenSafe();
  }

  private void crashInBackgroundWork() {
    for (Predicate<Record> cue : List.of(Aim.atUpload(random, 2), aim.atPruning(random))) {
      await(cue);
      armInATurn(2, "in the middle of a turn, after an answer of the vault");
      run.idle(MINUTE);
      run.disarm();
    }
    lossWhenSafe();
  }

  /** The largest write takes longest to upload and to prune, and is the most likely to be split. */
  private void largestWrites() {
    run.workload.load = Load.BULK;
    traffic.makeRoom(Contract.MAX_CHANGES_PER_WRITE);
    aim.blow(Aim.atUpload(random, 1), true);
    traffic.write(Contract.MAX_CHANGES_PER_WRITE);
    run.idle(Contract.HOUR);
    writeWithAMishap(Contract.MAX_CHANGES_PER_WRITE, Contract.MAX_CHANGES_PER_HOUR);
    run.idleUntil(run.history.latest().done().plus(Contract.DAY), () -> false);
    aim.watch(Aim.atUpload(random, 1), request -> say.accept("the vault executes " + request));
    run.idleUntil(run.now().plus(Contract.DAY), aim::hasHit);
    writeWithAMishap(1, Contract.MAX_CHANGES_PER_HOUR);
  }

  private void writeInACheck() {
    await(Aim.atCheck());
    writeWithAMishap(1, 1);
  }

  /** The uploads have their 60 s and no more, whatever else the store is doing. */
  private void writeWithAMishap(int firstChanges, int allChanges) {
    traffic.makeRoom(allChanges);
    aim.lose(request -> true, () -> {});
    traffic.write(firstChanges);
    for (int i = firstChanges; i < allChanges; i++) {
      traffic.write(1);
    }
    loseDiskWhenSafe();
    aim.clear();
  }

  /** An object rots just after it was checked. The trouble gets its name, and hinders the repair. */
  private void rot(Consumer<String> trouble) {
    Item rotten = beginRot(true);
    if (rotten != null) {
      awaitRepair(rotten, trouble, true);
    }
  }

  private void awaitRepair(Item rotten, Consumer<String> trouble, boolean mayRotAgain) {
    Duration began = run.now();
    Duration end = began.plus(Contract.REPAIR_LIMIT);
    trouble.accept(rotten.name());
    run.recall(Collections.max(List.of(oldestMinute(), run.minuteOf(rotten.since()))));
    if (random.nextBoolean()) {
      traffic.flow(end.minus(run.now()));
    }
    run.idleUntil(end, () -> false);
    aim.clear();
    Item current = run.vault.item(rotten.name());
    boolean isRepaired = !rotten.equals(current);
    boolean isCalm = isRepaired && run.crashedAt().compareTo(began) < 0;
    if (mayRotAgain && isCalm && current != null && !current.content().isEmpty()) {
      awaitRepair(aim.rot(current, random), name -> {}, false);
      return;
    }
    try {
      loseDisk();
    } catch (InvariantBroken broken) {
      String found = "the object " + rotten.name() + " has been rotten since "
          + StorylineRun.time(began) + ".\nSo the restore failed: " + broken.getMessage();
      throw isRepaired ? broken : new InvariantBroken(Contract.REPAIR, found).about(rotten.name());
    }
  }

  /** No write follows, so the object stays the last that a check reaches. */
  private void rotOfTheNewest() {
    traffic.makeRoom(1);
    traffic.write(1);
    await(PutObject.class::isInstance);
    run.vault.items().stream()
        .filter(item -> !item.content().isEmpty())
        .max(Comparator.comparing(Item::since))
        .ifPresent(item ->
            awaitRepair(aim.rot(item, random), name -> run.idle(Contract.REPAIR_LIMIT), false));
  }

  private void hourlyCrashes() {
    for (int hour = 0; hour < Contract.REPAIR_LIMIT.toHours(); hour++) {
      run.strike(false);
      run.idleUntil(run.crashedAt().plus(Contract.HOUR), () -> false);
    }
  }

  private void rotAndEarlyLoss() {
    Item rotten = beginRot(false);
    run.idle(Duration.ofSeconds(random.nextInt(120)));
    if (rotten != null && run.vault.items().contains(rotten)) {
      run.loseDiskAndBackup();
    }
  }

  private Item beginRot(boolean awaitsCheck) {
    traffic.flow(run.crashedAt().plus(Contract.HOUR).minus(run.now()));
    Item victim = aim.victim(random);
    if (victim != null && awaitsCheck) {
      await(new GetObject(victim.name())::equals);
      victim = run.vault.items().contains(victim) ? victim : aim.victim(random);
    }
    suspect = victim == null ? suspect : victim.since();
    return victim == null ? null : aim.rot(victim, random);
  }

  private void badDelete() {
    int later = random.nextBoolean() ? 5 : 0;
    int doomed = Contract.MAX_CHANGES_PER_WRITE - later;
    traffic.makeRoom(2 * Contract.MAX_CHANGES_PER_WRITE);
    run.idle(MINUTE.multipliedBy(2));
    Duration good = run.minuteOf(run.now().minusSeconds(1));
    int keys = run.history.latest().state().size();
    if (keys <= doomed) {
      return;
    }
    traffic.delete(random.nextInt(keys - doomed), doomed);
    for (int i = 0; i < later; i++) {
      run.idle(Contract.HOUR);
      traffic.write(1);
    }
    run.idle(Duration.ofHours(6L - later));
    if (random.nextInt(3) == 0) {
      loseDisk();
    }
    Duration bad = run.minuteOf(run.now());
    traffic.makeRoom(Contract.MAX_CHANGES_PER_WRITE);
    switch (random.nextInt(4)) {
      case 0 -> armInATurn(4, "in the middle of the rewind");
      case 1 -> aim.blow(Aim.atUpload(random, 3), true);
      default -> {}
    }
    run.rewind(good);
    run.idle(Contract.SAFE_AFTER);
    aim.clear();
    run.recall(bad);
    run.strike(false);
    loseDisk();
    run.recall(bad, good);
    if (!run.history.at(bad).equals(run.history.latest())) {
      run.idleUntil(bad.plus(ALMOST_A_DAY), () -> false);
      run.rewind(bad);
      loseDiskWhenSafe();
    }
  }

  /** Whatever the last fault left in the vault must not mix with new writes. */
  private void aftershock() {
    if (random.nextInt(3) > 0) {
      traffic.makeRoom(1);
      traffic.write(1);
    }
    if (random.nextInt(4) == 0) {
      run.strike(false);
    } else {
      loseDiskWhenSafe();
    }
  }

  /** A loss or a crash before the store can have noticed the mishap, or a loss when it must have. */
  private void afterAMishap(int ending) {
    run.idle(Duration.ofMillis(500 + random.nextInt(3000)));
    if (ending == 0) {
      loseDisk();
      aftershock();
      return;
    } else if (ending == 1) {
      run.strike(false);
    }
    loseDiskWhenSafe();
  }

  private void loseDiskWhenSafe() {
    run.idle(Contract.SAFE_AFTER);
    loseDisk();
  }

  private void loseDisk() {
    run.strike(true);
    audit();
  }

  private void armInATurn(int records, String when) {
    if (random.nextBoolean()) {
      run.arm(Point.BEFORE_FLUSH, 1, when);
    } else {
      run.arm(Point.AFTER_SAVE, 1 + random.nextInt(records), when);
    }
  }

  /** Recalls the oldest minute, and those around a recent write and around a random one. */
  private void audit() {
    if (level < RECALL_LEVEL) {
      return;
    }
    List<Version> day = run.history.since(run.now().minus(Contract.DAY));
    Duration any =
        day.isEmpty() ? run.now() : day.get(random.nextInt(day.size())).done();
    Duration recent = run.history.at(suspect.isZero() ? run.now() : suspect).done();
    run.recall(
        oldestMinute(),
        run.minuteOf(any).plus(random.nextBoolean() ? MINUTE : Duration.ZERO),
        run.minuteOf(recent),
        Collections.min(List.of(run.minuteOf(recent).plus(MINUTE), run.minuteOf(run.now()))));
    suspect = Duration.ZERO;
  }

  private Duration oldestMinute() {
    Duration edge = run.now().minus(Contract.DAY).plusSeconds(1);
    return run.minuteOf(edge.isNegative() ? Duration.ZERO : edge).plus(MINUTE);
  }

  /** Ordinary traffic until the vault executes this request. It leaves room for one change. */
  private void await(Predicate<Record> cue) {
    aim.watch(cue, request -> say.accept("the vault executes " + request));
    traffic.flow(Contract.REPAIR_LIMIT, aim::hasHit, 1);
  }

  private void trafficUntilHit() {
    traffic.flow(Duration.ofHours(8), aim::hasHit, 0);
  }
}
