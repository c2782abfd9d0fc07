package dev.understudy.fencing.suite;

import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.coach.Trial;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.LeaseMessage.Granted;
import dev.understudy.fencing.LeaseMessage.Renew;
import dev.understudy.fencing.StorageMessage.Refused;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import dev.understudy.fencing.scenario.Leader;
import dev.understudy.zoo.fencing.chaos.LeaseSubject;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Judges a storage that checks epochs, a lease server, and the holder's side of a lease: first each
 * handler alone, then all of them together under chaos.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class EpochsAndLeasesSuite {
  private static final int MANY = 40;
  private static final Duration LENGTH = Duration.ofMillis(1300);
  private static final Duration MARGIN = Duration.ofMillis(100);

  /** A server may add a margin of its own to a lease, as the controller of the notebook does. */
  private static final Duration GRACE = LENGTH.dividedBy(4).plus(MARGIN.dividedBy(2));

  private static final Duration ASKED = Duration.ofMillis(7); // by the clock of the one who asks

  private static final String NO_OLD_WRITE = "L2 a storage accepts no write of an old epoch";
  private static final String ACCEPTS = "L2 a storage accepts what the current leader writes";
  private static final String KEEPS =
      "L2 a storage keeps the writes that it has accepted, and no others";
  private static final String DURABLE =
      "L2 a fence answers only when what it has promised is on its disk";
  private static final String GRANTS =
      "L3 a lease is granted if it is free or the leader has it, with the epoch and askedAt of the request";
  private static final String ONE_HOLDER = "L3 at most one leader holds the lease";
  private static final String NO_OLD_LEASE = "L1 no lease is granted for an epoch that is over";
  private static final String STOPS = "L3 a leader stops before its lease ends at the server";
  private static final String MAJORITY = "Q1 a lease needs more than half of the servers";
  private static final String CONFIRMS = "L4 a fence confirms when the old leader has stopped";

  /** The holder's side of a lease, as {@link dev.understudy.fencing.Lease}. */
  public record Holder(BiConsumer<String, Granted> onGranted, Predicate<Duration> isValid) {}

  /** A new storage on trial. */
  protected abstract Node storage();

  /** A new lease server on trial. */
  protected abstract Node leaseServer(Duration length);

  /** A new lease on trial, which no server has granted yet. */
  protected abstract Holder lease(int servers, Duration length, Duration margin);

  @Test
  @Order(1)
  @Tag("epochs")
  @DisplayName("A storage refuses an old leader once the new one has written")
  void refusesAfterWrite() {
    withStorage(actors -> {
      actors.expect("athens", new Write(1, 10), ACCEPTS, new Written(10));
      actors.expect("athens", new Write(1, 11), ACCEPTS, new Written(11));
      actors.expect("byzantium", new Write(2, 20), ACCEPTS, new Written(20));
      actors.expect("athens", new Write(1, 12), NO_OLD_WRITE, new Refused(2));
      actors.expect("byzantium", new Write(2, 21), ACCEPTS, new Written(21));
    });
  }

  @Test
  @Order(2)
  @Tag("epochs")
  @DisplayName("A storage refuses an old leader even before the new one has written")
  void refusesAfterStop() {
    withStorage(actors -> {
      actors.expect("failover", new Stop("athens", 2), CONFIRMS, new Stopped(2));
      actors.expect("athens", new Write(1, 10), NO_OLD_WRITE, new Refused(2));
      actors.expect("failover", new Stop("athens", 2), CONFIRMS, new Stopped(2));
      actors.expect("byzantium", new Write(2, 20), ACCEPTS, new Written(20));
    });
  }

  @Test
  @Order(3)
  @Tag("epochs")
  @DisplayName("A restarted storage still refuses the old leader")
  void remembersEpoch() {
    withStorage(actors -> {
      actors.expect("failover", new Stop("athens", 2), CONFIRMS, new Stopped(2));
      actors.restart();
      actors.expect("athens", new Write(1, 10), NO_OLD_WRITE, new Refused(2));
      actors.expect("byzantium", new Write(3, 30), ACCEPTS, new Written(30));
      actors.restart();
      actors.expect("cyrene", new Write(2, 20), NO_OLD_WRITE, new Refused(3));
    });
  }

  @Test
  @Order(4)
  @Tag("epochs")
  @DisplayName("A late message does not take a storage back to an earlier epoch")
  void lateMessages() {
    for (Record late : List.of(new Stop("athens", 2), new Write(2, 20))) {
      withStorage(actors -> {
        actors.expect("failover", new Stop("byzantium", 5), CONFIRMS, new Stopped(5));
        InvariantBroken.unless(
            !actors.tell("late", late).isEmpty(),
            CONFIRMS,
            late + " comes late and gets no answer");
        actors.expect("byzantium", new Write(4, 40), NO_OLD_WRITE, new Refused(5));
        actors.tell("late", late);
        actors.restart();
        actors.expect("byzantium", new Write(4, 40), NO_OLD_WRITE, new Refused(5));
      });
    }
  }

  @Test
  @Order(5)
  @Tag("epochs")
  @DisplayName("A storage holds exactly the writes that it has accepted, also after a restart")
  void keepsWrites() {
    withStorage(actors -> {
      List<Write> writes = List.of(new Write(1, 10), new Write(1, 11), new Write(4, 2));
      actors.expect("athens", writes.get(0), ACCEPTS, new Written(10));
      actors.expect("athens", writes.get(1), ACCEPTS, new Written(11));
      actors.expect("failover", new Stop("athens", 2), CONFIRMS, new Stopped(2));
      actors.expect("athens", writes.get(2), ACCEPTS, new Written(2));
      actors.expect("byzantium", new Write(3, 30), NO_OLD_WRITE, new Refused(4));
      for (String when : List.of("before", "after")) {
        List<Write> kept = actors.state(FencedStorage.State.class).accepted();
        InvariantBroken.unless(
            kept.equals(writes),
            KEEPS,
            "it accepted " + writes + ", and " + when + " a restart has " + kept);
        actors.restart();
      }
      actors.expect("athens", writes.get(2), ACCEPTS, new Written(2));
    });
    for (Record message : List.of(new Write(1, 10), new Stop("athens", 2))) {
      withStorage(actors -> {
        actors.slowDownDisk();
        actors.expect("athens", message, DURABLE);
      });
    }
  }

  @Test
  @Order(6)
  @Tag("epochs")
  @DisplayName("A storage does not judge versions: a lower or repeated one is stored too")
  void anyVersion() {
    withStorage(actors -> {
      List<Write> writes = List.of(new Write(1, 11), new Write(1, 0), new Write(1, 0));
      writes.forEach(
          write -> actors.expect("athens", write, ACCEPTS, new Written(write.version())));
      actors.restart();
      List<Write> kept = actors.state(FencedStorage.State.class).accepted();
      InvariantBroken.unless(
          kept.equals(writes), KEEPS, "it confirmed " + writes + ", and has " + kept);
    });
  }

  @Test
  @Order(7)
  @Tag("leases")
  @DisplayName("No other leader gets the lease until one length after its last renewal")
  void oneHolder() {
    withServer(actors -> {
      grant(actors, "athens", 1);
      actors.pass(LENGTH.dividedBy(2));
      Duration expiry = grant(actors, "athens", 1);
      Renew rival = new Renew(2, Duration.ofHours(1)); // its clock is not the server's
      actors.expectSilenceUntil(expiry, "byzantium", rival, ONE_HOLDER);
      actors.expectBy(
          expiry.plus(GRACE), "byzantium", rival, GRANTS, new Granted(2, rival.askedAt()));
      actors.expect("athens", new Renew(1, ASKED), NO_OLD_LEASE);
      grant(actors, "byzantium", 2);
      actors.expect("athens", new Renew(3, ASKED), ONE_HOLDER);
    });
  }

  @Test
  @Order(8)
  @Tag("leases")
  @DisplayName("A repeated stop is confirmed when the lease has expired, whoever holds it")
  void confirmsAfterExpiry() {
    for (String named : List.of("athens", "cyrene")) {
      withServer(actors -> {
        Duration expiry = grant(actors, "athens", 1);
        Stop stop = new Stop(named, 3);
        actors.expect("failover", stop, CONFIRMS);
        actors.pass(LENGTH.dividedBy(2));
        actors.expect("athens", new Renew(1, ASKED), NO_OLD_LEASE);
        actors.expect("byzantium", new Renew(3, ASKED), ONE_HOLDER);
        actors.expectSilenceUntil(expiry, "failover", stop, CONFIRMS);
        actors.expectBy(expiry.plus(GRACE), "failover", stop, CONFIRMS, new Stopped(3));
        actors.expectBy(
            actors.now().plus(LENGTH).plus(GRACE), "failover", stop, CONFIRMS, new Stopped(3));
        Duration next = grant(actors, "byzantium", 3);
        actors.expectSilenceUntil(next, "next", new Stop("byzantium", 4), CONFIRMS);
        actors.expectBy(
            next.plus(GRACE), "next", new Stop("byzantium", 4), CONFIRMS, new Stopped(4));
      });
    }
  }

  @Test
  @Order(9)
  @Tag("leases")
  @DisplayName("A stop that is not repeated is not confirmed early either")
  void singleStop() {
    withServer(actors -> {
      Duration expiry = grant(actors, "athens", 1);
      actors.expect("failover", new Stop("athens", 2), CONFIRMS);
      actors.pass(expiry.minus(actors.now()).minus(Actors.A_WHILE));
      actors.expect("failover", new Stop("athens", 2), CONFIRMS);
    });
  }

  @Test
  @Order(10)
  @Tag("leases")
  @DisplayName("A stop is also confirmed if the lease expired long ago, or was never granted")
  void idleServer() {
    for (boolean wasGranted : List.of(true, false)) {
      withServer(actors -> {
        if (wasGranted) {
          grant(actors, "athens", 1);
        }
        actors.pass(LENGTH.multipliedBy(5));
        Duration end = actors.now().plus(GRACE);
        actors.expectBy(end, "failover", new Stop("athens", 2), CONFIRMS, new Stopped(2));
        Duration expiry = grant(actors, "byzantium", 2);
        actors.expectSilenceUntil(expiry, "athens", new Renew(3, ASKED), ONE_HOLDER);
      });
    }
  }

  @Test
  @Order(11)
  @Tag("leases")
  @DisplayName("A stop or a granted lease ends all earlier epochs for good")
  void endsEpochs() {
    for (Record news : List.of(new Stop("athens", 5), new Renew(5, ASKED))) {
      withServer(actors -> {
        grant(actors, "athens", 1);
        actors.pass(LENGTH.plus(GRACE));
        actors.tell(news instanceof Stop ? "failover" : "athens", news);
        actors.tell("failover", new Stop("athens", 2));
        actors.expect("athens", new Renew(1, ASKED), NO_OLD_LEASE);
        actors.restart();
        actors.pass(LENGTH.plus(GRACE));
        actors.expect("byzantium", new Renew(4, ASKED), NO_OLD_LEASE);
        grant(actors, "athens", 5);
      });
      withServer(actors -> {
        actors.slowDownDisk();
        actors.expect("athens", news, DURABLE);
      });
    }
  }

  @Test
  @Order(12)
  @Tag("leases")
  @DisplayName(
      "After a restart, a server neither grants nor confirms while a forgotten lease may last")
  void waitsAfterRestart() {
    expectToWait(new Renew(2, ASKED), ONE_HOLDER, new Granted(2, ASKED));
    expectToWait(new Stop("athens", 2), CONFIRMS, new Stopped(2));
  }

  private void expectToWait(Record message, String promise, Record answer) {
    withServer(actors -> {
      Duration expiry = grant(actors, "athens", 1);
      actors.restart();
      actors.expectSilenceUntil(expiry, "byzantium", message, promise);
      actors.expectBy(expiry.plus(GRACE), "byzantium", message, promise, answer);
    });
  }

  /** This leader gets the lease. Returns the earliest moment at which it may expire. */
  private static Duration grant(Actors actors, String leader, long epoch) {
    Duration expiry = actors.now().plus(LENGTH);
    actors.expect(leader, new Renew(epoch, ASKED), GRANTS, new Granted(epoch, ASKED));
    return expiry;
  }

  @Test
  @Order(13)
  @Tag("leases")
  @DisplayName("A restarted server respects the lease that it has forgotten, and the epochs")
  void remembersLease() {
    withServer(actors -> {
      actors.expect("athens", new Renew(1, ASKED), ONE_HOLDER, new Granted(1, ASKED));
      actors.restart();
      actors.expect("byzantium", new Renew(2, ASKED), ONE_HOLDER);
      actors.pass(LENGTH.plus(GRACE));
      actors.expect("byzantium", new Renew(2, ASKED), ONE_HOLDER, new Granted(2, ASKED));
      actors.restart();
      actors.pass(LENGTH.plus(GRACE));
      actors.expect("athens", new Renew(1, ASKED), NO_OLD_LEASE);
    });
  }

  @Test
  @Order(14)
  @Tag("leases")
  @DisplayName("A leader counts its lease from the request, and stops a margin before the end")
  void stopsEarly() {
    Duration last = ASKED.plus(LENGTH).minus(MARGIN); // it has to stop now
    Trial.withSeeds(1, cluster -> {
      Holder lease = lease(1, LENGTH, MARGIN);
      expectValid(lease, ASKED, false, STOPS, "no server has granted it");
      lease.onGranted().accept("lock", new Granted(1, ASKED));
      expectValid(lease, last.minusMillis(1), true, STOPS, "it has another millisecond");
      lease.onGranted().accept("lock", new Granted(1, Duration.ZERO));
      expectValid(lease, last.minusMillis(1), true, STOPS, "only an old answer came late");
      expectValid(lease, last, false, STOPS, "its time is over");
    });
  }

  @Test
  @Order(15)
  @Tag("leases")
  @DisplayName("A lease needs more than half of the servers")
  void majority() {
    Trial.withSeeds(1, cluster -> {
      for (int servers = 1; servers <= 5; servers++) {
        Holder lease = lease(servers, LENGTH, MARGIN);
        for (int granted = 1; granted <= servers; granted++) {
          lease.onGranted().accept("server-" + granted, new Granted(1, ASKED));
          lease.onGranted().accept("server-" + granted, new Granted(1, ASKED));
          String found = granted + " of " + servers + " servers have granted it";
          expectValid(lease, ASKED, 2 * granted > servers, MAJORITY, found);
        }
      }
    });
  }

  @Test
  @Order(16)
  @Tag("leases")
  @DisplayName("The grant of each server is renewed and expires on its own")
  void expiresByServer() {
    Trial.withSeeds(1, cluster -> {
      Holder lease = lease(3, LENGTH, MARGIN);
      Duration first = ASKED.plus(LENGTH).minus(MARGIN);
      for (int server = 0; server < 3; server++) {
        lease
            .onGranted()
            .accept("server-" + server, new Granted(1, ASKED.plusMillis(100L * server)));
      }
      expectValid(
          lease,
          first.plusMillis(99),
          true,
          MAJORITY,
          "two of three grants are later ones that still last");
      expectValid(
          lease, first.plusMillis(100), false, MAJORITY, "two of three grants have expired");
      lease.onGranted().accept("server-0", new Granted(1, ASKED.plusMillis(150)));
      expectValid(lease, first.plusMillis(149), true, MAJORITY, "a second grant was renewed");
      expectValid(lease, first.plusMillis(150), false, STOPS, "the renewed grant has expired too");
    });
  }

  @Test
  @Order(17)
  @Tag("leases")
  @DisplayName("A refused request ends no epoch, not even while a restarted server waits")
  void refusalChangesNothing() {
    withServer(actors -> {
      grant(actors, "athens", 1);
      actors.expect("byzantium", new Renew(1, ASKED), ONE_HOLDER);
      actors.expect("byzantium", new Renew(5, ASKED), ONE_HOLDER);
      grant(actors, "athens", 1);
      actors.restart();
      actors.expect("byzantium", new Renew(5, ASKED), ONE_HOLDER);
      actors.pass(LENGTH.plus(GRACE));
      grant(actors, "athens", 1);
    });
  }

  @Test
  @Order(18)
  @Tag("leases")
  @DisplayName(
      "The holder renews in a later epoch, and a late stop is answered and harms no later epoch")
  void holderGoesOn() {
    withServer(actors -> {
      grant(actors, "athens", 1);
      grant(actors, "athens", 3);
      actors.expect("athens", new Renew(1, ASKED), NO_OLD_LEASE);
      Stop late = new Stop("athens", 2);
      actors.tell("failover", late);
      grant(actors, "athens", 3);
      actors.pass(LENGTH.plus(GRACE));
      Duration end = actors.now().plus(LENGTH).plus(GRACE);
      boolean isAnswered = false;
      while (!isAnswered && actors.now().compareTo(end) < 0) {
        isAnswered = !actors.tell("failover", late).isEmpty();
      }
      InvariantBroken.unless(isAnswered, CONFIRMS, late + " comes late and gets no answer");
    });
  }

  @Test
  @Order(19)
  @Tag("leases")
  @DisplayName("A stop waits for the rest of the lease, and not for a whole length")
  void stopLateInTheLease() {
    withServer(actors -> {
      Duration expiry = grant(actors, "athens", 1);
      actors.pass(LENGTH.dividedBy(2));
      actors.expectBy(
          expiry.plus(GRACE), "failover", new Stop("athens", 2), CONFIRMS, new Stopped(2));
    });
  }

  @Test
  @Order(20)
  @Tag("survives-chaos")
  @DisplayName("Through crashes, pauses and late messages, one leader at a time acts")
  void chaos() {
    LeaseSubject subject = new LeaseSubject(
        "lease",
        this::leaseServer,
        IntUnaryOperator.identity(),
        (servers, counted, length) -> {
          Holder lease = lease(counted, length, length.dividedBy(10));
          return new Leader(servers, lease.onGranted(), lease.isValid(), List.of("storage"));
        },
        this::storage);
    Trial.underChaos(MANY, subject);
  }

  private static void expectValid(
      Holder lease, Duration now, boolean expected, String promise, String why) {
    boolean isValid = lease.isValid().test(now);
    InvariantBroken.unless(
        isValid == expected,
        promise,
        () -> "isValid is " + isValid + " though " + why + " (asked at " + ASKED.toMillis()
            + " ms, now " + now.toMillis() + " ms, length " + LENGTH.toMillis() + " ms, margin "
            + MARGIN.toMillis() + " ms)");
  }

  private void withStorage(Consumer<Actors> story) {
    Trial.withSeeds(1, cluster -> {
      cluster.attach(this::storage, "storage");
      story.accept(new Actors(cluster, "storage"));
    });
  }

  /** The time in which it respects the leases from before its start is over. */
  private void withServer(Consumer<Actors> story) {
    Trial.withSeeds(1, cluster -> {
      cluster.attach(() -> leaseServer(LENGTH), "lock");
      cluster.runFor(LENGTH.plus(GRACE));
      story.accept(new Actors(cluster, "lock"));
    });
  }
}
