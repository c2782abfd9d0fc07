package dev.understudy.notebook.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KernelSpecTest {
  private static final Path JAVA_HOME = Path.of("java-home");

  private static Path folder(String system, Map<String, String> environment) {
    return KernelSpec.userFolder(environment, system, JAVA_HOME);
  }

  @Test
  @DisplayName("Our kernel does not hide one of its name in another folder that Jupyter searches")
  void hidesNoKernel(@TempDir Path python, @TempDir Path user) throws Exception {
    Path data = python.resolve("share/jupyter");
    Files.writeString(
        Files.createDirectories(data.resolve("kernels/java")).resolve("kernel.json"), "{}");
    Map.of("CONDA_PREFIX", python, "VIRTUAL_ENV", python, "JUPYTER_PATH", data)
        .forEach((name, value) -> {
          var searched = KernelSpec.searchedFolders(Map.of(name, value.toString()));
          assertThat(new KernelSpec(JavaCommand.ofThisJvm()).install(user, searched))
              .hasFileName("understudy");
        });
  }

  @Test
  @DisplayName("A kernel for one user lies where Jupyter looks for it")
  void userFolder() {
    assertThat(folder("Linux", Map.of("HOME", "me")))
        .isEqualTo(Path.of("me", ".local", "share", "jupyter"));
    assertThat(folder("Linux", Map.of("HOME", "me", "XDG_DATA_HOME", "data")))
        .isEqualTo(Path.of("data", "jupyter"));
    assertThat(folder("Linux", Map.of("JUPYTER_DATA_DIR", "mine", "XDG_DATA_HOME", "data")))
        .isEqualTo(Path.of("mine"));
    assertThat(folder("Linux", Map.of()))
        .isEqualTo(JAVA_HOME.resolve(Path.of(".local", "share", "jupyter")));
    assertThat(folder("Mac OS X", Map.of("HOME", "me")))
        .isEqualTo(Path.of("me", "Library", "Jupyter"));
    assertThat(folder("Windows 11", Map.of("APPDATA", "roaming")))
        .isEqualTo(Path.of("roaming", "jupyter"));
  }
}
