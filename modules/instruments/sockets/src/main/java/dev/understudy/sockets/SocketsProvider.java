package dev.understudy.sockets;

import dev.understudy.sim.SocketLayer;
import dev.understudy.sockets.internal.agent.Agent;
import dev.understudy.sockets.internal.process.ReadOnlyFiles;
import io.vertx.core.file.FileSystem;

/** The service through which a world finds this module. Tests do not use it. */
public final class SocketsProvider implements SocketLayer.Provider {
  /** Called by the service loader. */
  public SocketsProvider() {}

  @Override
  public SocketLayer create(SocketLayer.Platform platform) {
    return new Layer(platform);
  }

  @Override
  public FileSystem readOnly(FileSystem files) {
    return ReadOnlyFiles.of(files);
  }

  @Override
  public void attachAgent() {
    Agent.attach();
  }
}
