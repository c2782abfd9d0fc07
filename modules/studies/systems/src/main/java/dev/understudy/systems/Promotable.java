package dev.understudy.systems;

import dev.understudy.cluster.Handlers;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Promoted;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;
import dev.understudy.replication.lesson.LogReplica;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A replica that promotes itself once somebody else has decided that it leads. */
abstract class Promotable extends LogReplica {
  static final List<String> MEMBERS = List.of("athens", "byzantium", "cyrene");

  /** Subclasses have a commit rule of their own, and promise what that rule promises. */
  Promotable() {
    super(Mode.ASYNC);
  }

  @Override
  protected Handlers handlers() {
    return super.handlers().on(Standing.class, this::onStanding).answers(Promoted.class);
  }

  /** The models leave out what the real systems do about a lost disk, and show the harm. */
  @Override
  protected boolean noticesLostDisk() {
    return false;
  }

  /** Handles the answer to a {@link Survey} that a subclass has sent. */
  void onStanding(String member, Standing standing) {}

  /** Leads this epoch, unless it knows a later one. */
  final void lead(long epoch) {
    if (!state().epoch().equals(new Epoch(epoch, self()))) {
      Promote order = new Promote(new Configuration(epoch, 0, Mode.ASYNC, MEMBERS));
      ask(
          self(),
          new Survey(epoch),
          Duration.ofSeconds(1),
          Standing.class,
          any -> send(self(), order));
    }
  }

  /** The last entry that the leader and all of these members hold. */
  static long heldByAll(Collection<String> members, long own, Map<String, Long> followers) {
    return members.stream()
        .mapToLong(member -> followers.getOrDefault(member, own))
        .min()
        .orElse(own);
  }
}
