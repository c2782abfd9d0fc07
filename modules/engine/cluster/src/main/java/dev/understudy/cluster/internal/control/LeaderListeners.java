package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.LeaderWatch.Leader;
import dev.understudy.cluster.internal.Listener;
import dev.understudy.cluster.internal.ListenerOwner;
import dev.understudy.cluster.internal.node.Life;
import dev.understudy.cluster.internal.node.NodeCore;
import dev.understudy.cluster.protocol.Elector;
import dev.understudy.cluster.protocol.NodeDownException;
import dev.understudy.cluster.protocol.NodeDownException.Moment;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Does the work of each {@code LeaderWatch} of a cluster. */
public final class LeaderListeners {
  private static final String CLOSED = "the cluster has closed before there was such a leader";

  private final Members members;
  private final RoleListeners roles;
  private final List<Listener<String>> waiting = new CopyOnWriteArrayList<>(); // hear of the close
  private volatile boolean isClosed;

  LeaderListeners(Members members, RoleListeners roles) {
    this.members = members;
    this.roles = roles;
  }

  public void check(String name) {
    NodeCore node = members.get(name).node();
    if (node != null && !(node.verticle() instanceof Elector)) {
      throw new IllegalArgumentException(
          "'" + name + "' is a "
              + node.verticle().getClass().getSimpleName()
              + ", which does not say who leads: watch a"
              + " node of an election, or let yours implement Elector. Cluster.onRole tells any node's own role");
    }
  }

  public Future<Optional<Leader>> current(String name) {
    Member member = members.get(name);
    return member.isRunning()
        ? Future.succeededFuture(member.node().life().leader())
        : Future.failedFuture(new NodeDownException("'" + name + "'", Moment.AFTER_END));
  }

  public void add(String name, Consumer<? super Optional<Leader>> listener) {
    roles.follow(members.get(name), LeaderListeners::leaderOf, listener, () -> false);
  }

  public Future<Leader> first(String name, Predicate<? super Leader> condition) {
    Promise<Leader> found = Promise.promise();
    Consumer<Optional<Leader>> check = leader -> {
      try {
        leader.filter(condition).ifPresent(found::tryComplete);
      } catch (RuntimeException thrown) {
        found.tryFail(thrown);
      }
    };
    Listener<String> giveUp = new Listener<>(found::tryFail, ListenerOwner.current());
    waiting.removeIf(Listener::hasEnded);
    waiting.add(giveUp);
    found.future().onComplete(_ -> waiting.remove(giveUp));
    if (isClosed) {
      found.tryFail(CLOSED);
    } else {
      roles.follow(members.get(name), LeaderListeners::leaderOf, check, found.future()::isComplete);
    }
    return found.future();
  }

  private static Optional<Leader> leaderOf(Optional<Life> life) {
    return life.flatMap(Life::leader);
  }

  void close() {
    isClosed = true;
    waiting.forEach(listener -> listener.tell(CLOSED));
  }
}
