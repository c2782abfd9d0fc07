package shop;

import dev.understudy.embedded.EmbeddedMember;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import shop.Orders.Command;

/** The job. It runs on the instance that holds the lease, and stops with its timer when that is lost. */
final class ReportJob extends VerticleBase {
  private static final System.Logger LOG = System.getLogger(ReportJob.class.getName());
  private static final long INTERVAL_MILLIS = 1000;

  private final EmbeddedMember<Command, Integer> member;
  private final Database database;
  private final long token;

  ReportJob(EmbeddedMember<Command, Integer> member, Database database, long token) {
    this.member = member;
    this.database = database;
    this.token = token;
  }

  @Override
  public Future<?> start() {
    LOG.log(System.Logger.Level.INFO, "writes the reports, with the token " + token);
    report();
    return Future.succeededFuture();
  }

  /** The next report waits for this one, so that no older one of this holder can overtake it. */
  private void report() {
    member.submit(new Orders.Count())
        .compose(count -> vertx.executeBlocking(() -> database.store(count + " orders", token)))
        .onComplete(
            isStored -> {
              if (!isStored) {
                LOG.log(System.Logger.Level.WARNING, "a later holder has the report");
              }
            },
            cause -> LOG.log(System.Logger.Level.WARNING, "no report: " + cause.getMessage()))
        .onComplete(_ -> next());
  }

  private void next() {
    if (vertx.deploymentIDs().contains(deploymentID())) {
      vertx.setTimer(INTERVAL_MILLIS, _ -> report());
    }
  }
}
