package dev.understudy.forms.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.Version;
import com.fasterxml.jackson.core.util.VersionUtil;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class LibraryVersionsTest {
  private static LibraryVersions of(String vertx, String core, String databind) {
    return new LibraryVersions(parse(vertx), parse(core), parse(databind));
  }

  private static Version parse(String version) {
    return VersionUtil.parseVersion(version, null, null);
  }

  @Test
  @DisplayName("What cannot work names the version that it has found and the one that it needs")
  void refused() {
    assertThatThrownBy(of("4.5.38", "2.17.0", "2.17.0")::check)
        .hasMessageContainingAll("Vert.x 4.5.38", "Vert.x 5.1");
    assertThatThrownBy(of("5.1.0", "2.15.4", "2.17.0")::check)
        .hasMessageContainingAll("jackson-core 2.15.4", "Jackson 2.17");
    assertThatThrownBy(of("5.1.0", "2.17.0", "2.9.0")::check).hasMessageContaining("databind 2.9");
  }

  @Test
  @DisplayName("Vert.x 5.0 runs, and says which limit it lacks")
  void warned() {
    LibraryVersions old = of("5.0.12", "2.18.6", "2.18.6");
    old.check();
    assertThat(old.networkWarning().orElseThrow()).contains("frames", "Vert.x 5.1");
    assertThat(of("5.1.0", "2.17.0", "2.17.0").networkWarning()).isEmpty();
    assertThat(LibraryVersions.IN_USE.vertx().getMajorVersion()).isEqualTo(5);
  }
}
