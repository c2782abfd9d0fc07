package dev.understudy.forms.internal;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.understudy.launch.internal.Resources;
import io.vertx.core.Vertx;
import java.util.regex.Pattern;
import tools.jackson.core.Version;
import tools.jackson.core.util.VersionUtil;

/** The Vert.x and Jackson that an application's build has chosen, which may be older than ours. */
public record LibraryVersions(
    Version vertx, Version jacksonCore, Version jacksonDatabind, Version jacksonAnnotations) {
  private static final Pattern NUMBER = Pattern.compile("(?m)^(?:version=)?(\\d.*)");

  public static final LibraryVersions IN_USE = new LibraryVersions(
      versionIn(Vertx.class, "/META-INF/vertx/vertx-version.txt"),
      tools.jackson.core.json.PackageVersion.VERSION,
      tools.jackson.databind.cfg.PackageVersion.VERSION,
      versionIn(
          JsonProperty.class,
          "/META-INF/maven/com.fasterxml.jackson.core/jackson-annotations/pom.properties"));

  private static final int NEWEST_ANNOTATIONS = 23; // the last minor version that we know of
  private static final String VERTX = "Vert.x 5.1 or later: import such a vertx-dependencies";
  private static final String JACKSON =
      "Jackson 3.1 or later: import such a tools.jackson:jackson-bom";

  /** Throws an {@link IllegalStateException} if classes would be missing. */
  public void check() {
    refuseIf(isBefore(vertx, 5, 1), "Vert.x " + vertx, VERTX);
    refuseIf(isBefore(jacksonCore, 3, 1), "jackson-core " + jacksonCore, JACKSON);
    refuseIf(isBefore(jacksonDatabind, 3, 1), "jackson-databind " + jacksonDatabind, JACKSON);
    int minor = 20 + jacksonDatabind.getMinorVersion(); // 3.1 is built on the annotations of 2.21
    refuseIf(
        isBefore(jacksonAnnotations, 2, Math.min(minor, NEWEST_ANNOTATIONS)),
        "jackson-annotations " + jacksonAnnotations + " next to jackson-databind "
            + jacksonDatabind,
        "newer annotations, which also serve Jackson 2: put com.fasterxml.jackson.core:jackson-annotations:2."
            + Math.max(minor, NEWEST_ANNOTATIONS));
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
  private static Version versionIn(Class<?> library, String file) {
    return Resources.find(library, file)
        .flatMap(text -> NUMBER.matcher(text).results().findFirst())
        .map(number -> VersionUtil.parseVersion(number.group(1), null, null))
        .orElse(Version.unknownVersion());
  }
}
