import static org.junit.jupiter.api.Assertions.*;

import dev.understudy.checker.History;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.Operation;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Outcome;
import dev.understudy.raft.RaftBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop of docs/LIBRARY.md as three processes under load: a release, a kill and a disaster. */
class ServiceLifeRealTimeTest {
  /** A timeout, an instance that still starts, or a price before the leader knows of the last upgrade. */
  private static final String NOT_YET =
      "(?s).*(no answer within|HttpTimeoutException|nobody listens|cannot read it).*";

  private static final List<String> NAMES = Instances.NAMES;

  private Instances shops;
  private Customers customers;

  @TempDir
  Path data;

  @AfterEach
  void close() {
    shops.close();
    customers.close();
  }

  @Test
  void theShopSurvivesItsSecondReleaseAndItsFirstDisaster() throws IOException {
    open("first");
    for (String name : NAMES) {
      shops.start(1, name);
    }
    customers.begin();
    awaitWrites(60);
    releaseOneByOne();
    Duration releasedAt = customers.now();
    killTheLeader();
    String survivor = loseTwoDisks();

    List<Operation<Customers.Order, Integer>> history = customers.history();
    Verdict verdict = Linearizability.check(
        History.of(history), new Customers.Shelves(0, 0), Linearizability.MOST_STEPS);
    assertInstanceOf(Verdict.Linearizable.class, verdict, verdict.text());
    assertTrue(shops.log().contains(survivor + " leads term"), "changes of the leader are logged");
    assertFalse(shops.log().contains("has stopped"), shops.log());

    RaftBackup backup = shops.settings(survivor).salvage();
    System.out.println(verdict.text() + "\n" + backup);
    open("recovered");
    for (String name : NAMES) {
      shops.settings(name).restore(backup, "after the fire");
      shops.start(2, name);
    }
    checkStatement(backup, history);
    checkFirstReleaseIsKept(history, releasedAt);
  }

  private void open(String folder) throws IOException {
    shops = new Instances(data.resolve(folder));
    customers = new Customers(shops);
  }

  private void releaseOneByOne() throws IOException {
    Customers.Order priced = new Customers.Order("doll", 12, false);
    for (String name : NAMES) {
      if (name.equals("cyrene")) {
        await("a price is refused because of cyrene", () -> customers.order("athens", priced)
            instanceof Outcome.Fail<Integer> refusal && refusal.reason().contains("cyrene"));
        assertTrue(customers.history().stream()
            .noneMatch(one -> one.command().price() != null && one.outcome().isOk()));
      }
      shops.stop(name);
      shops.start(2, name);
      customers.upgraded.add(name);
      leaderOnceReady(name);
      awaitWrites(20);
    }
    result(() -> customers.order("cyrene", priced));
  }

  private void killTheLeader() throws IOException {
    String leader = leaderOnceReady("athens");
    shops.kill(List.of(leader));
    awaitWrites(20);
    shops.start(2, leader);
    leaderOnceReady(leader);
    awaitWrites(20);
  }

  /**
   * The worst case for the folder that is left. Its member takes writes that nobody else gets, and
   * the other two then acknowledge writes without it.
   */
  private String loseTwoDisks() throws IOException {
    String survivor = leaderOnceReady("athens");
    List<String> others = NAMES.stream().filter(name -> !name.equals(survivor)).toList();
    shops.kill(others);
    await(survivor + " is not ready", () -> !customers.probe(survivor).isOk());
    shops.kill(List.of(survivor));
    for (String name : others) {
      shops.start(2, name);
    }
    result(() -> customers.order(others.get(0), new Customers.Order(Customers.SINGLE + "late", 1, false)));
    awaitWrites(20);
    singles(customers.history()) // asks what became of those without an answer
        .filter(write -> !write.outcome().isOk() && write.mayHaveHappened())
        .forEach(write -> has(others.get(0), write.command().toy()));
    shops.kill(others);
    customers.close();
    for (String name : others) {
      try (Stream<Path> files = Files.walk(shops.folder(name))) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> assertTrue(file.toFile().delete()));
      }
    }
    return survivor;
  }

  /** Compares what the backup says with what the customers saw, and with the recovered shop. */
  private void checkStatement(RaftBackup backup, List<Operation<Customers.Order, Integer>> history) {
    Set<String> existed = new TreeSet<>(); // in the old cluster, as its customers saw it
    history.stream().filter(one -> one.outcome().equals(Outcome.ok(1))).forEach(one -> existed.add(one.command().toy()));
    List<Operation<Customers.Order, Integer>> confirmed = new ArrayList<>();
    List<Operation<Customers.Order, Integer>> missing = new ArrayList<>();
    int revived = 0;
    for (var write : singles(history).toList()) {
      String toy = write.command().toy();
      boolean isListed = backup.unconfirmed().stream().anyMatch(json -> json.contains('"' + toy + '"'));
      if (!has("athens", toy)) {
        assertFalse(isListed, toy + " is said to be included");
        if (write.outcome().isOk()) {
          missing.add(write);
        }
      } else if (isListed) {
        assertTrue(write.mayHaveHappened(), toy + " was refused");
        revived += existed.contains(toy) ? 0 : 1;
      } else {
        assertTrue(existed.contains(toy), toy + " never existed, and the backup does not name it");
        confirmed.add(write);
      }
    }
    assertFalse(confirmed.isEmpty());
    assertFalse(missing.isEmpty());
    assertTrue(backup.mayLackWrites(), "acknowledged writes are missing");
    Duration lastKept = confirmed.get(confirmed.size() - 1).called();
    missing.forEach(write -> assertTrue(write.returned().compareTo(lastKept) > 0, "a gap: " + write.text()));
    System.out.println("Of the single toys, " + confirmed.size() + " are confirmed, " + missing.size()
        + " acknowledged and missing, " + revived + " never acknowledged and named as unconfirmed.");
  }

  private void checkFirstReleaseIsKept(List<Operation<Customers.Order, Integer>> history, Duration releasedAt) {
    long acknowledged = history.stream()
        .filter(one -> one.command().toy().equals("bear-0") && !one.command().asksWorth())
        .filter(one -> one.outcome().isOk() && one.returned().compareTo(releasedAt) < 0)
        .count();
    for (String name : NAMES) {
      assertTrue(result(() -> customers.order(name, new Customers.Order("bear-0", null, false))) > acknowledged);
    }
  }

  private static Stream<Operation<Customers.Order, Integer>> singles(List<Operation<Customers.Order, Integer>> history) {
    return history.stream()
        .filter(one -> one.command().toy().startsWith(Customers.SINGLE) && !one.command().asksWorth());
  }

  private boolean has(String shop, String toy) {
    return result(() -> customers.order(shop, Customers.Order.worth(toy))) > 0;
  }

  private void awaitWrites(int more) {
    long wanted = customers.acknowledged() + more;
    await(wanted + " writes are acknowledged", () -> customers.acknowledged() >= wanted);
  }

  /** Waits until an instance is ready, and returns the leader that it follows. */
  private String leaderOnceReady(String shop) {
    List<String> leaders = new ArrayList<>();
    await(shop + " is ready", () -> customers.probe(shop) instanceof Outcome.Ok<String> ok && leaders.add(ok.value()));
    return leaders.get(0);
  }

  /** Repeats a request after a timeout or while the shop is not ready for it, and prints each new reason. */
  private <T> T result(Supplier<Outcome<T>> request) {
    List<T> results = new ArrayList<>();
    Set<String> reasons = new TreeSet<>();
    await("a request succeeds", () -> {
      Outcome<T> outcome = request.get();
      if (outcome instanceof Outcome.Ok<T> ok) {
        return results.add(ok.value());
      }
      assertTrue(outcome.toString().matches(NOT_YET), outcome::toString);
      if (reasons.add(outcome.toString())) {
        System.out.println("REPEATED a request: " + outcome);
      }
      return false;
    });
    return results.get(0);
  }

  private void await(String what, BooleanSupplier condition) {
    Duration end = customers.now().plusMinutes(3);
    while (!condition.getAsBoolean()) {
      if (!shops.areAlive() || customers.now().compareTo(end) > 0) {
        fail("waited in vain until " + what + "\n" + assertDoesNotThrow(shops::log));
      }
      LockSupport.parkNanos(50_000_000);
    }
  }
}
