package dev.understudy.postgres;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.failover.FailoverMessage.Check;
import dev.understudy.failover.FailoverMessage.Opinion;
import dev.understudy.postgres.PostgresServer.Position;
import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Promote;
import dev.understudy.replication.ReplicationMessage.Promoted;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Survey;

/**
 * The agent of a PostgreSQL server. For the orchestrator and its observers it is a replica like
 * those of the course; the index of an entry is a position in PostgreSQL's write-ahead log, in
 * bytes.
 */
final class ServerNode extends Node {
  /** The latest epoch that it promised to follow, which is never promised again. */
  record Epoch(long number) {}

  private final PostgresServer server;
  private final Mode mode;

  // Durable.
  private Epoch epoch;

  /** Creates an agent of a server that acknowledges writes in this mode. */
  ServerNode(PostgresServer server, Mode mode) {
    this.server = server;
    this.mode = mode;
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Check.class, this::onCheck)
        .on(Survey.class, this::onSurvey)
        .on(Promote.class, this::onPromote);
  }

  @Override
  protected void onStart() {
    epoch = load(Epoch.class).orElse(new Epoch(1));
  }

  /** Notices immediately when its own server has ended. Observers notice only its silence. */
  private void onCheck(String orchestrator, Check check) {
    boolean hasEnded = check.leader().equals(self()) && !server.isRunning();
    reply(new Opinion(check.epoch(), hasEnded, 0));
  }

  /**
   * Answers with the current position of PostgreSQL, so that a missing answer shows that PostgreSQL
   * does not work. A primary promises nothing, because it cannot step down: it has to be fenced.
   */
  private void onSurvey(String sender, Survey survey) {
    boolean isPromised =
        survey.epoch() > epoch.number() && (server.isReady() || !server.isRunning());
    if (isPromised) {
      epoch = new Epoch(survey.epoch());
      save(epoch);
    }
    if (server.isRunning()) {
      replyWhen(vertx.executeBlocking(server::position).map(at -> standing(isPromised, mode, at)));
    } else if (isPromised) {
      // Its data will be replaced, so it is as good as empty. Nobody needs to wait for it.
      reply(standing(true, Mode.ASYNC, new Position(0, 0)));
    }
  }

  private Standing standing(boolean isPromised, Mode acknowledged, Position at) {
    Configuration configuration = new Configuration(epoch.number(), 0, acknowledged, peers());
    return new Standing(isPromised, epoch.number(), at.timeline(), at.bytes(), configuration);
  }

  private void onPromote(String orchestrator, Promote promote) {
    if (promote.configuration().epoch() == epoch.number() && server.isRunning()) {
      Promoted answer = new Promoted(epoch.number());
      replyWhen(vertx.executeBlocking(
          () -> {
            server.promote();
            return answer;
          },
          false)); // health checks go on meanwhile
    }
  }

  @Override
  public Epoch state() {
    return epoch;
  }
}
