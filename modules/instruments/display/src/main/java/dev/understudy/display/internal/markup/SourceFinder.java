package dev.understudy.display.internal.markup;

import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;

/** Finds the source file of a class: in its jar, or next to that jar or its folder of classes. */
final class SourceFinder {
  private SourceFinder() {}

  static Optional<String> textOf(Class<?> type) throws IOException {
    String path = type.getNestHost().getName().replace('.', '/') + ".java";
    for (String folder : List.of("/META-INF/sources/", "/")) { // our build fills the first
      try (InputStream in = type.getResourceAsStream(folder + path)) {
        if (in != null) {
          return Optional.of(text(in.readAllBytes()));
        }
      }
    }
    Optional<Path> home = homeOf(type);
    return home.isPresent() ? nextTo(home.get(), path) : Optional.empty();
  }

  private static Optional<String> nextTo(Path home, String path) throws IOException {
    String name = String.valueOf(home.getFileName());
    Path sources = home.resolveSibling(name.replaceFirst("(\\.jar)?$", "-sources.jar"));
    if (Files.isRegularFile(sources)) {
      try (FileSystem jar = FileSystems.newFileSystem(sources)) {
        return firstOf(List.of(jar.getPath(path)));
      }
    }
    return firstOf(List.of(
        home.resolveSibling(path),
        home.resolveSibling(path.substring(path.lastIndexOf('/') + 1)),
        home.resolveSibling("../src/main/java/" + path), // from Maven's folder target
        home.resolveSibling("../src/test/java/" + path)));
  }

  private static Optional<String> firstOf(List<Path> files) throws IOException {
    Optional<Path> file = files.stream().filter(Files::isRegularFile).findFirst();
    return file.isPresent() ? Optional.of(text(Files.readAllBytes(file.get()))) : Optional.empty();
  }

  /** The jar or the folder that the class came from; empty for the JDK's and for those of cells. */
  private static Optional<Path> homeOf(Class<?> type) {
    CodeSource code = type.getProtectionDomain().getCodeSource();
    URL location = code == null ? null : code.getLocation();
    try {
      return location != null && location.getProtocol().equals("file")
          ? Optional.of(Path.of(location.toURI()))
          : Optional.empty();
    } catch (URISyntaxException | IllegalArgumentException noPath) {
      return Optional.empty();
    }
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n").replace("\uFEFF", "");
  }
}
