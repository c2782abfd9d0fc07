package dev.understudy.benchmarks.processes;

import dev.understudy.raft.RaftClient;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Sets a key of an {@link EmbeddedMap}, and gets its previous value. */
final class EmbeddedClient implements BiFunction<String, String, CompletionStage<?>> {
  private final RaftClient<EmbeddedMap.Put, String> commands;

  EmbeddedClient(String members) {
    commands =
        EmbeddedMap.cluster(members).connect(Vertx.vertx(), EmbeddedMap.class).await();
  }

  @Override
  public CompletionStage<?> apply(String key, String value) {
    return commands.submit(new EmbeddedMap.Put(key, value)).toCompletionStage();
  }
}
