import dev.understudy.embedded.MemberBuilder;
import io.vertx.core.*;
import java.time.Duration;
import java.util.function.LongConsumer;

/** Every instance deploys this, and one of them writes a report each second. */
public record Reports(MemberBuilder builder, LongConsumer writeReport) implements Deployable {
  public Future<?> deploy(Context context) {
    return builder.start(context.owner()) // or with your state machine
        .compose(member -> member.singleton("reports", Duration.ofSeconds(10), this::job));
  }

  /** A verticle, as a lambda. It stops, with its timers, when this instance loses the lease. */
  private Deployable job(long fencingToken) {
    return context -> Future.succeededFuture(
        context.owner().setPeriodic(1000, _ -> writeReport.accept(fencingToken)));
  }
}
