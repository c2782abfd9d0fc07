package dev.understudy.sim;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Takes the place of the machine's resolver: it asks the {@link SocketLayer}, or refuses. */
final class NodeNames extends AddressResolverGroup<InetSocketAddress> {
  private final Sockets sockets;

  NodeNames(Sockets sockets) {
    this.sockets = sockets;
  }

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
    return new InetNameResolver(loop) {
      @Override
      protected void doResolve(String name, Promise<InetAddress> found)
          throws UnknownHostException {
        found.setSuccess(sockets.enabled().resolve((TurnedLoop) loop, name).get(0));
      }

      @Override
      protected void doResolveAll(String name, Promise<List<InetAddress>> found)
          throws UnknownHostException {
        found.setSuccess(sockets.enabled().resolve((TurnedLoop) loop, name));
      }
    }.asAddressResolver();
  }
}
