package dev.understudy.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.Optional;

/** What the tests need of the machine. */
final class Needed {
  private Needed() {}

  /** Without PostgreSQL the test is skipped, or has failed if the environment says that it must be there. */
  static Installation postgres() {
    Optional<Installation> installation = Installation.find();
    if (System.getenv("UNDERSTUDY_POSTGRES_TESTS") != null) {
      assertThat(installation).as(Installation.MISSING).isPresent();
    }
    assumeTrue(installation.isPresent(), Installation.MISSING);
    return installation.orElseThrow();
  }
}
