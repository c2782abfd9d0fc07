package dev.understudy.fencing;

import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.fencing.StorageMessage.Write;
import dev.understudy.fencing.StorageMessage.Written;
import java.util.ArrayList;
import java.util.List;

/** A storage that does not check epochs, as most do not. */
public final class OpenStorage extends Node {
  // Durable.
  private final List<Write> accepted = new ArrayList<>(); // the last one is the content

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Write.class, this::onWrite);
  }

  @Override
  protected void onStart() {
    accepted.addAll(loadLog(Write.class));
  }

  private void onWrite(String writer, Write write) {
    append(write);
    accepted.add(write);
    reply(new Written(write.version()));
  }

  @Override
  public FencedStorage.State state() {
    return new FencedStorage.State(0, List.copyOf(accepted));
  }
}
