package dev.understudy.http;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request with its whole body, and the ways to answer it. */
public record Exchange(HttpServerRequest request, Buffer body) {
  private static final String ANY = "*";
  private static final Pattern NEXT_TAG =
      Pattern.compile("\\G[ \t,]*+(W/)?(\"[!#-~\\x80-\\xff]*+\")[ \t]*+(,[ \t,]*+|$)");

  /** True if the client asks for a WebSocket. */
  public boolean isWebSocket() {
    return request.headers().contains("Upgrade", "websocket", true);
  }

  /**
   * The entity tags of {@code If-Match} with their quotes, or {@code *} alone; empty without that
   * header. Weak tags are left out, because they never match (RFC 9110 §13.1.1).
   */
  public Optional<List<String>> ifMatch() {
    return tags("If-Match", false);
  }

  /** The same for {@code If-None-Match}, where a weak tag counts as its strong one (§13.1.2). */
  public Optional<List<String>> ifNoneMatch() {
    return tags("If-None-Match", true);
  }

  private Optional<List<String>> tags(String header, boolean weakCounts) {
    if (!request.headers().contains(header)) {
      return Optional.empty();
    }
    String list = String.join(",", request.headers().getAll(header));
    if (list.equals(ANY)) {
      return Optional.of(List.of(ANY));
    }
    List<String> tags = new ArrayList<>();
    Matcher next = NEXT_TAG.matcher(list);
    do {
      if (!next.find()) {
        throw new IllegalArgumentException(
            header + " is '" + list + "': give * or ETags with their quotes, separated by commas");
      }
      if (weakCounts || next.group(1) == null) {
        tags.add(next.group(2));
      }
    } while (next.end() < list.length());
    return Optional.of(tags);
  }

  /**
   * Answers with content of this media type. For a read, 200 becomes 412 or 304 if a condition is
   * false for the response's {@code ETag} (RFC 9110 §13.2).
   */
  public void send(int status, String type, Buffer content) {
    HttpServerResponse response = request.response();
    if (response.ended() || response.closed()) {
      return;
    }
    boolean isRead = List.of(HttpMethod.GET, HttpMethod.HEAD).contains(request.method());
    if (isRead && status == 200 && !ifMatch().map(this::namesContent).orElse(true)) {
      refuse(412, "If-Match does not hold");
    } else if (isRead && status == 200 && ifNoneMatch().map(this::namesContent).orElse(false)) {
      response.setStatusCode(304).end();
    } else {
      response.putHeader("Content-Length", Integer.toString(content.length())); // also for HEAD
      response.setStatusCode(status).putHeader("Content-Type", type).end(content);
    }
  }

  private boolean namesContent(List<String> tags) {
    return tags.contains(ANY) || !Collections.disjoint(tags, request.response().headers().getAll("ETag"));
  }

  /** Answers with exactly this text. */
  public void send(int status, String text) {
    send(status, "text/plain; charset=utf-8", Buffer.buffer(text));
  }

  /** Answers with one line of JSON. */
  public void send(int status, JsonObject json) {
    send(status, "application/json", json.toBuffer().appendString("\n"));
  }

  /** Says that nothing was done, and why: <code>{"refused": REASON}</code>. */
  public void refuse(int status, String reason) {
    send(status, JsonObject.of("refused", reason));
  }
}
