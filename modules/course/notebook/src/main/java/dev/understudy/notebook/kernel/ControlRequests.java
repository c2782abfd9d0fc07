package dev.understudy.notebook.kernel;

import dev.understudy.notebook.CellEngine;
import dev.understudy.notebook.Notebook;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Answers the requests that do not wait for a running cell. */
final class ControlRequests {
  private final CompletableFuture<CellEngine> engine;
  private final CountDownLatch shutdown;

  ControlRequests(CompletableFuture<CellEngine> engine, CountDownLatch shutdown) {
    this.engine = engine;
    this.shutdown = shutdown;
  }

  /** The reply; empty for a request that belongs to another channel. */
  Optional<Message> answer(Message request) {
    return switch (request.type()) {
      case "kernel_info_request" -> Optional.of(request.reply("kernel_info_reply", kernelInfo()));
      case "interrupt_request" -> {
        engine.thenAccept(CellEngine::interrupt);
        yield Optional.of(request.reply("interrupt_reply", ok()));
      }
      case "shutdown_request" -> {
        boolean restart = request.content().path("restart").asBoolean(false);
        yield Optional.of(request.reply("shutdown_reply", ok().put("restart", restart)));
      }
      default -> Optional.empty();
    };
  }

  /** Performs the action of a request that must wait until the reply was sent. */
  void afterReply(Message request) {
    if (request.type().equals("shutdown_request")) {
      shutdown.countDown();
    }
  }

  static ObjectNode ok() {
    return JsonNodeFactory.instance.objectNode().put("status", "ok");
  }

  private static ObjectNode kernelInfo() {
    ObjectNode info = ok().put("protocol_version", Message.PROTOCOL_VERSION)
        .put("implementation", "understudy")
        .put("implementation_version", "0.1")
        .put("banner", "Java " + Runtime.version() + " (Understudy)");
    info.putArray("help_links");
    info.set("language_info", Notebook.languageInfo());
    return info;
  }
}
