import dev.understudy.embedded.MemberBuilder;
import io.vertx.core.*;

/** One instance of the application. A request for /bear adds a bear, and gets the new count. */
public record Shop(MemberBuilder builder, int port) implements Deployable {
  public Future<?> deploy(Context context) {
    Vertx vertx = context.owner();
    return builder.start(vertx, new Stock()).compose(member -> vertx.createHttpServer()
        .requestHandler(request -> member.submit(new Stock.Change(request.path().substring(1), 1))
            .onSuccess(count -> request.response().end(count.toString()))
            .onFailure(cause -> request.response().setStatusCode(500).end(cause.toString())))
        .listen(port, "127.0.0.1"));
  }
}
