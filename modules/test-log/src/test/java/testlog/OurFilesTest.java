package testlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OurFilesTest {
  private static boolean isOurs(String file) {
    return OurFiles.has(Path.of("../..", file));
  }

  @Test
  @DisplayName("What the course lists is ours, and what a teacher puts next to it is not")
  void listed() {
    assertThat(List.of(
            "lab",
            ".ci/run",
            "docs/NODES.md",
            "notebooks/tour.ipynb",
            "notebooks/slides/09b-roles.svg",
            "exercises/p1-store/README.md",
            "modules/concepts/raft/pom.xml"))
        .allMatch(OurFilesTest::isOurs);
    assertThat(List.of(
            "syllabus.md",
            "mine/exercises/24-chain/README.md",
            "docs/syllabus.md",
            "notebooks/my-chain.ipynb",
            "notebooks/05z-chain.ipynb",
            "notebooks/slides/05z-chain.svg",
            "exercises/99-chain/README.md",
            "modules/concepts/chain/pom.xml"))
        .noneMatch(OurFilesTest::isOurs);
  }
}
