package dev.understudy.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.understudy.launch.internal.Hashes;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.stream.Stream;

/** A secret that a request shows as {@code Authorization: Bearer TEXT}. */
public record Token(String text) {
  /** A new token of 128 random bits. */
  public static Token random() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return new Token(HexFormat.of().formatHex(bytes));
  }

  /** True if the request shows this token. The comparison takes constant time. */
  public boolean isIn(HttpServerRequest request) {
    String given = String.valueOf(request.getHeader("Authorization"));
    return MessageDigest.isEqual(given.getBytes(UTF_8), ("Bearer " + text).getBytes(UTF_8));
  }

  /** True if this is the token's text. The comparison takes constant time. */
  public boolean is(String given) {
    return MessageDigest.isEqual(given.getBytes(UTF_8), text.getBytes(UTF_8));
  }

  /**
   * True if the request has this token in its header, in the parameter of this name, or in a cookie.
   * For the parameter, the response sets that cookie.
   */
  boolean isShownByBrowser(HttpServerRequest request, String parameter, boolean isHttps) {
    // All ports of a host get its cookies. So a cookie has only a hash, which no route takes for
    // the token itself.
    String name = parameter + "-" + request.localAddress().port();
    Token hash = hash();
    if (Stream.of(String.valueOf(request.query()).split("&", -1))
        .anyMatch(pair ->
            pair.startsWith(parameter + "=") && is(pair.substring(parameter.length() + 1)))) {
      // Without a path of its own, the cookie applies below the address that the browser opened.
      request
          .response()
          .addCookie(Cookie.cookie(name, hash.text())
              .setHttpOnly(true)
              .setSameSite(CookieSameSite.LAX)
              .setSecure(isHttps));
      return true;
    }
    return isIn(request) || request.cookies(name).stream().map(Cookie::getValue).anyMatch(hash::is);
  }

  private Token hash() {
    return new Token(HexFormat.of().formatHex(Hashes.sha256(text)));
  }
}
