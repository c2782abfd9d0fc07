package dev.understudy.notebook.kernel;

import dev.understudy.notebook.CellEngine;
import dev.understudy.notebook.CellResult;
import dev.understudy.notebook.Completions;
import dev.understudy.notebook.internal.OutputBudget;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.zeromq.ZMQ.Socket;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers the requests that are handled one after the other: running cells, and questions about
 * their source.
 */
final class ShellRequests {
  /** No time limit, because the user can interrupt a cell. */
  private static final Duration NO_LIMIT = Duration.ofDays(1_000);

  private final Wire wire;
  private final Socket socket;
  private final Broadcast broadcast;
  private final Input input;
  private final CompletableFuture<CellEngine> engine;
  private final ControlRequests control;
  private int executionCount;

  ShellRequests(
      Wire wire,
      Socket socket,
      Broadcast broadcast,
      Input input,
      CompletableFuture<CellEngine> engine,
      ControlRequests control) {
    this.wire = wire;
    this.socket = socket;
    this.broadcast = broadcast;
    this.input = input;
    this.engine = engine;
    this.control = control;
  }

  /**
   * Answers a request. After a failed cell, also aborts the requests that were queued behind it.
   */
  void serve(Message request) {
    serve(request, false).forEach(queued -> serve(queued, true));
  }

  private List<Message> serve(Message request, boolean abort) {
    broadcast.status(request, "busy");
    List<Message> toAbort = List.of();
    try {
      if (!request.type().equals("execute_request")) {
        answer(request).ifPresent(reply -> wire.send(socket, reply));
      } else if (abort) {
        ObjectNode aborted = json().put("status", "aborted").put("execution_count", executionCount);
        wire.send(socket, request.reply("execute_reply", aborted));
      } else {
        toAbort = execute(request);
      }
    } catch (RuntimeException | Error failure) {
      // A front end waits for a reply to each request, even if it failed.
      failure.printStackTrace();
      ObjectNode reply =
          json().put("status", "error").put("ename", failure.getClass().getName());
      reply.put("evalue", String.valueOf(failure.getMessage())).putArray("traceback");
      wire.send(socket, request.reply(request.type().replace("_request", "_reply"), reply));
    } finally {
      broadcast.status(request, "idle");
    }
    control.afterReply(request);
    return toAbort;
  }

  /** Runs a cell. Returns the requests to abort if it failed. */
  private List<Message> execute(Message request) {
    ObjectNode content = request.content();
    String code = content.path("code").asString("");
    boolean silent = content.path("silent").asBoolean(false);
    if (!silent && content.path("store_history").asBoolean(true)) {
      executionCount++;
    }
    if (!silent) {
      broadcast.publish(
          request,
          "execute_input",
          json().put("code", code).put("execution_count", executionCount));
      broadcast.printFor(request);
    }
    input.readFor(content.path("allow_stdin").asBoolean(false) ? request : null);
    String cellId = request.metadata().path("cellId").asString("");
    CellResult result = silent
        ? runSilently(code)
        : engine.join().run(executionCount, code, NO_LIMIT, notebook(), cellId);
    broadcast.endCell();
    if (result instanceof CellResult.Value value && !silent) {
      ObjectNode shown = Broadcast.bundle(OutputBudget.fitted(value.content()));
      broadcast.publish(request, "execute_result", shown.put("execution_count", executionCount));
    }
    ObjectNode reply = ControlRequests.ok();
    CellResult.Failure failure = result.asFailure();
    List<Message> toAbort = List.of();
    if (failure != null) {
      if (!silent) {
        // Before the reply: requests that a client sends after it has seen the failure must run.
        toAbort = content.path("stop_on_error").asBoolean(true) ? queued() : List.of();
        broadcast.publish(request, "error", error(failure));
      }
      reply = error(failure).put("status", "error");
    } else {
      ObjectNode values = reply.putObject("user_expressions");
      content
          .path("user_expressions")
          .forEachEntry((name, expression) -> values.set(name, evaluate(expression.asString(""))));
      reply.putArray("payload");
    }
    wire.send(socket, request.reply("execute_reply", reply.put("execution_count", executionCount)));
    return toAbort;
  }

  private CellResult runSilently(String code) {
    return broadcast.muted(() -> engine.join().run(executionCount, code, NO_LIMIT));
  }

  private ObjectNode evaluate(String expression) {
    CellResult result = runSilently(expression);
    if (result.asFailure() != null) {
      return error(result.asFailure()).put("status", "error");
    }
    Map<String, String> content =
        result instanceof CellResult.Value value ? OutputBudget.fitted(value.content()) : Map.of();
    return Broadcast.bundle(content).put("status", "ok");
  }

  /**
   * The notebook that Jupyter started this kernel for. Some servers name it relative to their own
   * folder, but they start the kernel next to it.
   */
  private static Path notebook() {
    File named = new File(System.getenv().getOrDefault("JPY_SESSION_NAME", ""));
    try {
      return named.isAbsolute() && named.isFile() ? named.toPath() : Path.of(named.getName());
    } catch (InvalidPathException noFile) {
      return Path.of("");
    }
  }

  private List<Message> queued() {
    List<Message> queued = new ArrayList<>();
    int patience = socket.getReceiveTimeOut();
    socket.setReceiveTimeOut(0);
    Optional<Message> next = wire.receive(socket);
    while (next.isPresent()) {
      queued.add(next.get());
      next = wire.receive(socket);
    }
    socket.setReceiveTimeOut(patience);
    return queued;
  }

  private static ObjectNode error(CellResult.Failure failure) {
    ObjectNode error = json().put("ename", failure.name());
    error.put("evalue", OutputBudget.fitted(failure.message()));
    OutputBudget.fitted(failure.traceback()).forEach(error.putArray("traceback")::add);
    return error;
  }

  private Optional<Message> answer(Message request) {
    ObjectNode reply = ControlRequests.ok();
    String type = request.type();
    switch (type) {
      case "complete_request" -> complete(request.content(), reply);
      case "inspect_request" -> inspect(request.content(), reply);
      case "is_complete_request" -> isComplete(request.content(), reply);
      case "history_request" -> reply.putArray("history");
      case "comm_info_request" -> reply.putObject("comms");
      case "comm_open" -> {
        ObjectNode closed =
            json().put("comm_id", request.content().path("comm_id").asString(""));
        closed.putObject("data");
        broadcast.publish(request, "comm_close", closed);
        return Optional.empty();
      }
      default -> {
        return control.answer(request);
      }
    }
    return Optional.of(request.reply(type.replace("_request", "_reply"), reply));
  }

  private void complete(ObjectNode content, ObjectNode reply) {
    String code = content.path("code").asString("");
    Completions found = engine.join().complete(code, cursor(content, code));
    found.texts().forEach(reply.putArray("matches")::add);
    reply.put("cursor_start", code.codePointCount(0, found.start()));
    reply.put("cursor_end", code.codePointCount(0, found.end()));
    reply.putObject("metadata");
  }

  private void inspect(ObjectNode content, ObjectNode reply) {
    String code = content.path("code").asString("");
    List<String> found = engine.join().inspect(code, cursor(content, code));
    reply.put("found", !found.isEmpty());
    ObjectNode data = reply.putObject("data");
    if (!found.isEmpty()) {
      data.put("text/plain", String.join("\n\n", found));
    }
    reply.putObject("metadata");
  }

  private void isComplete(ObjectNode content, ObjectNode reply) {
    String status = switch (engine.join().readiness(content.path("code").asString(""))) {
      case COMPLETE -> "complete";
      case INCOMPLETE -> "incomplete";
      case INVALID -> "invalid";
    };
    reply.put("status", status).put("indent", status.equals("incomplete") ? "  " : "");
  }

  /** Converts a cursor position: the protocol counts code points, Java counts chars. */
  private static int cursor(ObjectNode content, String code) {
    int codePoints = code.codePointCount(0, code.length());
    return code.offsetByCodePoints(
        0, Math.max(0, Math.min(codePoints, content.path("cursor_pos").asInt(codePoints))));
  }

  private static ObjectNode json() {
    return JsonNodeFactory.instance.objectNode();
  }
}
