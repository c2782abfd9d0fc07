package dev.understudy.launch.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads texts in UTF-8 from the class path. Names are those of {@link Class#getResource}. */
public final class Resources {
  private Resources() {}

  /** A text that the build puts into the jar of its owner. */
  public static String text(Class<?> owner, String name) {
    return find(owner, name)
        .orElseThrow(() -> new IllegalStateException(name + " is missing from the jar of "
            + owner.getName() + ": build or download it again"));
  }

  /** A text that may be missing. */
  public static Optional<String> find(Class<?> owner, String name) {
    try (InputStream file = owner.getResourceAsStream(name)) {
      return file == null
          ? Optional.empty()
          : Optional.of(new String(file.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
