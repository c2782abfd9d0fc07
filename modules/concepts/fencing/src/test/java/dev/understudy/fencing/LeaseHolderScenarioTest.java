package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Puppet;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.sim.WakeOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LeaseHolderScenarioTest {
  private static final Duration LENGTH = Duration.ofSeconds(10);
  private static final Duration TAKEOVER = LENGTH.plusSeconds(1);

  private final Cluster cluster =
      Cluster.simulated(1).attach(() -> new LeaseServer(LENGTH), "lock");

  @AfterEach
  void close() {
    cluster.close();
  }

  private LeaseHolder firstHolder() {
    LeaseHolder holder = cluster.join("athens", new LeaseHolder("lock"));
    assertThat(holder.token()).isEmpty();
    cluster.runFor(TAKEOVER);
    return holder;
  }

  @Test
  @DisplayName(
      "A holder that is cut off is told of its loss before the next one acquires the lease")
  void toldInTime() {
    List<String> told = new ArrayList<>();
    firstHolder();
    cluster.join("byzantium", new LeaseHolder("lock"));
    for (String name : List.of("athens", "byzantium")) {
      cluster.onRole(name, role -> told.add(name + " " + role.name() + " " + role.epoch()));
    }
    cluster.runFor(LENGTH.multipliedBy(5));
    cluster.isolate("athens");
    cluster.runFor(TAKEOVER);
    assertThat(told)
        .containsExactly(
            "athens holder 1", "byzantium waiting 0", "athens waiting 1", "byzantium holder 2");
  }

  @Test
  @DisplayName(
      "A paused holder has no token once its lease has expired, although it has run no timer")
  void paused() {
    LeaseHolder holder = firstHolder();
    cluster.pause("athens");
    assertThat(holder.token()).hasValue(1);
    cluster.runFor(LENGTH);
    assertThat(holder.token()).isEmpty();
    cluster.resume("athens");
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(holder.token()).hasValue(2);
  }

  @Test
  @DisplayName("A grant that arrives after the expiry does not bring the token back")
  void lateGrant() {
    LeaseHolder holder = firstHolder();
    cluster.wakeOrder(WakeOrder.MESSAGES_FIRST).cut("athens", "lock");
    cluster.pause("athens");
    cluster.tell("lock", "athens", new Granted(1, holder.state().expiry()));
    cluster.runFor(LENGTH);
    cluster.resume("athens");
    cluster.runFor(Duration.ofMillis(100));
    assertThat(holder.token()).isEmpty();
  }

  @Test
  @DisplayName("A grant for another token, such as that of an earlier start, extends nothing")
  void otherToken() {
    LeaseHolder holder = firstHolder();
    cluster.cut("athens", "lock");
    cluster.tell("lock", "athens", new Granted(0, holder.state().expiry()));
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(holder.token()).hasValue(1);
    cluster.runFor(LENGTH);
    assertThat(holder.token()).isEmpty();
  }

  @Test
  @DisplayName("A holder that has crashed has no token")
  void crashed() {
    LeaseHolder holder = firstHolder();
    cluster.crash("athens");
    assertThat(holder.token()).isEmpty();
  }

  @Test
  @DisplayName(
      "A restarted server goes on counting, also from an epoch that it has granted to a leader")
  void countsOn() {
    cluster.runFor(LENGTH);
    cluster.join("old", new Puppet(LeaseMessage.class));
    cluster.tell("old", "lock", new Renew(41, Duration.ZERO));
    cluster.runFor(Duration.ofSeconds(1));
    cluster.crash("lock");
    cluster.restart("lock");
    assertThat(firstHolder().token()).hasValue(42);
  }

  @Test
  @DisplayName("A node can host a holder, and hears its roles")
  void hosted() {
    List<String> roles = new ArrayList<>();
    LeaseHolder guest = new LeaseHolder("lock");
    cluster.join("athens", new Node() {
      @Override
      protected Handlers handlers() {
        return Handlers.of().hosts("lease", guest, roles::add);
      }
    });
    cluster.runFor(LENGTH.multipliedBy(3));
    assertThat(roles).containsExactly("waiting", "holder");
    assertThat(guest.token()).hasValue(1);
    cluster.crash("athens");
    assertThat(guest.token()).isEmpty();
  }
}
