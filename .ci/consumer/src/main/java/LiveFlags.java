import dev.understudy.embedded.*;
import io.vertx.core.*;
import io.vertx.core.http.*;
import io.vertx.core.json.JsonArray;
import java.util.*;

/** PUT /beta turns that flag on, and DELETE off. A GET is a stream of server-sent events. */
public class LiveFlags extends VerticleBase {
  private final MemberBuilder builder;
  private final int port;
  private final Set<HttpServerResponse> browsers = new HashSet<>();
  private String event = ": no flags are known yet\n\n"; // a comment, which browsers ignore

  public LiveFlags(MemberBuilder builder, int port) {
    this.builder = builder;
    this.port = port;
  }

  public Future<?> start() {
    return builder.start(vertx, new Flags()).compose(member -> member
        .watch(new Flags.Enabled(), this::publish)
        .compose(end -> vertx.createHttpServer()
            .requestHandler(request -> serve(member, request))
            .listen(port, "127.0.0.1")));
  }

  private void publish(Set<String> enabled) {
    event = "data: " + new JsonArray(List.copyOf(enabled)).encode() + "\n\n";
    List.copyOf(browsers).forEach(this::send);
  }

  /** A stalled browser skips events, and gets the newest one when it reads again. */
  private void send(HttpServerResponse browser) {
    if (browser.writeQueueFull()) {
      browser.drainHandler(drained -> send(browser));
    } else {
      browser.drainHandler(null).write(event);
    }
  }

  private void serve(EmbeddedMember<Flags.Command, Set<String>> member, HttpServerRequest request) {
    HttpServerResponse response = request.response();
    if (request.method() == HttpMethod.GET) {
      browsers.add(response.closeHandler(closed -> browsers.remove(response)));
      response.setChunked(true).putHeader("Content-Type", "text/event-stream").write(event);
    } else {
      member.submit(new Flags.Switch(request.path().substring(1), request.method() == HttpMethod.PUT))
          .onComplete(done -> response.setStatusCode(done.succeeded() ? 204 : 500).end());
    }
  }
}
