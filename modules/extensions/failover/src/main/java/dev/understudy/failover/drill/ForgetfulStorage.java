package dev.understudy.failover.drill;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.Fence.Stop;
import dev.understudy.fencing.Fence.Stopped;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.util.ArrayList;
import java.util.List;

/** A broken {@link FencedStorage}: it confirms a new epoch and then forgets it. */
final class ForgetfulStorage extends Node {
  // Durable.
  private final List<Write> accepted = new ArrayList<>(); // the last one is the content

  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Write.class, (writer, write) -> accept(write))
        .on(Stop.class, (failover, stop) -> reply(new Stopped(stop.epoch())));
  }

  @Override
  protected void onStart() {
    accepted.addAll(loadLog(Write.class));
  }

  private void accept(Write write) {
    append(write);
    accepted.add(write);
    reply(new Written(write.version()));
  }

  @Override
  public FencedStorage.State state() {
    return new FencedStorage.State(0, List.copyOf(accepted));
  }
}
