package dev.understudy.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.http.Exchange;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * The header in which a caller gets the causal context of its read, and sends it back with its write.
 * The context of another key or cluster would replace writes that the caller has never seen. So a
 * checksum follows it, which also covers the key and the cluster.
 */
final class ContextHeader {
  private static final String NAME = "Causal-Context";

  private final Supplier<String> clusterId;

  ContextHeader(Supplier<String> clusterId) {
    this.clusterId = clusterId;
  }

  void addTo(Exchange exchange, String key, String context) {
    exchange.request().response().putHeader(NAME, withChecksum(key, context));
  }

  /**
   * The context that a write has brought; empty if it has no such header.
   *
   * @throws IllegalArgumentException unless a read of this key in this cluster has given it
   */
  Optional<String> readFrom(Exchange exchange, String key) {
    List<String> headers = exchange.request().headers().getAll(NAME);
    if (headers.isEmpty()) {
      return Optional.empty();
    }
    String header = String.join(", ", headers);
    String context = header.substring(0, Math.max(0, header.indexOf('.')));
    if (!header.equals(withChecksum(key, context))) {
      throw new IllegalArgumentException("the " + NAME + " is damaged, or belongs to another key or"
          + " cluster: GET this key, and send back the header of that answer, if it has one");
    }
    return Optional.of(context);
  }

  private String withChecksum(String key, String context) {
    CRC32C checksum = new CRC32C();
    checksum.update(String.join(" ", clusterId.get(), context, key).getBytes(UTF_8));
    return context + "." + HexFormat.of().toHexDigits((int) checksum.getValue());
  }
}
