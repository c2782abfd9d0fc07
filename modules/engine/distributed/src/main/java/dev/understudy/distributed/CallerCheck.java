package dev.understudy.distributed;

import dev.understudy.http.Accounts;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides whether the event bus gets a connection that its port has accepted. */
@FunctionalInterface
interface CallerCheck {
  /** The answer may come on any thread. */
  CompletionStage<Boolean> admits(InetSocketAddress remote, InetSocketAddress local);

  /**
   * With TLS the certificate decides. A guest must hear the members of another account too: it takes
   * only messages to its random name, which it tells only to them.
   */
  static CallerCheck of(JoinOptions options, Troubles troubles) {
    return options.tls().isPresent() || options.isGuest()
        ? (remote, local) -> CompletableFuture.completedStage(true)
        : only(Accounts.ofThisProcess(), troubles);
  }

  /** Admits only these accounts, and warns of others. */
  static CallerCheck only(Accounts accounts, Troubles troubles) {
    return (remote, local) -> accounts.callerAt(remote, local).handle((caller, failure) -> {
      if (failure != null) {
        troubles.warn("refused a connection: cannot tell who calls: " + failure);
        return false;
      }
      if (!caller.isAllowed() && caller.uid().isPresent()) { // otherwise it has hung up
        troubles.warn("refused a connection: " + caller.refusal());
      }
      return caller.isAllowed();
    });
  }
}
