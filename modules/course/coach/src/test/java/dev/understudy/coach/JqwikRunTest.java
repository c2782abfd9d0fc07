package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import net.jqwik.api.Disabled;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AfterProperty;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class JqwikRunTest {
  static class Sum {
    @Property(tries = 50)
    boolean commutative(@ForAll int a, @ForAll int b) {
      return a + b == b + a;
    }

    @Property
    boolean small(@ForAll int a) {
      return a < 77;
    }

    @Property
    void throwing(@ForAll int a) {
      throw new IllegalStateException("got " + a);
    }

    @Property
    void unprovided(@ForAll("nothing") int a) {}

    @Property
    void asserting(@ForAll int a) {
      if (a >= 10) {
        throw new AssertionError("too big");
      }
    }

    @Property
    @SuppressWarnings("unused") // that is its mistake
    private void hidden() {}

    void unmarked(@ForAll int a) {}

    @Property
    @Disabled("not yet")
    void waiting() {}
  }

  static class Telltale {
    private long total;

    @Property(tries = 50)
    void adds(@ForAll int a) {
      total += a;
    }

    @AfterProperty
    void tell() {
      throw new IllegalStateException("total " + total);
    }
  }

  @Test
  @DisplayName("Each property has a row that says what became of it, and no database is left")
  void rows() {
    assertThat(JqwikRun.of(Sum.class, 1).text().replaceAll(" +", " "))
        .containsSubsequence(
            "asserting fails with java.lang.AssertionError: too big, shrunk to [10]",
            "commutative held in 50 tries",
            "hidden skipped: remove \"private\"",
            "small fails, shrunk to [77]",
            "throwing fails with java.lang.IllegalStateException: got 0, shrunk to [0]",
            "unmarked skipped: add @Property",
            "unprovided cannot run",
            "@Provide",
            "waiting skipped: not yet");
    assertThat(Path.of(".jqwik-database")).doesNotExist();
  }

  @Test
  @DisplayName("The seed decides which values are tried")
  void seed() {
    assertThat(JqwikRun.of(Telltale.class, 1).text())
        .isEqualTo(JqwikRun.of(Telltale.class, 1).text())
        .isNotEqualTo(JqwikRun.of(Telltale.class, 2).text());
  }

  @Test
  @DisplayName("A class without properties is refused, so that it does not seem to pass")
  void none() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JqwikRun.of(JqwikRun.class, 1))
        .withMessageContaining("@Property");
  }
}
