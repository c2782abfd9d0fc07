package dev.understudy.detection;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Require;
import dev.understudy.detection.HealthMessage.Alive;
import dev.understudy.detection.HealthMessage.Check;
import java.time.Duration;

/** A process that answers health checks. After each start it loads its data and is not ready yet. */
public final class Server extends Node {
  /** Whether the server can serve requests. */
  public record State(boolean isReady) {}

  private final Duration loading;

  private boolean isReady; // volatile: a restarted server loads its data again

  /** Creates a server that needs this long to load its data. */
  public Server(Duration loading) {
    this.loading = Require.notNegative("loading", loading);
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of(HealthMessage.class)
        .on(Check.class, (observer, check) -> reply(new Alive(isReady)))
        .answers(Alive.class);
  }

  @Override
  protected void onStart() {
    setTimer("loaded", loading, () -> {
      isReady = true;
      trace("ready");
    });
  }

  @Override
  public State state() {
    return new State(isReady);
  }
}
