package dev.understudy.distributed;

import io.netty.resolver.AddressResolver;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.dns.impl.DnsAddressResolverProvider;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.PromiseInternal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The current addresses of host names. The JDK keeps an answer for 30 s, and only a setting for the
 * whole JVM changes that. So this class asks Vert.x's resolver, and the JDK only for names that are
 * neither in the hosts file nor in the DNS, or if the module path hides that resolver.
 */
final class HostNames {
  private static final long PATIENCE_MILLIS = 1000;

  private final ContextInternal context;
  private final String hostsFile; // null for that of the system
  private final Map<String, Future<InetAddress>> known = new HashMap<>();
  private final Map<String, Future<InetAddress>> latest = new HashMap<>(); // may be in flight
  private AddressResolver<InetSocketAddress>
      resolver; // created for the first name, because it opens a socket

  HostNames(Vertx vertx, String hostsFile) {
    this.hostsFile = hostsFile;
    context = (ContextInternal) vertx.getOrCreateContext();
  }

  static boolean isIpAddress(String host) {
    return NetUtil.createByteArrayFromIpAddressString(host) != null;
  }

  /** The last known address of a host. It waits for a lookup only if none has succeeded yet. */
  synchronized Future<InetAddress> addressOf(String host) {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
    if (literal != null) {
      return Future.succeededFuture(literal);
    }
    Future<InetAddress> lookup = latest.computeIfAbsent(host, this::lookUp);
    return lookup.succeeded() ? lookup : known.getOrDefault(host, lookup);
  }

  /** Looks all names up again. A name keeps its address while the name server fails. */
  synchronized void refresh() {
    latest.replaceAll((host, lookup) -> {
      if (lookup.succeeded()) {
        known.put(host, lookup);
      }
      return lookup.isComplete() ? lookUp(host) : lookup;
    });
  }

  private Future<InetAddress> lookUp(String host) {
    return host.equals("localhost")
        ? askJdk(host)
        : Future.succeededFuture(host)
            .compose(this::askResolver)
            .recover(unknown -> hostsFile == null || unknown instanceof IllegalAccessError
                ? askJdk(host)
                : Future.failedFuture(unknown));
  }

  private Future<InetAddress> askResolver(String host) {
    PromiseInternal<InetSocketAddress> found = context.promise();
    var _ = resolver().resolve(InetSocketAddress.createUnresolved(host, 0)).addListener(found);
    return found.future().map(InetSocketAddress::getAddress);
  }

  private Future<InetAddress> askJdk(String host) {
    return context.executeBlocking(() -> InetAddress.getByName(host), false);
  }

  private AddressResolver<InetSocketAddress> resolver() {
    if (resolver == null) {
      AddressResolverOptions options = new AddressResolverOptions()
          .setQueryTimeout(PATIENCE_MILLIS)
          .setCacheMaxTimeToLive(1)
          .setHostsPath(hostsFile)
          .setHostsRefreshPeriodUnit(TimeUnit.MILLISECONDS)
          .setHostsRefreshPeriod(250);
      resolver = DnsAddressResolverProvider.create(context.owner(), options)
          .resolver(options)
          .getResolver(context.nettyEventLoop());
    }
    return resolver;
  }
}
