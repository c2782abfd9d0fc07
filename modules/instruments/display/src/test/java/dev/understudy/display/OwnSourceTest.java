package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnSourceTest {
  private static final byte[] CLASS = ClassFile.of().build(ClassDesc.of("own.Chain"), _ -> {});
  private static final byte[] SOURCE =
      "package own;\r\nclass Chain {\r\n  int length;\r\n}".getBytes(StandardCharsets.UTF_8);
  private static final String SHOWN = "// Chain.java\nclass Chain {\n  int length;\n}";

  @TempDir
  private Path folder;

  private Path jar(String name, Map<String, byte[]> files) throws IOException {
    Path jar = Files.createDirectories(folder.resolve("target")).resolve(name);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (var file : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(file.getKey()));
        zip.write(file.getValue());
      }
    }
    return jar;
  }

  private String shownWith(Map<String, byte[]> files) throws Exception {
    URL[] urls = {jar("chain.jar", files).toUri().toURL()};
    try (URLClassLoader loader = new URLClassLoader(urls)) {
      return Display.source(loader.loadClass("own.Chain")).text();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"target/Chain.java", "target/own/Chain.java", "src/main/java/own/Chain.java"})
  @DisplayName("The source of a class of one's own is found next to its jar, or in its module")
  void nextToJar(String file) throws Exception {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.write(folder.resolve(file), SOURCE);
    assertThat(shownWith(Map.of("own/Chain.class", CLASS))).isEqualTo(SHOWN);
  }

  @Test
  @DisplayName("It is found next to its class file")
  void inJar() throws Exception {
    assertThat(shownWith(Map.of("own/Chain.class", CLASS, "own/Chain.java", SOURCE)))
        .isEqualTo(SHOWN);
  }

  @Test
  @DisplayName("It is found in a jar of sources, and without one the error says where it belongs")
  void inJarOfSources() throws Exception {
    assertThatThrownBy(() -> shownWith(Map.of("own/Chain.class", CLASS)))
        .hasMessageContaining("put Chain.java next to its class file or its jar");
    jar("chain-sources.jar", Map.of("own/Chain.java", SOURCE));
    assertThat(shownWith(Map.of("own/Chain.class", CLASS))).isEqualTo(SHOWN);
  }
}
