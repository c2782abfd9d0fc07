package second;

import dev.understudy.embedded.*;
import dev.understudy.raft.*;
import io.vertx.core.*;
import io.vertx.core.http.HttpServerRequest;

/** The second release also answers /bear?price=12, /bear?worth, and a probe at /ready. */
public record Shop(MemberBuilder me, int port) implements Deployable {
  public Future<?> deploy(Context context) {
    return me.start(context.owner(), new Stock()).compose(stock -> context.owner().createHttpServer()
        .requestHandler(request -> answer(stock, request))
        .listen(port, "127.0.0.1"));
  }

  private void answer(EmbeddedMember<Stock.Command, Integer> stock, HttpServerRequest request) {
    if (request.path().equals("/ready")) {
      RaftServer.Status status = stock.status();
      request.response().setStatusCode(status.isReady() ? 200 : 503).end(status.leader());
      return;
    }
    String toy = request.path().substring(1);
    String price = request.getParam("price");
    if (price != null && !price.matches("\\d{1,4}")) {
      request.response().setStatusCode(400).end("a price is a number from 0 to 9999");
      return;
    }
    stock.submit(request.params().contains("worth")
            ? new Stock.Worth(toy)
            : new Stock.Change(toy, 1, price == null ? null : Integer.valueOf(price)))
        .onSuccess(result -> request.response().end(result.toString()))
        .onFailure(cause -> request.response()
            .setStatusCode(cause instanceof OverloadedException ? 503 : cause instanceof RefusedException ? 409 : 504)
            .end(cause.toString()));
  }
}
