package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code mvnw} where there is no {@code unzip}; {@code wget} is a scarecrow. */
@DisabledOnOs(OS.WINDOWS)
class MavenWrapperTest {
  private static final String TOOLS =
      "basename cat dirname gzip locale ls mkdir mktemp mv rm sh sha256sum tar tr uname";

  @TempDir
  private Path folder;

  private Path archive;

  @BeforeEach
  void makeArchive() throws Exception {
    Path maven = Files.createDirectories(folder.resolve("apache-maven-1/bin")).resolve("mvn");
    program(maven, "#!/bin/sh\necho maven is called with $1 in $LC_ALL\n");
    archive = folder.resolve("archive");
    assertThat(new ProcessBuilder(
                "tar", "czf", archive.toString(), "-C", folder.toString(), "apache-maven-1")
            .start()
            .waitFor())
        .isZero();
    Path tools = Files.createDirectory(folder.resolve("tools"));
    for (String tool : TOOLS.split(" ")) {
      Path there = Files.exists(Path.of("/usr/bin", tool)) ? Path.of("/usr/bin") : Path.of("/bin");
      Files.createSymbolicLink(tools.resolve(tool), there.resolve(tool));
    }
    program(tools.resolve("wget"), "#!/bin/sh\ncat '" + archive + "' >\"$4\"\n");
    program(folder.resolve("mvnw"), Files.readString(Path.of("../../../mvnw")));
  }

  @Test
  @DisplayName(
      "Each archive of Maven is checked against its own checksum; Maven gets a UTF-8 locale")
  void checksums() throws Exception {
    byte[] sum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(archive));
    assertThat(mvnw(HexFormat.of().formatHex(sum))).contains("called with verify in C.UTF-8");
    assertThat(mvnw("0".repeat(64))).contains("Failed to validate").doesNotContain("is called");
  }

  private String mvnw(String sumOfTar) throws Exception {
    Files.createDirectories(folder.resolve(".mvn/wrapper"));
    Files.writeString(
        folder.resolve(".mvn/wrapper/maven-wrapper.properties"),
        "distributionUrl=https://example.org/org/apache/maven/apache-maven-1-bin.zip\n"
            + "distributionSha256Sum=" + "1".repeat(64) + "\n"
            + "distributionSha256SumTarGz=" + sumOfTar + "\n");
    ProcessBuilder builder =
        new ProcessBuilder(folder.resolve("mvnw").toString(), "verify").redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("PATH", folder.resolve("tools").toString());
    builder
        .environment()
        .put("MAVEN_USER_HOME", Files.createTempDirectory(folder, "home").toString());
    Process process = builder.start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static void program(Path file, String text) throws IOException {
    Files.writeString(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }
}
