package dev.understudy.cluster;

import dev.understudy.cluster.internal.control.LeaderListeners;
import dev.understudy.cluster.protocol.Elector;
import dev.understudy.cluster.protocol.NodeDownException;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tells you who leads, as far as one member knows. It works with a {@code BullyNode}, a {@code
 * TermBullyNode}, a {@code RaftNode}, a {@code RaftServer}, and any {@link Elector} of your own.
 *
 * <p>A member that is cut off or paused still names the old leader for a while, perhaps itself. If
 * two leaders would do harm, send the {@linkplain Leader#term term} with each write as a fencing token.
 *
 * <p>Any thread may use a watch, and no call waits. It goes on working when its member restarts.
 */
public final class LeaderWatch {
  /**
   * A leader.
   *
   * @param term in which it was elected; always 0 with a {@code BullyNode}, which has no terms
   */
  public record Leader(String name, long term) {}

  private final LeaderListeners listeners;
  private final String member;

  private LeaderWatch(LeaderListeners listeners, String member) {
    this.listeners = listeners;
    this.member = member;
  }

  /**
   * A watch at a member that runs in this process.
   *
   * @throws IllegalArgumentException if there is no such member, or it is no {@link Elector}
   */
  public static LeaderWatch at(Cluster cluster, String member) {
    cluster.core.leaders.check(member);
    return new LeaderWatch(cluster.core.leaders, member);
  }

  /**
   * The leader; empty during an election. Fails with a {@link NodeDownException} while the member is
   * down.
   */
  public Future<Optional<Leader>> get() {
    return listeners.current(member);
  }

  /**
   * Tells a listener the leader, and then each change. It gets an empty value during an election and
   * while the member is down. It runs and ends like a listener of {@link Cluster#onRole}.
   */
  public void onChange(Consumer<? super Optional<Leader>> listener) {
    listeners.add(member, listener);
  }

  /**
   * The first leader from now on for which the condition holds, which may be the present one. Fails if
   * the condition throws, or the cluster closes first.
   */
  public Future<Leader> when(Predicate<? super Leader> condition) {
    return listeners.first(member, Require.given("condition", condition));
  }

  /** Completes when this member itself leads. */
  public Future<Leader> whenLeading() {
    return when(leader -> leader.name().equals(member));
  }
}
