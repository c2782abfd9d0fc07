package dev.understudy.http;

import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A proxy or a forwarded port through which a browser reaches a {@link GuardedServer}. The browser
 * shows the token once, in the address, and from then on in a cookie. A proxy that has checked its
 * user may add the token itself, as {@code Authorization: Bearer TEXT}.
 *
 * @param address what the browser opens, or only its path if the host is not known here; {@code
 *     {port}} stands for the server's port. The proxy removes this path from each request
 */
public record ReverseProxy(String address, Token token) {
  private static final String NAME = "lab-token"; // Jupyter takes "token" for its own
  private static final Pattern ADDRESS =
      Pattern.compile("(https?://[\\w.-]+(:\\d+)?|(?=/))(/([\\w.~@+/-]|%\\p{XDigit}{2})*)?");

  /** Refuses what is no address, and a token that is easy to guess or unfit for an address. */
  public ReverseProxy {
    if (!ADDRESS.matcher(address.replace("{port}", "1")).matches()) {
      throw new IllegalArgumentException("the proxy's address is '" + address
          + "': give one like https://example.org/proxy/{port}/, or only its path");
    } else if (!token.text().matches("[\\w-]{16,}")) {
      throw new IllegalArgumentException("UNDERSTUDY_TOKEN needs 16 or more letters and digits");
    }
    address = address.endsWith("/") ? address : address + "/";
  }

  /**
   * The proxy at the given address, or else that of Codespaces or JupyterHub if this process runs
   * there. Its token is the variable {@code UNDERSTUDY_TOKEN}, or else a new one.
   */
  public static Optional<ReverseProxy> of(Optional<String> given, Map<String, String> variables) {
    Token token = Optional.ofNullable(variables.get("UNDERSTUDY_TOKEN"))
        .map(Token::new)
        .orElseGet(Token::random);
    return given
        .or(() -> Optional.ofNullable(variables.get("GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN"))
            .map(domain -> "https://" + variables.get("CODESPACE_NAME") + "-{port}." + domain))
        .or(() -> Optional.ofNullable(variables.get("JUPYTERHUB_SERVICE_PREFIX"))
            .map(prefix -> prefix + "proxy/{port}/"))
        .map(address -> new ReverseProxy(address, token));
  }

  /** What a browser opens instead of this address of the server. It includes the token. */
  public URI addressOf(URI local) {
    String fragment = local.getRawFragment() == null ? "" : "#" + local.getRawFragment();
    return URI.create(at(local.getPort()) + local.getRawPath().substring(1) + "?" + NAME + "="
        + token.text() + fragment);
  }

  /** True if the request has the token. If it is in the address, the response sets the cookie. */
  boolean admits(HttpServerRequest request) {
    return token.isShownByBrowser(request, NAME, address.startsWith("https:"));
  }

  /** True if this origin is the proxy's. A proxy may end TLS, and may replace Host or Origin. */
  boolean isOrigin(String origin, HttpServerRequest request) {
    return origin.equals("https://" + request.getHeader("Host"))
        || origin.matches("https?://localhost:" + request.localAddress().port())
        || (origin.contains("://") && at(request.localAddress().port()).startsWith(origin + "/"));
  }

  private String at(int port) {
    return address.replace("{port}", Integer.toString(port));
  }
}
