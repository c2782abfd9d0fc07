package dev.understudy.forms.internal;

import dev.understudy.launch.internal.Resources;
import io.vertx.core.Vertx;
import tools.jackson.core.Version;
import tools.jackson.core.util.VersionUtil;

/** The Vert.x and Jackson that an application's build has chosen, which may be older than ours. */
public record LibraryVersions(Version vertx, Version jacksonCore, Version jacksonDatabind) {
  public static final LibraryVersions IN_USE = new LibraryVersions(
      vertxInUse(),
      tools.jackson.core.json.PackageVersion.VERSION,
      tools.jackson.databind.cfg.PackageVersion.VERSION);

  private static final String VERTX = "Vert.x 5.1 or later: import such a vertx-dependencies";
  private static final String JACKSON =
      "Jackson 3.1 or later: import such a tools.jackson:jackson-bom";

  /** Throws an {@link IllegalStateException} if classes would be missing. */
  public void check() {
    refuseIf(isBefore(vertx, 5, 1), "Vert.x " + vertx, VERTX);
    refuseIf(isBefore(jacksonCore, 3, 1), "jackson-core " + jacksonCore, JACKSON);
    refuseIf(isBefore(jacksonDatabind, 3, 1), "jackson-databind " + jacksonDatabind, JACKSON);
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
