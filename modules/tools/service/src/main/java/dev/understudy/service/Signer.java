package dev.understudy.service;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.core.buffer.Buffer;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/**
 * A name and its keys, which sign certificates in DER (RFC 5280 §4.1). The JDK has the cryptography,
 * but writes certificates only in its keytool, which costs two processes for each.
 */
record Signer(X500Principal name, KeyPair keys) {
  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 0x04;
  private static final String VERSION_3 = "a003020102";
  private static final String ECDSA_SHA_256 = "300a06082a8648ce3d040302";
  private static final String RSA_SHA_256 = "300d06092a864886f70d01010b0500";

  /** Two critical extensions: an authority without others below it, whose key signs certificates. */
  private static final String IS_AUTHORITY =
      "30120603551d130101ff040830060101ff020100" + "300e0603551d0f0101ff040403020204";

  private static final String FOR_SERVERS_AND_CLIENTS =
      "301d0603551d250416301406082b0601050507030106082b06010505070302";
  private static final String SUBJECT_NAMES = "0603551d11";
  private static final String SUBJECT_KEY = "0603551d0e";
  private static final String ISSUER_KEY = "0603551d23";
  private static final String BYTE = "(25[0-5]|(2[0-4]|1\\d|[1-9])?\\d)";

  /** Certifies that this signer is an authority. */
  byte[] signAsAuthority(Instant until) throws GeneralSecurityException {
    return sign(this, until, hex(IS_AUTHORITY));
  }

  /** Certifies that the subject is a client, and the server at these hosts. */
  byte[] sign(Signer subject, Instant until, Collection<String> hosts)
      throws GeneralSecurityException {
    byte[] names = der(SEQUENCE, hosts.stream().map(Signer::host).toArray(byte[][]::new));
    return sign(subject, until, join(hex(FOR_SERVERS_AND_CLIENTS), extension(SUBJECT_NAMES, names)));
  }

  private byte[] sign(Signer subject, Instant until, byte[] extensions)
      throws GeneralSecurityException {
    boolean isRsa = keys.getPublic().getAlgorithm().equals("RSA");
    byte[] algorithm = hex(isRsa ? RSA_SHA_256 : ECDSA_SHA_256);
    PublicKey key = subject.keys().getPublic();
    Instant yesterday = Instant.now().minus(Duration.ofDays(1)); // the clocks of laptops differ
    byte[] content = der(
        SEQUENCE,
        hex(VERSION_3),
        der(0x02, new BigInteger(127, new SecureRandom()).toByteArray()), // the serial number
        algorithm,
        name.getEncoded(),
        der(SEQUENCE, time(yesterday), time(until)),
        subject.name().getEncoded(),
        key.getEncoded(),
        der(0xa3, der(SEQUENCE, extensions,
            extension(SUBJECT_KEY, der(OCTETS, id(key))),
            extension(ISSUER_KEY, der(SEQUENCE, der(0x80, id(keys.getPublic())))))));
    Signature signature = Signature.getInstance(isRsa ? "SHA256withRSA" : "SHA256withECDSA");
    signature.initSign(keys.getPrivate());
    signature.update(content);
    return der(SEQUENCE, content, algorithm, der(0x03, new byte[1], signature.sign()));
  }

  /** An IP address or a host name. Only literals reach {@link InetAddress}, so nothing is looked up. */
  static byte[] host(String host) {
    String wrong = "no certificate can be made for '" + host + "': give host names or IP addresses";
    if (host.matches("(?![\\d.]+$)(\\*\\.)?[\\w-]+(\\.[\\w-]+)*")) {
      return der(0x82, host.getBytes(US_ASCII));
    } else if (!host.matches("(" + BYTE + "\\.){3}" + BYTE + "|\\[?\\p{XDigit}*:[\\p{XDigit}:.]+]?")) {
      throw new IllegalArgumentException(wrong);
    }
    try {
      return der(0x87, InetAddress.getAllByName(host)[0].getAddress());
    } catch (UnknownHostException invalid) {
      throw new IllegalArgumentException(wrong, invalid);
    }
  }

  private static byte[] id(PublicKey key) throws GeneralSecurityException {
    return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 20);
  }

  /** A year before 2050 has two digits. */
  private static byte[] time(Instant instant) {
    String text = DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'", Locale.ROOT)
        .format(instant.atOffset(ZoneOffset.UTC));
    return text.compareTo("2050") < 0
        ? der(0x17, text.substring(2).getBytes(US_ASCII))
        : der(0x18, text.getBytes(US_ASCII));
  }

  private static byte[] extension(String id, byte[] value) {
    return der(SEQUENCE, hex(id), der(OCTETS, value));
  }

  /** A tag, a length and the parts. A length above 127 is preceded by the number of its bytes. */
  private static byte[] der(int tag, byte[]... parts) {
    byte[] content = join(parts);
    int bytes = content.length < 0x80 ? 0 : (BigInteger.valueOf(content.length).bitLength() + 7) / 8;
    Buffer head = Buffer.buffer().appendByte((byte) tag);
    head.appendByte((byte) (bytes == 0 ? content.length : 0x80 + bytes));
    for (int i = bytes - 1; i >= 0; i--) {
      head.appendByte((byte) (content.length >> (8 * i)));
    }
    return join(head.getBytes(), content);
  }

  private static byte[] join(byte[]... parts) {
    Buffer all = Buffer.buffer();
    Arrays.stream(parts).forEach(all::appendBytes);
    return all.getBytes();
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
