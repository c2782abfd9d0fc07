package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.backup.BackupTarget;
import dev.understudy.backup.DirectoryTarget;
import dev.understudy.backup.Restore;
import dev.understudy.blueprint.internal.SiblingText;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import dev.understudy.cluster.Seen;
import dev.understudy.storage.SimulatedDisk;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A context never covers a write that was made after it, however old it is. */
class OldContextScenarioTest {
  private static final Blueprint DESIGN = Blueprint.activeActive(new ConflictStrategy.Siblings());
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final BackupTarget vault = DirectoryTarget.on(new SimulatedDisk(new Random(1)), "vault");
  private final BlueprintBackups backups =
      BlueprintBackups.of("shop", vault, Clock.fixed(Instant.EPOCH, ZoneOffset.UTC));

  /** A cluster with a client at each member. */
  private record Shop(Cluster cluster) implements AutoCloseable {
    Shop(Blueprint design) {
      this(design.start(Cluster.simulated(1), "a", "b"));
      cluster.members().forEach(member -> cluster.join("at-" + member, new Client(member)));
    }

    Client at(String member) {
      return cluster.client("at-" + member);
    }

    <T> T ok(Future<Outcome<T>> call) {
      Outcome<T> outcome = cluster.await(call);
      assertThat(outcome).isInstanceOf(Outcome.Ok.class);
      return ((Outcome.Ok<T>) outcome).value();
    }

    Seen read(String member) {
      return ok(at(member).read("cart"));
    }

    void replace(String member, String value) {
      ok(at(member).put(read(member), value));
    }

    void assertRefused(Future<Outcome<String>> call) {
      assertThat(cluster.await(call)).asString().startsWith("fail").contains("read the key");
    }

    void assertCart(String... siblings) {
      cluster.runFor(SECOND);
      for (String member : cluster.members()) {
        assertThat(SiblingText.parse(read(member).value())).containsExactlyInAnyOrder(siblings);
      }
    }

    void restart(String member) {
      cluster.crash(member);
      cluster.restart(member);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }

  /** Each call repeats the same run, and so stands for the same copy of the members' folders. */
  private static Shop fromCopy() {
    Shop shop = new Shop(DESIGN);
    shop.replace("a", "ball");
    shop.assertCart("ball");
    shop.cluster.members().forEach(shop::restart);
    return shop;
  }

  @ParameterizedTest
  @CsvSource({"a, true", "a, false", "b, true", "b, false"})
  @DisplayName("After a copy is put back, an old context replaces only what the copy has")
  void copyIsPutBack(String member, boolean comesFirst) {
    Seen old;
    try (Shop lost = fromCopy()) {
      lost.replace("a", "bear");
      lost.replace("a", "cat");
      old = lost.read("a");
    }
    try (Shop shop = fromCopy()) {
      if (comesFirst) {
        shop.ok(shop.at(member).put(old, "fox"));
        shop.assertCart("fox");
      }
      shop.ok(shop.at("a").put("cart", "kite"));
      shop.ok(shop.at("a").put("cart", "owl"));
      if (!comesFirst) {
        shop.assertCart("ball", "kite", "owl");
        shop.ok(shop.at(member).put(old, "fox"));
      }
      shop.assertCart("fox", "kite", "owl");
    }
  }

  @Test
  @DisplayName("A context of one restored cluster is refused by one with a later backup")
  void laterBackup() {
    try (Shop first = new Shop(DESIGN)) {
      first.replace("a", "ball");
      backups.full(first.cluster);
    }
    Seen old;
    try (Shop second = new Shop(DESIGN.restoring(Restore.from(vault)))) {
      old = second.read("a");
      second.replace("b", "bear");
      second.ok(second.at("a").put(old, "kite"));
      second.assertCart("bear", "kite");
      backups.takeOver(second.cluster);
    }
    try (Shop third = new Shop(DESIGN.restoring(Restore.from(vault)))) {
      third.assertRefused(third.at("b").delete(old));
      third.assertCart("bear", "kite");

      third.cluster.partition("a", "b");
      third.cluster.crash("b");
      third.cluster.loseDisk("b");
      third.cluster.restart("b");
      third.assertRefused(third.at("b").delete(old));
      third.cluster.heal();
      third.assertCart("bear", "kite");
    }
  }

  @Test
  @DisplayName("After many starts a context is short, and a member that is behind asks for a read")
  void manyStarts() {
    try (Shop shop = new Shop(DESIGN)) {
      shop.replace("a", "ball");
      shop.assertCart("ball");
      shop.cluster.partition("a", "b");
      for (int start = 0; start < 80; start++) {
        shop.restart("a");
        shop.replace("a", "toy " + start);
      }
      Seen last = shop.read("a");
      assertThat(last.context()).hasSizeLessThan(100);
      shop.assertRefused(shop.at("b").put(last, "bear"));
      shop.ok(shop.at("a").put(last, "kite"));
      shop.cluster.heal();
      shop.assertCart("kite"); // b never got the toy that had replaced its ball
    }
  }
}
