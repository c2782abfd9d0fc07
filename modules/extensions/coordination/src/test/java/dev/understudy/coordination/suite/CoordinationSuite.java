package dev.understudy.coordination.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coordination.Coordination;
import dev.understudy.coordination.Coordination.Change;
import dev.understudy.coordination.Coordination.Claim;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What {@link Coordination} promises, in every implementation. */
public abstract class CoordinationSuite {
  /** A session of this name. */
  protected abstract Coordination join(String name);

  /** The client of this session stops for good, and tells nobody. */
  protected abstract void crash(String name);

  /** The result of a future, for which it waits. */
  protected abstract <T> T await(Future<T> future);

  @Test
  @DisplayName("A key has the value that was set last, and each change has a higher revision")
  void keys() {
    Coordination alice = join("alice");
    Coordination bob = join("bob");
    assertThat(await(alice.get("toy"))).isNull();
    long first = await(alice.put("toy", "ball"));
    long second = await(bob.put("toy", "bear"));
    assertThat(await(alice.get("toy"))).isEqualTo("bear");
    long third = await(alice.delete("toy"));
    assertThat(await(bob.get("toy"))).isNull();
    assertThat(List.of(first, second, third)).isSorted().doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("Only one session gets a key, and the other one is told from when on to watch it")
  void claims() {
    Coordination alice = join("alice");
    Coordination bob = join("bob");
    Claim alices = await(alice.claim("server/1"));
    Claim bobs = await(bob.claim("server/1"));
    assertThat(alices.isGranted()).isTrue();
    assertThat(bobs.isGranted()).isFalse();
    assertThat(await(bob.get("server/1"))).isEqualTo("alice");
    Future<List<Change>> freed = bob.changes("server/1", bobs.revision());
    long revision = await(alice.delete("server/1"));
    assertThat(await(freed)).containsExactly(new Change(revision, "server/1", null));
  }

  @Test
  @DisplayName("A watch misses no change after a revision, and waits if there is none")
  void watches() {
    Coordination alice = join("alice");
    Coordination bob = join("bob");
    long first = await(alice.put("a/1", "one"));
    long second = await(alice.put("a/2", "two"));
    await(alice.put("b/1", "other"));
    long third = await(alice.delete("a/1"));
    assertThat(changes(bob, first, 2))
        .containsExactly(new Change(second, "a/2", "two"), new Change(third, "a/1", null));
    Future<List<Change>> next = bob.changes("a/", third);
    long fourth = await(alice.put("a/3", "three"));
    assertThat(await(next)).containsExactly(new Change(fourth, "a/3", "three"));
  }

  private List<Change> changes(Coordination watcher, long after, int many) {
    List<Change> changes = new ArrayList<>();
    long last = after;
    while (changes.size() < many) {
      changes.addAll(await(watcher.changes("a/", last)));
      last = changes.get(changes.size() - 1).revision();
    }
    return changes;
  }

  @Test
  @DisplayName(
      "A lock is passed on when it is released and when its holder fails, with a new token")
  void locks() {
    Coordination alice = join("alice");
    Coordination bob = join("bob");
    Coordination carol = join("carol");
    long alices = await(alice.lock("lock"));
    Future<Long> next = bob.lock("lock");
    await(alice.delete("lock"));
    long bobs = await(next);
    Future<Long> last = carol.lock("lock");
    crash("bob");
    long carols = await(last);
    assertThat(List.of(alices, bobs, carols)).isSorted().doesNotHaveDuplicates();
    assertThat(await(alice.get("lock"))).isEqualTo("carol");
  }
}
