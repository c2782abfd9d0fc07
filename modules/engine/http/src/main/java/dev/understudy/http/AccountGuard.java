package dev.understudy.http;

import dev.understudy.http.Accounts.Caller;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** Passes on the requests of allowed accounts, and those with the token. Others get 403. */
final class AccountGuard implements Handler<HttpServerRequest> {
  private final Accounts accounts;
  private final Optional<Token> token;
  private final Handler<HttpServerRequest> next;

  // Used on the server's event loop. Weak, because a connection may end as a WebSocket, unreported.
  private final Map<HttpConnection, Future<Caller>> callers = new WeakHashMap<>();

  AccountGuard(Accounts accounts, Optional<Token> token, Handler<HttpServerRequest> next) {
    this.accounts = accounts;
    this.token = token;
    this.next = next;
  }

  @Override
  public void handle(HttpServerRequest request) {
    if (token.isPresent() && token.get().isIn(request)) {
      next.handle(request);
      return;
    }
    Future<Caller> caller = callers.computeIfAbsent(request.connection(), this::lookUp);
    if (caller.isComplete()) {
      decide(request, caller);
    } else {
      request.pause();
      caller.onComplete(known -> {
        decide(request, caller);
        request.resume();
      });
    }
  }

  private Future<Caller> lookUp(HttpConnection connection) {
    return Future.fromCompletionStage(
        accounts.callerAt(end(connection.remoteAddress()), end(connection.localAddress())),
        Vertx.currentContext());
  }

  private void decide(HttpServerRequest request, Future<Caller> caller) {
    Exchange exchange = new Exchange(request, Buffer.buffer());
    if (caller.failed()) {
      GuardedServer.turnAway(exchange, 503, "cannot tell who calls: " + caller.cause());
    } else if (!caller.result().isAllowed()) {
      GuardedServer.turnAway(exchange, 403, caller.result().refusal());
    } else {
      next.handle(request);
    }
  }

  private static InetSocketAddress end(SocketAddress address) {
    return new InetSocketAddress(address.hostAddress(), address.port());
  }
}
