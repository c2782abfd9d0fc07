package dev.understudy.postgres;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** Starts a server, says so, and waits to be killed. */
final class TestStarter {
  private TestStarter() {}

  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    Installation installation = Installation.find().orElseThrow();
    installation.own(folder);
    PostgresServer server = new PostgresServer(installation, folder, "athens", "secret");
    server.create();
    if (Boolean.parseBoolean(arguments[1])) {
      server.pause();
    }
    System.out.println("ready");
    new CountDownLatch(1).await();
  }
}
