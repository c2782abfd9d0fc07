package dev.understudy.notebook.jupyter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.understudy.launch.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class JupyterSetUpTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir
  private Path folder;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  @DisplayName("A hub gets every style and setting of a laptop, once, and keeps the user's own")
  void hub() throws Exception {
    assumeTrue(Program.of("python3", "--version").answer(TIMEOUT).isPresent(), "needs Python");
    write("lab", "#!/bin/sh\n"); // without its execute bit
    Path script =
        write(".binder/postBuild", Files.readString(Path.of("../../../.binder/postBuild")));
    Path styles = write("hub/custom/custom.css", "p { color: red; }");
    try (var jar =
            new ZipOutputStream(Files.newOutputStream(write("lib/understudy-notebook-1.jar", "")));
        var style = JupyterFolders.class.getResourceAsStream("predictions.css")) {
      jar.putNextEntry(new ZipEntry("dev/understudy/notebook/jupyter/predictions.css"));
      style.transferTo(jar);
    }
    Path hub = folder.resolve("hub");
    Program setUp = Program.of("sh", script.toString())
        .withVariables(Map.of("JUPYTER_CONFIG_DIR", hub.toString()));
    assertThat(setUp.answer(TIMEOUT)).isPresent();
    assertThat(setUp.answer(TIMEOUT)).isPresent();

    new JupyterFolders(folder).configure();
    Path laptop = folder.resolve("jupyter/config");
    try (Stream<Path> files = Files.walk(laptop)) {
      assertThat(files.filter(file -> file.toString().matches(".*\\.(css|jupyterlab-settings)")))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(Files.readString(hub.resolve(laptop.relativize(file))))
              .containsOnlyOnce(Files.readString(file)));
    }
    assertThat(Files.readAllLines(styles)).contains("p { color: red; }");
    assertThat(Files.readString(hub.resolve("jupyter_server_config.py")))
        .contains("custom_css = True", "embed_images = True", "allow_hidden = True");
  }

  @Test
  @DisplayName("Jupyter waits 30 seconds for a completion, where it would give up after one")
  void slowCompletion() throws IOException {
    new JupyterFolders(folder).configure();
    Path settings = folder.resolve("jupyter/config/lab/user-settings/@jupyterlab");
    assertThat(settings.resolve("completer-extension/manager.jupyterlab-settings"))
        .content()
        .contains("\"providerTimeout\": 30000");
  }

  @Test
  @DisplayName("A complete JupyterLab that does not answer is kept, and the user learns why")
  void noAnswer() throws Exception {
    write("venv/completed-by-lab", "");
    Path python = write("venv/bin/python", "#!/bin/sh\nexit 1\n");
    assertThat(python.toFile().setExecutable(true)).isTrue();
    List<String> said = new ArrayList<>();
    assumeTrue(new JupyterFinder(folder, said::add).find().isEmpty(), "a Jupyter is on the path");
    assertThat(new JupyterFinder(folder, said::add).findOrFetch()).isEmpty();
    assertThat(Files.readString(python)).contains("exit 1");
    assertThat(said).singleElement().asString().contains("did not answer", "delete this folder");
  }
}
