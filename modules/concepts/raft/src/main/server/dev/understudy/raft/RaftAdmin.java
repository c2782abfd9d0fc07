package dev.understudy.raft;

import dev.understudy.cluster.Client;
import dev.understudy.raft.Change.AddLearner;
import dev.understudy.raft.Change.HandOver;
import dev.understudy.raft.Change.Promote;
import dev.understudy.raft.Change.Remove;
import dev.understudy.storage.Command;
import io.vertx.core.Future;

/**
 * Changes the members and the leader of a cluster of {@link RaftServer}s while it serves. Each future
 * has the members after the change, or fails like that of {@link RaftClient#submit}.
 */
public final class RaftAdmin {
  private static final int PROMOTION_ATTEMPTS = 6; // each lasts until Client.DEADLINE

  private final Client client;
  private final String credential;

  /** Acts through this client, with a credential for {@link RaftOptions#withOperator}. */
  public RaftAdmin(Client client, String credential) {
    this.client = client;
    this.credential = credential;
  }

  /** Reads the current members. This needs no valid credential. */
  public Future<Configuration> members() {
    return ask(new Change.None());
  }

  /** Adds a voter, which starts {@link RaftOptions#joining} before this call or during it. */
  public Future<Configuration> add(String name) {
    return addLearner(name).compose(added -> promote(name));
  }

  /** Adds a member that gets the log and is not counted. */
  public Future<Configuration> addLearner(String name) {
    return ask(new AddLearner(name));
  }

  /** Makes a learner a voter. Waits up to a minute for it to catch up. */
  public Future<Configuration> promote(String name) {
    return promote(name, PROMOTION_ATTEMPTS);
  }

  private Future<Configuration> promote(String name, int attempts) {
    return ask(new Promote(name)).recover(failure -> {
      if (!(failure instanceof OutcomeUnknownException)) {
        return Future.failedFuture(failure);
      }
      return attempts > 1
          ? promote(name, attempts - 1)
          : Future.failedFuture(
              new OutcomeUnknownException(
                  name
                      + " has not caught up, or the cluster has no leader: check that it runs, and add it again"));
    });
  }

  /** Removes a member. This is refused if no majority of the remaining voters answers. */
  public Future<Configuration> remove(String name) {
    return ask(new Remove(name));
  }

  /** Removes and adds a member that has lost its disk. If it ends halfway, call {@link #add}. */
  public Future<Configuration> replace(String name) {
    return remove(name).compose(removed -> add(name));
  }

  /** Makes this voter the leader. Requests wait meanwhile, for at most an election timeout. */
  public Future<Configuration> transfer(String name) {
    return ask(new HandOver(name));
  }

  private Future<Configuration> ask(Change change) {
    Command command = Encoding.pack(Change.CODEC.encode(change));
    return client
        .execute(command, RequestKind.CHANGE.wish + credential)
        .transform(RaftClient::resultOf)
        .map(Configuration.CODEC::decode);
  }
}
