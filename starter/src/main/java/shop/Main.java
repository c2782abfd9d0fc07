package shop;

import io.vertx.core.Vertx;

/** Runs one instance, with the settings of its environment. */
public final class Main {
  /** The exit code if the instance cannot start, or its member has stopped by itself. */
  static final int CANNOT_RUN = 2;

  private Main() {}

  static void main() {
    try {
      Shop shop = new Shop(Settings.of(System.getenv()));
      Vertx.vertx().deployVerticle(shop).await();
      shop.stopped().await();
    } catch (Exception cause) { // await also throws checked ones, such as that of a port in use
      System.err.println(cause.getMessage());
    }
    System.exit(CANNOT_RUN);
  }
}
