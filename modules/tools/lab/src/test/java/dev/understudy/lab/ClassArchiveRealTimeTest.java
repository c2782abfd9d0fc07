package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.launch.Program;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
@Tag("exhaustive")
class ClassArchiveRealTimeTest {
  private final List<String> jars = new ArrayList<>();

  @Test
  @DisplayName("The archive has the classes of kernels, judges and members; half of it is ignored")
  void makesTheArchive(@TempDir Path folder) throws Exception {
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      String jar = entry;
      if (Files.isDirectory(Path.of(entry))) { // a JVM archives only the classes of jars
        jar = folder.resolve(jars.size() + ".jar").toString();
        ToolProvider.findFirst("jar")
            .orElseThrow()
            .run(System.out, System.err, "cf", jar, "-C", entry, ".");
      }
      jars.add(jar);
    }
    Path scratch = Files.createDirectory(folder.resolve("my classes"));
    java("-Dunderstudy.home=../../..", ClassArchive.class.getName(), scratch.toString());
    assertThat(scratch).doesNotExist();

    Path archive = Path.of(scratch + ".jsa");
    String flag = "-XX:SharedArchiveFile=" + archive;
    assertThat(java(flag, "-XX:+PrintSharedArchiveAndExit").split("\\s+"))
        .contains(
            "jdk.jshell.JShell",
            "dev.understudy.coach.JudgeJvm",
            "dev.understudy.distributed.AdminServer");

    assertThat(java(flag + ".server", "-XX:+PrintSharedArchiveAndExit").split("\\s+"))
        .contains("dev.understudy.distributed.AdminServer")
        .doesNotContain("jdk.jshell.JShell");
    byte[] whole = Files.readAllBytes(archive);
    Files.write(archive, Arrays.copyOf(whole, whole.length / 2));
    assertThat(java(flag, "-Xlog:cds*=off", Lab.class.getName(), "--version"))
        .startsWith("Understudy");
  }

  private String java(String... arguments) throws Exception {
    return Program.of(
            Program.javaExecutable().toString(), "-cp", String.join(File.pathSeparator, jars))
        .with(arguments)
        .output(Duration.ofMinutes(20));
  }
}
