package dev.understudy.service;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.Tls;
import dev.understudy.http.GuardedServer;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.sim.internal.Blocking;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;

/**
 * The certificates in the folder of a cluster. Every member and client has the subfolder {@code
 * tls}. Only the operator has {@code operator}, with the key of the certificate that members know
 * as {@code tls/operator.crt}.
 *
 * <p>{@code tls/ca.crt} has two certificates. One is the authority, whose key is the operator's; with
 * it an HTTP client checks hosts and dates. The other is signed by the members' own key and never
 * changes; members show it to each other. A renewal keeps the keys, so members with old and new
 * folders accept each other, and can restart one at a time.
 */
public final class Certificates {
  /** How long new certificates are valid. */
  public static final int DAYS = 365;

  static final String SHARED = "tls";
  static final String OPERATOR = "operator";
  static final String CERTIFICATE = "tls.crt";
  static final String KEY = "tls.key";
  static final String AUTHORITY = "ca.crt";
  static final String OF_OPERATOR = "operator.crt";

  private static final X500Principal AUTHORITY_NAME = new X500Principal("CN=understudy-authority");
  private static final List<String> LOOPBACK = List.of("127.0.0.1", "localhost");
  private static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;
  private static final Duration NOTICE = Duration.ofDays(30);

  private Certificates() {}

  /**
   * Creates the subfolders {@code tls} and {@code operator}. If {@code tls} exists, its certificate
   * stays and it gains an operator.
   *
   * @param hosts the names or addresses at which HTTP clients will ask the members
   * @throws IllegalArgumentException if the cluster has an operator already, or a host is invalid
   */
  public static void create(Path data, Collection<String> hosts) {
    Path shared = data.resolve(SHARED);
    if (Files.exists(shared.resolve(OF_OPERATOR)) || Files.exists(data.resolve(OPERATOR))) {
      throw new IllegalArgumentException(data + " has certificates already: renew them with ./lab"
          + " cluster renew; for new keys, first move its folders tls and operator away");
    }
    hosts.forEach(Signer::host);
    boolean isNew = Tls.in(data).isEmpty();
    try {
      if (isNew) {
        Files.copy(generate("cluster", shared), shared.resolve(AUTHORITY));
      }
      Files.copy(generate("operator", data.resolve(OPERATOR)), shared.resolve(OF_OPERATOR));
      replace(
          data.resolve(OPERATOR).resolve(AUTHORITY), Files.readString(shared.resolve(AUTHORITY)));
      if (isNew) {
        signMembers(data, hosts, end());
      }
    } catch (IOException | GeneralSecurityException failed) {
      throw unwritten(data, failed);
    }
  }

  /**
   * Gives the certificates new dates, even if they have expired. The keys stay. A member uses them
   * from its next start, and an interrupted call can be repeated.
   *
   * @param hosts are named in addition to those named before, and to those of the members
   * @return false if only the operator's was renewed, because another authority has signed the members'
   * @throws IllegalArgumentException if this is not the operator's folder, or a host is invalid
   */
  public static boolean renew(Path data, Collection<String> hosts) {
    return renew(data, hosts, end());
  }

  static boolean renew(Path data, Collection<String> hosts, Instant until) {
    try {
      Signer operator = operator(data);
      boolean isOurs = signMembers(data, hosts, until);
      String certificate = pem(operator.sign(operator, until, LOOPBACK));
      replace(data.resolve(OPERATOR).resolve(CERTIFICATE), certificate);
      share(data, OF_OPERATOR, certificate);
      replace(
          data.resolve(OPERATOR).resolve(AUTHORITY),
          Files.readString(data.resolve(SHARED).resolve(AUTHORITY)));
      return isOurs;
    } catch (IOException | GeneralSecurityException failed) {
      throw unwritten(data, failed);
    }
  }

  /** Adds the host of a new member to the certificate, or tells why HTTP clients will refuse it. */
  static void cover(Path data, String address, Consumer<String> progress) {
    String host = HttpAddress.of("//" + address).host();
    Path file = data.resolve(SHARED).resolve(CERTIFICATE);
    String lacks =
        "the certificate " + file + " does not name " + host + ", so curl will refuse it: ";
    try {
      if (read(file).filter(certificate -> !names(certificate, host)).isPresent()) {
        progress.accept(
            signMembers(data, List.of(host), end())
                ? "the certificate now names " + host + ": give the new " + file.getParent()
                    + " to that member and to its HTTP clients"
                : lacks + "get one that does from your authority");
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException failed) {
      progress.accept(
          lacks + "run ./lab cluster renew " + host + " (here: " + failed.getMessage() + ")");
    }
  }

  /** What to tell the operator about a certificate that a member has loaded, if its end is near. */
  static Optional<String> warning(X509Certificate certificate, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    return Optional.of("its certificate " + (now.isAfter(end) ? "expired" : "expires") + " at "
            + end + ": run ./lab cluster renew, give it the new folder tls, and restart it")
        .filter(text -> now.plus(NOTICE).isAfter(end));
  }

  /** True if an HTTP client accepts the certificate at this host. */
  static boolean names(X509Certificate certificate, String host) {
    return hosts(certificate).stream()
        .anyMatch(named -> (named.contains(":") && host.contains(":"))
            ? Signer.host(named).equals(Signer.host(host)) // IPv6 has many spellings
            : named.equalsIgnoreCase(host) || named.equals(host.replaceFirst("^[^.]+", "*")));
  }

  /** The certificate and the key in this folder. */
  static PemKeyCertOptions own(Path folder) {
    return new PemKeyCertOptions()
        .setCertValue(content(folder.resolve(CERTIFICATE)))
        .setKeyValue(content(folder.resolve(KEY)));
  }

  /** The authority in this folder, and the operator if there is one. */
  static TrustOptions trusted(Path folder) {
    return new TrustedKeys(Stream.of(AUTHORITY, OF_OPERATOR)
            .map(folder::resolve)
            .filter(Files::exists)
            .flatMap(file -> Tls.certificates(file).stream())
            .toList())
        .options();
  }

  /** The same for a client of the JDK, which cannot parse PEM itself. */
  static SSLContext context(Path folder) {
    new Tls(folder).check();
    Vertx parser = GuardedServer.smallVertx();
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          own(folder).getKeyManagerFactory(parser).getKeyManagers(),
          trusted(folder).getTrustManagerFactory(parser).getTrustManagers(),
          null);
      return context;
    } catch (Exception damaged) {
      throw new IllegalArgumentException(
          "the key or a certificate in " + folder + " is damaged (" + damaged.getMessage()
              + "): copy the folder again",
          damaged);
    } finally {
      Blocking.await(parser::close);
    }
  }

  private static Buffer content(Path file) {
    try {
      return Buffer.buffer(Files.readAllBytes(file));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Reads a certificate; empty if there is no such file. */
  static Optional<X509Certificate> read(Path file) {
    return Files.exists(file) ? Optional.of(Tls.certificates(file).get(0)) : Optional.empty();
  }

  /** Signs the members' key again; false if they do not trust that key itself. */
  private static boolean signMembers(Path data, Collection<String> more, Instant until)
      throws IOException, GeneralSecurityException {
    Signer authority = new Signer(AUTHORITY_NAME, operator(data).keys());
    Path shared = data.resolve(SHARED);
    X509Certificate current = Tls.certificates(shared.resolve(CERTIFICATE)).get(0);
    List<X509Certificate> trusted = Tls.certificates(shared.resolve(AUTHORITY));
    if (trusted.stream().noneMatch(one -> one.getPublicKey().equals(current.getPublicKey()))) {
      return false;
    }
    Signer members = load(shared);
    Set<String> hosts = new LinkedHashSet<>(hosts(current));
    hosts.addAll(more);
    ClusterFile.last(data)
        .ifPresent(list -> list.members()
            .keySet()
            .forEach(name -> hosts.add(HttpAddress.of(list, name).host())));
    String certificate = pem(authority.sign(members, until, hosts));
    StringBuilder roots =
        new StringBuilder(pem(authority.signAsAuthority(Instant.now().plus(AUTHORITY_LIFE))));
    for (X509Certificate other : trusted) {
      if (!other.getPublicKey().equals(authority.keys().getPublic())) {
        roots.append(pem(other.getEncoded()));
      }
    }
    replace(data.resolve(OPERATOR).resolve(AUTHORITY), roots.toString());
    share(data, AUTHORITY, roots.toString());
    share(data, CERTIFICATE, certificate);
    return true;
  }

  private static List<String> hosts(X509Certificate certificate) {
    try {
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
          .map(name -> name.get(1).toString())
          .toList();
    } catch (GeneralSecurityException unreadable) {
      throw new IllegalArgumentException("the hosts in a certificate are damaged", unreadable);
    }
  }

  private static Signer operator(Path data) throws IOException, GeneralSecurityException {
    if (!Files.exists(data.resolve(OPERATOR).resolve(KEY))) {
      throw new IllegalArgumentException(
          data + " has no operator/tls.key, which signs certificates:"
              + " use the operator's folder, or make an operator with ./lab cluster certificates");
    }
    return load(data.resolve(OPERATOR));
  }

  private static Signer load(Path folder) throws IOException, GeneralSecurityException {
    X509Certificate certificate = Tls.certificates(folder.resolve(CERTIFICATE)).get(0);
    String text = Files.readString(folder.resolve(KEY), StandardCharsets.ISO_8859_1);
    byte[] key =
        Base64.getMimeDecoder().decode(text.replaceAll("(?s).*BEGIN PRIVATE KEY|-END.*", ""));
    KeyFactory keys = KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm());
    return new Signer(
        certificate.getSubjectX500Principal(),
        new KeyPair(
            certificate.getPublicKey(), keys.generatePrivate(new PKCS8EncodedKeySpec(key))));
  }

  /** Writes a new key, and returns the file of a certificate that is signed with that key. */
  private static Path generate(String name, Path folder)
      throws IOException, GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    Signer own =
        new Signer(new X500Principal("CN=understudy-" + name), generator.generateKeyPair());
    PrivateFiles.replaceSecret(
        PrivateFiles.createFolders(folder).resolve(KEY),
        pem("PRIVATE KEY", own.keys().getPrivate().getEncoded()));
    replace(folder.resolve(CERTIFICATE), pem(own.sign(own, end(), LOOPBACK)));
    return folder.resolve(CERTIFICATE);
  }

  /** Replaces a file of the folder tls, and its copy in the handout of a class. */
  private static void share(Path data, String name, String content) throws IOException {
    for (Path folder : List.of(data, data.resolve(Classroom.HANDOUT))) {
      if (Files.isDirectory(folder.resolve(SHARED))) {
        replace(folder.resolve(SHARED).resolve(name), content);
      }
    }
  }

  /** In one step, because members and clients read the file meanwhile. */
  private static void replace(Path file, String content) throws IOException {
    PrivateFiles.replace(file, content.getBytes(StandardCharsets.UTF_8));
  }

  private static Instant end() {
    return Instant.now().plus(Duration.ofDays(DAYS));
  }

  private static RuntimeException unwritten(Path data, Exception cause) {
    return cause instanceof IOException failed
        ? new UncheckedIOException(failed)
        : new IllegalArgumentException(
            "a key in " + data + " is damaged, or not in PKCS #8 (" + cause.getMessage()
                + "): copy it again",
            cause);
  }

  private static String pem(byte[] certificate) {
    return pem("CERTIFICATE", certificate);
  }

  private static String pem(String kind, byte[] bytes) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
    return "-----BEGIN " + kind + "-----\n" + lines + "\n-----END " + kind + "-----\n";
  }
}
