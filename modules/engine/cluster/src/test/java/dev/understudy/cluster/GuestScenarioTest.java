package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.fault.Fault;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GuestScenarioTest extends GuestContract {
  @Override
  Cluster newCluster() {
    return Cluster.simulated(1);
  }

  @Test
  void theDiskGrowsLinearly() throws Exception {
    checkThatTheDiskGrowsLinearly(() -> cluster.diskBytes("athens"));
  }

  @Test
  void aCrashDuringAnAppendRevivesNoTruncatedEntry() {
    Set<List<Note>> recovered = new HashSet<>();
    for (long seed = 1; seed <= 60; seed++) {
      cluster.close();
      cluster = Cluster.simulated(seed).start(() -> new Outer(new Inner()), "athens");
      inTurnOf(Inner.class, inner -> {
        inner.log.append(new Note(1));
        inner.log.truncate(0);
      });
      cluster.begin(new Fault.Failpoint("athens", Fault.Point.AFTER_SAVE, 1));
      Inner inner = athens(Inner.class);
      inner.begin(never -> inner.log.append(new Note(2)));
      cluster.runUntil(() -> !cluster.isRunning("athens"), Probe.LONG);
      cluster.restart("athens");
      recovered.add(athens(Inner.class).log.entries());
    }
    assertThat(recovered).isEqualTo(Set.of(List.of(), List.of(new Note(2))));
  }

  @Test
  void aHostThatSendsDuringItsSyncStillWaitsForTheEntriesOfItsGuest() {
    Inner inner = new Inner();
    cluster.join("cyrene", new Outer(inner) {
      @Override
      protected boolean mayLeaveDuringSync(Record message) {
        return true;
      }
    });
    cluster.await(inner.begin(done -> {
      inner.log.append(new Note(1));
      inner.send("athens", new ConnectionRefused());
      done.complete();
    }));
    assertThat(DurableBeforeVisible.violation(cluster.trace())).isEmpty();
  }

  @Test
  void nobodySpeaksBeforeTheFlush() {
    Inner hasty = new Inner() {
      @Override
      protected boolean speaksBeforeFlush() {
        return true;
      }
    };
    checkRefused(hasty, "use replyBeforeFlush");
  }

  @Test
  void theInvariantsOfTheGuestAreChecked() {
    Inner broken = new Inner() {
      @Override
      protected void checkInvariants() {
        throw new InvariantBroken("one vote", "two");
      }
    };
    assertThatThrownBy(() -> cluster.join("cyrene", new Outer(broken)))
        .hasMessageContaining("one vote");
  }

  @Test
  void aSnapshotIsRefusedWithTheWayOut() {
    assertThatThrownBy(() -> inTurnOf(Inner.class, inner -> inner.log.replace(1, List.of())))
        .hasMessageContainingAll(Inner.class.getName(), "make it the host");
  }

  @Test
  void aGuestDoesNotBecomeAMember() {
    assertThatThrownBy(() -> cluster.join("cyrene", athens(Inner.class)))
        .hasMessageContainingAll(Inner.class.getName(), "create a new node");
  }
}
