package dev.understudy.forms.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.core.Version;
import tools.jackson.core.util.VersionUtil;

class LibraryVersionsTest {
  private static LibraryVersions of(String vertx, String core, String databind) {
    return new LibraryVersions(parse(vertx), parse(core), parse(databind), parse("2.21"));
  }

  private static Version parse(String version) {
    return VersionUtil.parseVersion(version, null, null);
  }

  @Test
  @DisplayName("What cannot work names the version that it has found and the one that it needs")
  void refused() {
    assertThatThrownBy(of("5.0.12", "3.1.0", "3.1.0")::check)
        .hasMessageContainingAll("Vert.x 5.0.12", "Vert.x 5.1");
    assertThatThrownBy(of("5.1.0", "3.0.4", "3.1.0")::check)
        .hasMessageContainingAll("jackson-core 3.0.4", "Jackson 3.1");
    assertThatThrownBy(of("5.1.0", "3.1.0", "3.0.0")::check).hasMessageContaining("databind 3.0");
  }

  @Test
  @DisplayName("The annotations of an application's Jackson 2 may be too old for Jackson 3")
  void annotations() {
    assertThatThrownBy(of("5.1.0", "3.3.1", "3.3.1")::check)
        .hasMessageContainingAll("jackson-annotations 2.21", "jackson-annotations:2.23");
    assertThat(LibraryVersions.IN_USE.jacksonAnnotations().getMajorVersion()).isEqualTo(2);
  }

  @Test
  @DisplayName("The oldest versions that the manual names are admitted")
  void admitted() {
    of("5.1.0", "3.1.0", "3.1.0").check();
    assertThat(LibraryVersions.IN_USE.vertx().getMajorVersion()).isEqualTo(5);
  }
}
