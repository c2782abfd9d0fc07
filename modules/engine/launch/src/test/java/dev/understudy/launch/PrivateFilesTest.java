package dev.understudy.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
class PrivateFilesTest {
  private static final byte[] BYTES = {'a'};

  @TempDir
  Path folder;

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  private static Path with(String mode, Path path) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  @Test
  @DisplayName("New folders and files are private, and a folder that exists keeps its mode")
  void created() throws IOException {
    Path inner = PrivateFiles.createFolders(with("rwxr-xr-x", folder).resolve("a/b"));
    PrivateFiles.createFolders(folder);
    assertThat(List.of(mode(folder), mode(inner.getParent()), mode(inner)))
        .containsExactly("rwxr-xr-x", "rwx------", "rwx------");
    assertThat(mode(PrivateFiles.write(folder.resolve("file"), BYTES))).isEqualTo("rw-------");
  }

  @Test
  @DisplayName("The next version of a private file is private while it is written, and afterwards")
  void replaced() throws IOException {
    Path file = with("rw-r--r--", Files.createFile(folder.resolve("key")));
    PrivateFiles.replaceSecret(file, part -> assertThat(mode(part)).isEqualTo("rw-------"));
    PrivateFiles.replace(with("rw-r--r--", file), BYTES);
    assertThat(mode(file)).isEqualTo("rw-------");
    assertThat(file).hasContent("a");
  }

  @Test
  @DisplayName("A write that fails leaves the old version, and nothing else")
  void failed() throws IOException {
    Path file = PrivateFiles.write(folder.resolve("key"), BYTES);
    assertThatThrownBy(() -> PrivateFiles.replaceSecret(file, part -> {
          Files.writeString(part, "half");
          throw new IOException("full");
        }))
        .hasMessage("full");
    assertThat(file).hasContent("a");
    assertThat(folder.toFile().list()).containsExactly("key");
  }

  @Test
  @DisplayName("A file of the user's keeps its mode, and a new one has the usual mode")
  void usersFile() throws IOException {
    Path file = folder.resolve("notebook");
    TemporaryFiles.replace(file, "new");
    assertThat(mode(file)).isEqualTo(mode(Files.createFile(folder.resolve("usual"))));
    for (String mode : List.of("rw-------", "rw-rw-r--", "r--r-----", "rwxr-xr-x")) {
      TemporaryFiles.replace(with(mode, file), mode);
      assertThat(mode(file)).isEqualTo(mode);
      assertThat(file).hasContent(mode);
    }
  }

  @Test
  @DisplayName("A file system without POSIX modes takes the same calls")
  void withoutModes() throws IOException {
    try (FileSystem zip =
        FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
      Path inner = PrivateFiles.createFolders(zip.getPath("/a/b"));
      Path file = PrivateFiles.write(inner.resolve("file"), BYTES);
      TemporaryFiles.keepMode(inner, PrivateFiles.createFolder(zip.getPath("/c")));
      assertThat(Files.readAllBytes(file)).isEqualTo(BYTES);
    }
  }
}
