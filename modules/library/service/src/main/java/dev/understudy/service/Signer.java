package dev.understudy.service;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** A name and its keys, which sign certificates. The JDK has no API for that, so Bouncy Castle does. */
record Signer(X500Principal name, KeyPair keys) {
  /** Certifies that this signer is an authority, without others below it. */
  byte[] signAsAuthority(Instant until) throws IOException, GeneralSecurityException {
    return sign(draft(this, until)
        .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
        .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
  }

  /** Certifies that the subject is a client, and the server at these hosts. */
  byte[] sign(Signer subject, Instant until, Collection<String> hosts)
      throws IOException, GeneralSecurityException {
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    GeneralName[] names = hosts.stream().map(Signer::host).toArray(GeneralName[]::new);
    return sign(draft(subject, until)
        .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
        .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names)));
  }

  /** An IP address or a host name. A certificate has no brackets, no zone and no final dot. */
  static GeneralName host(String given) {
    String host = given.replaceAll("^\\[|]$|\\.$|%.*", "");
    if (IPAddress.isValid(host)) {
      return new GeneralName(GeneralName.iPAddress, host);
    }
    if (!host.matches("(?![\\d.]+$)(\\*\\.)?[\\w-]+(\\.[\\w-]+)*")) {
      throw new IllegalArgumentException(
          "no certificate can be made for '" + host + "': give host names or IP addresses");
    }
    return new GeneralName(GeneralName.dNSName, host);
  }

  private X509v3CertificateBuilder draft(Signer subject, Instant until)
      throws IOException, GeneralSecurityException {
    PublicKey key = subject.keys().getPublic();
    BigInteger serial = new BigInteger(127, new SecureRandom());
    Instant yesterday = Instant.now().minus(Duration.ofDays(1)); // the clocks of laptops differ
    JcaX509ExtensionUtils ids = new JcaX509ExtensionUtils();
    return new JcaX509v3CertificateBuilder(
            name, serial, Date.from(yesterday), Date.from(until), subject.name(), key)
        .addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(key))
        .addExtension(
            Extension.authorityKeyIdentifier,
            false,
            ids.createAuthorityKeyIdentifier(keys.getPublic()));
  }

  private byte[] sign(X509v3CertificateBuilder draft) throws IOException, GeneralSecurityException {
    boolean isRsa = keys.getPublic().getAlgorithm().equals("RSA");
    try {
      return draft
          .build(new JcaContentSignerBuilder(isRsa ? "SHA256withRSA" : "SHA256withECDSA")
              .build(keys.getPrivate()))
          .getEncoded();
    } catch (OperatorCreationException unfit) {
      throw new GeneralSecurityException(unfit.getMessage(), unfit);
    }
  }
}
