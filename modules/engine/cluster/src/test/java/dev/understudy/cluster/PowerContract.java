package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.fault.Fault;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** In every world a node can crash, power off, restart and reboot nodes. */
abstract class PowerContract {
  static final Duration DOWN = Duration.ofMillis(20);
  static final Duration LIMIT = Duration.ofSeconds(50);

  record Word(String text) {}

  /** Logs the words that it gets, and runs any code in a turn. */
  static class Machine extends Node {
    final List<String> words = new ArrayList<>();

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Word.class, (from, word) -> write(word.text()));
    }

    @Override
    protected void onStart() {
      loadLog(Word.class).forEach(word -> words.add(word.text()));
    }

    void write(String text) {
      words.add(text);
      append(new Word(text));
    }
  }

  @AutoClose
  Cluster cluster;

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster().start(Machine::new, "athens", "power", "storage");
  }

  Future<Void> inTurnOf(String name, Consumer<Machine> code) {
    Machine machine = (Machine) cluster.nodeOf(name);
    return machine.begin(done -> {
      code.accept(machine);
      done.complete();
    });
  }

  void order(Runnable code) {
    cluster.await(inTurnOf("power", power -> code.run()));
  }

  int starts(String name) {
    return cluster.world.change(() -> cluster.core.members.get(name).incarnation());
  }

  void awaitStart(String name, int number) {
    cluster.runUntil(() -> starts(name) == number && cluster.isRunning(name), LIMIT);
  }

  /** The words that a node has. Two more must reach it, of which a dead twin would take one. */
  List<String> wordsOf(String name) {
    List<String> probes = List.of("one", "two");
    probes.forEach(text -> cluster.tell("alice", name, new Word(text)));
    cluster.runUntil(
        () -> cluster.read(name, Machine.class, it -> it.words.containsAll(probes)), LIMIT);
    return cluster.read(
        name,
        Machine.class,
        it -> it.words.stream().filter(word -> !probes.contains(word)).toList());
  }

  /** Waits until the reboots that were ordered so far are due. */
  private void outlastReboots() {
    cluster.reboot("storage", DOWN.multipliedBy(2));
    awaitStart("storage", 2);
  }

  @Test
  @DisplayName("A restarted node has its data, and outlives the node that ordered the restart")
  void restart() {
    cluster.await(inTurnOf("athens", it -> it.write("kept")));
    order(() -> cluster.crash("athens"));
    assertThat(cluster.isRunning("athens")).isFalse();
    cluster.runFor(DOWN);
    order(() -> cluster.restart("athens"));
    awaitStart("athens", 2);
    cluster.crash("power");
    assertThat(wordsOf("athens")).containsExactly("kept");
  }

  @Test
  @DisplayName("After several power cuts in one turn only the last incarnation runs")
  void flicker() {
    order(() -> {
      for (int cut = 0; cut < 5; cut++) {
        cluster.end(cluster.begin(new Fault.PowerOff("athens")));
      }
    });
    awaitStart("athens", 6);
    assertThat(wordsOf("athens")).isEmpty();
  }

  @Test
  @DisplayName("A node is powered off in any state, however often, and one restart brings it back")
  void powerOff() {
    cluster.await(inTurnOf("athens", it -> it.write("kept")));
    List<Runnable> states = List.of(
        () -> {},
        () -> cluster.pause("athens"),
        () -> cluster.crash("athens"),
        () -> cluster.reboot("athens", Duration.ofHours(1)));
    for (Runnable state : states) {
      state.run();
      order(() -> cluster.powerOff("athens"));
      cluster.powerOff("athens");
      assertThat(cluster.isRunning("athens")).isFalse();
      cluster.restart("athens");
    }
    assertThat(cluster.core.faults.byNumber()).isEmpty();
    assertThat(wordsOf("athens")).containsExactly("kept");
  }

  @Test
  @DisplayName("The end of an earlier crash does not bring back a node that was powered off")
  void powerOffOutlastsCrash() {
    long crash = cluster.begin(new Fault.Crash("athens", null));
    cluster.powerOff("athens");
    cluster.end(crash);
    cluster.outsider("bob");
    cluster.powerOff("bob");
    cluster.powerOff("bob");
    outlastReboots();
    assertThat(List.of("athens", "bob")).noneMatch(cluster::isRunning);
    cluster.loseDisk("athens");
    cluster.restart("athens");
    assertThat(cluster.core.faults.byNumber()).isEmpty();
    assertThat(wordsOf("athens")).isEmpty();
  }

  @Test
  @DisplayName("A restart ends no loss of power but that of powerOff")
  void powerOffAmongOthers() {
    long outage = cluster.begin(new Fault.PowerOff("athens"));
    cluster.powerOff("athens");
    assertThatThrownBy(() -> cluster.restart("athens")).hasMessageContaining("has no power");
    cluster.end(outage);
    assertThat(starts("athens")).isEqualTo(1);
    cluster.restart("athens");
    assertThat(cluster.isRunning("athens")).isTrue();
  }

  @Test
  @DisplayName("A reboot ends a pause, and needs the node that ordered it no further")
  void rebootOfAPausedNode() {
    cluster.pause("athens");
    order(() -> cluster.reboot("athens", DOWN));
    cluster.crash("power");
    awaitStart("athens", 2);
    assertThat(wordsOf("athens")).isEmpty();
  }

  @Test
  @DisplayName("A node that reboots itself sends and saves nothing afterwards")
  void rebootOfTheCaller() {
    inTurnOf("athens", it -> {
      cluster.reboot("athens", DOWN);
      it.write("late");
      it.send("storage", new Word("late"));
    });
    awaitStart("athens", 2);
    cluster.await(inTurnOf("athens", it -> it.write("new")));
    cluster.crash("athens");
    cluster.restart("athens");
    assertThat(wordsOf("athens")).containsExactly("new");
    assertThat(wordsOf("storage")).isEmpty();
  }

  @Test
  @DisplayName("A reboot ends neither an earlier crash nor an earlier reboot, and starts no client")
  void rebootOfWhatStaysDown() {
    cluster.crash("athens");
    cluster.reboot("power", Duration.ofHours(1));
    cluster.outsider("alice");
    List<String> down = List.of("athens", "power", "alice");
    down.forEach(name -> cluster.reboot(name, DOWN));
    outlastReboots();
    assertThat(down).noneMatch(cluster::isRunning).allMatch(name -> starts(name) == 1);
  }

  @Test
  @DisplayName("A reboot ends no later crash and no loss of power")
  void rebootIsOvertaken() {
    cluster.world.atomically(() -> {
      cluster.reboot("athens", DOWN);
      cluster.restart("athens");
      cluster.crash("athens");
      cluster.reboot("power", DOWN);
      cluster.begin(new Fault.PowerOff("power"));
    });
    outlastReboots();
    assertThat(List.of(starts("athens"), starts("power"))).containsExactly(2, 1);
  }

  @Test
  @DisplayName("A reboot with a wrong name or time is refused before anything crashes")
  void refusedReboot() {
    assertThatThrownBy(() -> cluster.reboot("rome", DOWN)).hasMessageContaining("no 'rome'");
    assertThatThrownBy(() -> cluster.reboot("athens", DOWN.negated()))
        .hasMessageContaining("give 0 or more");
    assertThat(cluster.isRunning("athens")).isTrue();
  }

  @Test
  @DisplayName("A factory that returns the crashed node again is named as the cause")
  void sameNodeAgain() {
    Machine only = new Machine();
    cluster.attach(() -> only, "delphi").crash("delphi");
    List<String> warnings = new ArrayList<>();
    Logger logger = Logger.getLogger(Node.class.getName());
    logger.setFilter(line -> !warnings.add(line.getMessage()));
    try {
      cluster.restart("delphi");
    } finally {
      logger.setFilter(null);
    }
    assertThat(warnings).singleElement().asString().contains("a new node for each start");
    assertThat(cluster.failure("delphi").orElseThrow()).hasMessage(warnings.get(0));
  }
}
