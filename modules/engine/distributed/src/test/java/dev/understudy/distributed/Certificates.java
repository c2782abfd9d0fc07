package dev.understudy.distributed;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Certificates for tests, each of which is its own authority. */
final class Certificates {
  private static final String WORD = "changeit";

  private Certificates() {}

  /** A folder with a new key, its certificate, and that certificate as the one that is trusted. */
  static Path make(Path folder) throws Exception {
    return make(folder, "-1d");
  }

  /** The same, valid for 90 days from this start, as keytool writes it. */
  static Path make(Path folder, String start) throws Exception {
    Files.createDirectories(folder);
    Path store = folder.resolve("store.p12");
    Process keytool = new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-genkeypair",
            "-startdate",
            start,
            "-keyalg",
            "EC",
            "-alias",
            "own",
            "-dname",
            "CN=localhost",
            "-ext",
            "san=ip:127.0.0.1,dns:localhost",
            "-storetype",
            "PKCS12",
            "-keystore",
            store.toString(),
            "-storepass",
            WORD)
        .redirectErrorStream(true)
        .start();
    String said = new String(keytool.getInputStream().readAllBytes(), Charset.defaultCharset());
    if (keytool.waitFor() != 0) {
      throw new IllegalStateException("keytool failed: " + said);
    }
    write(folder, read(store));
    return folder;
  }

  /** What a client needs that has the certificate in this folder, and trusts it. */
  static SSLContext context(Path folder) throws GeneralSecurityException, IOException {
    KeyStore store = read(folder.resolve("store.p12"));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, WORD.toCharArray());
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("own", store.getCertificate("own"));
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  private static KeyStore read(Path store) throws GeneralSecurityException, IOException {
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream bytes = Files.newInputStream(store)) {
      keys.load(bytes, WORD.toCharArray());
    }
    return keys;
  }

  private static void write(Path folder, KeyStore keys)
      throws GeneralSecurityException, IOException {
    String certificate = pem("CERTIFICATE", keys.getCertificate("own").getEncoded());
    byte[] key = keys.getKey("own", WORD.toCharArray()).getEncoded();
    Files.writeString(folder.resolve("tls.crt"), certificate);
    Files.writeString(folder.resolve("ca.crt"), certificate);
    Files.writeString(folder.resolve("tls.key"), pem("PRIVATE KEY", key));
  }

  private static String pem(String what, byte[] bytes) {
    return "-----BEGIN " + what + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes)
        + "\n-----END " + what + "-----\n";
  }
}
