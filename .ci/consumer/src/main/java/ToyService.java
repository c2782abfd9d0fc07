import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.function.Supplier;

/** An ordinary HTTP service, which knows nothing of Understudy. */
public final class ToyService extends VerticleBase {
  private final Supplier<String> database;

  public ToyService(Supplier<String> database) {
    this.database = database;
  }

  @Override
  public Future<?> start() {
    return vertx
        .createHttpServer()
        .requestHandler(request -> request.response().end(database.get()))
        .listen(8080);
  }
}
