package dev.understudy.distributed;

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
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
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
        .setKeyCertOptions(
            new PemKeyCertOptions().setCertPath(file(CERTIFICATE)).setKeyPath(file(KEY)));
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
    try {
      String text = Files.readString(file, StandardCharsets.ISO_8859_1);
      List<X509Certificate> found = new ArrayList<>();
      Matcher block = PEM.matcher(text); // Vert.x, too, ignores what is around the blocks
      while (block.find()) {
        InputStream bytes =
            new ByteArrayInputStream(block.group().getBytes(StandardCharsets.ISO_8859_1));
        found.add(
            (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes));
      }
      if (found.isEmpty()) {
        throw new CertificateException("no line BEGIN CERTIFICATE with its END");
      }
      return found;
    } catch (IOException | CertificateException unreadable) {
      throw new IllegalArgumentException(
          file + " is no certificate in PEM format (" + unreadable.getMessage()
              + "): copy it again",
          unreadable);
    }
  }

  private String file(String name) {
    return folder.resolve(name).toString();
  }
}
