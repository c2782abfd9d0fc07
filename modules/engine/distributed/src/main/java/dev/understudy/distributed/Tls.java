package dev.understudy.distributed;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Mutual TLS between the processes of a cluster: each has a certificate that the cluster's
 * authority has signed, and refuses connections from processes without one.
 *
 * @param folder contains {@code tls.crt}, {@code tls.key} and {@code ca.crt}, the names that a
 *     Kubernetes TLS secret has
 */
public record Tls(Path folder) {
  private static final String CERTIFICATE = "tls.crt";
  private static final String KEY = "tls.key";
  private static final String AUTHORITY = "ca.crt";
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

  /** Refuses a folder in which one of the files is missing. */
  public Tls {
    for (String name : List.of(CERTIFICATE, KEY, AUTHORITY)) {
      if (!Files.isReadable(folder.resolve(name))) {
        throw new IllegalArgumentException("there is no readable " + name + " in " + folder
            + ": TLS needs " + CERTIFICATE + ", " + KEY + " and " + AUTHORITY);
      }
    }
  }

  /** The TLS files of the cluster in this folder: its subfolder {@code tls}, if there is one. */
  public static Optional<Tls> in(Path data) {
    Path folder = data.resolve("tls");
    return Files.exists(folder) ? Optional.of(new Tls(folder)) : Optional.empty();
  }

  /**
   * Switches TLS on for the event bus, which by default would accept any certificate and require
   * none from clients.
   */
  void secure(EventBusOptions bus) {
    bus.setSsl(true)
        .setTrustAll(false)
        .setClientAuth(ClientAuth.REQUIRED)
        .setTrustOptions(new PemTrustOptions().addCertPath(file(AUTHORITY)))
        .setKeyCertOptions(shown().setKeyPath(file(KEY)));
  }

  /** If ca.crt has a certificate for this key, the others know that one whatever tls.crt they have. */
  private PemKeyCertOptions shown() {
    PublicKey own = certificates(folder.resolve(CERTIFICATE)).get(0).getPublicKey();
    for (String block : blocks(folder.resolve(AUTHORITY))) {
      if (parse(folder.resolve(AUTHORITY), block).getPublicKey().equals(own)) {
        return new PemKeyCertOptions().setCertValue(Buffer.buffer(block));
      }
    }
    return new PemKeyCertOptions().setCertPath(file(CERTIFICATE));
  }

  /** Refuses certificates that cannot be read, or that the other processes would refuse today. */
  public void check() {
    X509Certificate own = certificates(folder.resolve(CERTIFICATE)).get(0);
    checkDates(CERTIFICATE, own);
    // An expired authority may stand next to its successor, or next to another one.
    Comparator<X509Certificate> byRelevance = Comparator.comparing(
        authority -> authority.getSubjectX500Principal().equals(own.getIssuerX500Principal()));
    checkDates(AUTHORITY, Collections.max(
        certificates(folder.resolve(AUTHORITY)), byRelevance.thenComparing(X509Certificate::getNotAfter)));
  }

  private void checkDates(String name, X509Certificate certificate) {
    Instant from = certificate.getNotBefore().toInstant();
    Instant until = certificate.getNotAfter().toInstant();
    if (Instant.now().isAfter(until)) {
      throw new IllegalArgumentException("the certificate " + file(name) + " expired at " + until
          + ": run ./lab cluster renew --data DIR in the operator's folder, or ask your own authority,"
          + " and give the new folder tls to every member and client");
    }
    if (Instant.now().isBefore(from)) {
      throw new IllegalArgumentException("the certificate " + file(name) + " is not valid before "
          + from + ": check the clocks of this machine and of the one that made it");
    }
  }

  /** The certificates in a PEM file: at least one, or an {@link IllegalArgumentException}. */
  public static List<X509Certificate> certificates(Path file) {
    return blocks(file).stream().map(block -> parse(file, block)).toList();
  }

  /** Vert.x, too, ignores what is around the blocks. */
  private static List<String> blocks(Path file) {
    try {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      List<String> found = PEM.matcher(text).results().map(MatchResult::group).toList();
      if (found.isEmpty()) {
        throw new IOException("no line BEGIN CERTIFICATE with its END");
      }
      return found;
    } catch (IOException failed) {
      throw unreadable(file, failed);
    }
  }

  private static X509Certificate parse(Path file, String block) {
    InputStream bytes = new ByteArrayInputStream(block.getBytes(StandardCharsets.ISO_8859_1));
    try {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes);
    } catch (CertificateException failed) {
      throw unreadable(file, failed);
    }
  }

  private static IllegalArgumentException unreadable(Path file, Exception cause) {
    return new IllegalArgumentException(
        file + " is no certificate in PEM format (" + cause.getMessage() + "): copy it again", cause);
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }
}
