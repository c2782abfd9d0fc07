package dev.understudy.distributed;

import dev.understudy.launch.TemporaryFiles;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Replaces a small file so that a reader, also after a power cut, finds all of one version. */
final class WholeFile {
  private WholeFile() {}

  static void write(Path file, Buffer content) {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    try {
      Files.write(part, content.getBytes());
      TemporaryFiles.renameDurably(part, file);
    } catch (IOException failed) {
      String cause =
          failed instanceof NoSuchFileException ? "its folder is gone" : failed.toString();
      throw new UncheckedIOException("cannot write " + file + " to the disk: " + cause, failed);
    }
  }
}
