package dev.understudy.service;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.RunningMember;
import dev.understudy.distributed.Tls;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLException;

/** Sends the orders of an operator to a member, with the credential that the folder has. */
public final class OperatorClient {
  private static final int CONNECT_MILLIS = 5_000;

  private record Answer(int status, Buffer body) {}

  private OperatorClient() {}

  /**
   * Sends an order that the member has registered with {@link MemberHttp#onOrder}, and waits.
   *
   * @param data the folder of the cluster
   * @return the answer; empty if none came, in which case the order may still take effect
   * @throws IllegalArgumentException if the order or the credential was refused
   * @throws IllegalStateException if the order failed
   */
  public static Optional<String> ask(
      Path data, String member, String path, String argument, Duration patience) {
    return exchange(data, member, "POST", OperatorRoutes.PREFIX + path, argument, patience)
        .map(OperatorClient::text);
  }

  /** Whether the member answers that it has joined and caught up. */
  public static boolean isReady(Path data, String member) {
    return exchange(data, member, "GET", "/ready", "", Readiness.PATIENCE.multipliedBy(2))
        .filter(answer -> answer.status() == 200)
        .isPresent();
  }

  /** What the member warns of in its status; nothing if it does not answer. */
  public static List<String> warnings(Path data, String member) {
    try {
      return status(data, member).stream()
          .flatMap(status -> status.getJsonArray("warnings", JsonArray.of()).stream())
          .map(String::valueOf)
          .toList();
    } catch (IllegalArgumentException certificate) {
      return List.of(certificate.getMessage());
    }
  }

  /** The version of this library that the member runs; empty if it does not answer. */
  public static Optional<String> version(Path data, String member) {
    try {
      return status(data, member)
          .map(
              status -> status.getJsonObject("versions", JsonObject.of(member, "1.1.0 or earlier")))
          .map(versions -> versions.getString(member));
    } catch (IllegalArgumentException certificate) {
      return Optional.empty(); // its warnings name the cause
    }
  }

  /** The processes to which the member's messages are dropped; none if it is elsewhere and silent. */
  public static List<String> cuts(Path data, String member) {
    if (Files.exists(data.resolve(member))) {
      return new ClusterFolder(data).cutsOf(member);
    }
    try {
      return status(data, member).stream()
          .flatMap(status -> status.getJsonArray("cutTo", JsonArray.of()).stream())
          .map(String::valueOf)
          .toList();
    } catch (IllegalArgumentException certificate) {
      return List.of(); // its warnings name the cause
    }
  }

  private static Optional<JsonObject> status(Path data, String member) {
    return exchange(data, member, "GET", "/status", "", Readiness.PATIENCE)
        .filter(answer -> answer.status() == 200)
        .map(answer -> answer.body().toJsonObject());
  }

  private static Optional<Answer> exchange(
      Path data, String member, String method, String path, String argument, Duration patience) {
    // A copy of the folder has the token too, but the member does not run in it.
    Optional<HttpFile> here =
        RunningMember.find(data, member).flatMap(running -> HttpFile.read(data.resolve(member)));
    HttpAddress address = here.map(file -> HttpAddress.of(file.url()))
        .orElseGet(() -> HttpAddress.of(ClusterFile.read(data), member));
    try {
      HttpURLConnection request = open(data, address + path);
      request.setRequestMethod(method);
      request.setConnectTimeout((int) Math.min(CONNECT_MILLIS, patience.toMillis()));
      request.setReadTimeout(Math.toIntExact(patience.toMillis()));
      here.ifPresent(file -> request.setRequestProperty("Authorization", "Bearer " + file.token()));
      return Optional.of(send(request, argument.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException failure) {
      if (failure instanceof SSLException && failure.toString().matches("(?is).*(cert|PKIX).*")) {
        throw new IllegalArgumentException(
            member + " and this folder do not trust each other's"
                + " certificates: use the folder of the cluster's operator",
            failure);
      }
      return Optional.empty();
    }
  }

  /** As between members, the authority identifies the cluster, and host names are not compared. */
  private static HttpURLConnection open(Path data, String target) throws IOException {
    Optional<Tls> tls = Stream.of(Certificates.OPERATOR, Certificates.SHARED)
        .map(data::resolve)
        .filter(folder -> Files.exists(folder.resolve(Certificates.KEY)))
        .findFirst()
        .map(Tls::new);
    URI uri = URI.create((tls.isPresent() ? "https://" : "http://") + target);
    HttpURLConnection request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    if (request instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(
          Certificates.context(tls.orElseThrow().folder()).getSocketFactory());
      secure.setHostnameVerifier((host, session) -> true);
    }
    return request;
  }

  private static Answer send(HttpURLConnection request, byte[] argument) throws IOException {
    try {
      request.setRequestProperty("Connection", "close");
      if (request.getRequestMethod().equals("POST")) {
        request.setDoOutput(true);
        request.setFixedLengthStreamingMode(argument.length); // or the JDK may send it twice
        request.getOutputStream().write(argument);
      }
      int status = request.getResponseCode();
      InputStream stream = status == 200 ? request.getInputStream() : request.getErrorStream();
      byte[] body = stream == null ? new byte[0] : stream.readAllBytes();
      if (body.length != request.getContentLengthLong()) {
        throw new EOFException("the answer is cut off");
      }
      return new Answer(status, Buffer.buffer(body));
    } finally {
      request.disconnect();
    }
  }

  private static String text(Answer answer) {
    String body = answer.body().toString();
    if (answer.status() == 200) {
      return body;
    }
    throw body.startsWith("{\"refused\"")
        ? new IllegalArgumentException(answer.body().toJsonObject().getString("refused"))
        : new IllegalStateException(body);
  }
}
