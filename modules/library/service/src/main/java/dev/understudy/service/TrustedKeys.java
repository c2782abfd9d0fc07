package dev.understudy.service;

import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import javax.net.ssl.X509TrustManager;

/**
 * Accepts a peer whom a trusted certificate has signed, or who has the key of one. The handshake
 * proves that it has the key. So a renewed certificate is accepted where only the old one is known.
 */
final class TrustedKeys extends TrustManagerFactorySpi implements X509TrustManager {
  private final List<X509Certificate> trusted;
  private final X509TrustManager authorities;

  TrustedKeys(List<X509Certificate> trusted) {
    this.trusted = trusted;
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate certificate : trusted) {
        store.setCertificateEntry("trusted-" + store.size(), certificate);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      authorities = (X509TrustManager) factory.getTrustManagers()[0];
    } catch (IOException | GeneralSecurityException impossible) {
      throw new IllegalStateException("every JDK has PKCS12 and PKIX", impossible);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (!hasTrustedKey(chain[0])) {
      authorities.checkClientTrusted(chain, type);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    if (!hasTrustedKey(chain[0])) {
      authorities.checkServerTrusted(chain, type);
    }
  }

  /** None is named, or a client would hold back a certificate from a newer authority. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  /** Vert.x has a wrapper for a single trust manager, but that needs SLF4J. */
  TrustOptions options() {
    return TrustOptions.wrap(new TrustManagerFactory(this, null, "PKIX") {});
  }

  @Override
  protected TrustManager[] engineGetTrustManagers() {
    return new TrustManager[] {this};
  }

  @Override
  protected void engineInit(KeyStore ignored) {}

  @Override
  protected void engineInit(ManagerFactoryParameters ignored) {}

  private boolean hasTrustedKey(X509Certificate peer) {
    return trusted.stream().anyMatch(one -> one.getPublicKey().equals(peer.getPublicKey()));
  }
}
