package dev.understudy.forms.internal;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.core.util.VersionUtil;
import dev.understudy.launch.internal.Resources;
import io.vertx.core.Vertx;
import java.util.Optional;

/** The Vert.x and Jackson that an application's build has chosen, which may be older than ours. */
public record LibraryVersions(Version vertx, Version jacksonCore, Version jacksonDatabind) {
  public static final LibraryVersions IN_USE = new LibraryVersions(
      vertxInUse(),
      com.fasterxml.jackson.core.json.PackageVersion.VERSION,
      com.fasterxml.jackson.databind.cfg.PackageVersion.VERSION);

  private static final String VERTX = "Vert.x 5.1 or later: import such a vertx-dependencies";
  private static final String JACKSON = "Jackson 2.17 or later: import such a jackson-bom";

  /**
   * Throws an {@link IllegalStateException} if classes would be missing. The versions just below the
   * supported ones have them all, so programs that run on those may go on.
   */
  public void check() {
    refuseIf(isBefore(vertx, 5, 0), "Vert.x " + vertx, VERTX);
    refuseIf(isBefore(jacksonCore, 2, 16), "jackson-core " + jacksonCore, JACKSON);
    refuseIf(isBefore(jacksonDatabind, 2, 16), "jackson-databind " + jacksonDatabind, JACKSON);
  }

  /** What a cluster of processes lacks with this Vert.x. */
  public Optional<String> networkWarning() {
    return isBefore(vertx, 5, 1)
        ? Optional.of("with Vert.x " + vertx + " this process cannot limit the size of incoming"
            + " frames, so a peer can fill its heap. It also notices late that a host name has a"
            + " new address. Both need " + VERTX + " in your build")
        : Optional.empty();
  }

  private static void refuseIf(boolean isTooOld, String found, String needed) {
    if (isTooOld) {
      throw new IllegalStateException(
          "found " + found + ", but Understudy needs " + needed + " in your build");
    }
  }

  private static boolean isBefore(Version found, int major, int minor) {
    return !found.isUnknownVersion()
        && (found.getMajorVersion() < major
            || (found.getMajorVersion() == major && found.getMinorVersion() < minor));
  }

  /** A repackaged jar may lack the file. */
  private static Version vertxInUse() {
    return Resources.find(Vertx.class, "/META-INF/vertx/vertx-version.txt")
        .map(version -> VersionUtil.parseVersion(version, null, null))
        .orElse(Version.unknownVersion());
  }
}
