package dev.understudy.cluster.internal.world;

import dev.understudy.launch.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** The folders that local nodes use as their disks. */
public final class LocalFolders {
  /** A file that only one of two concurrent clusters can create. No node can have this name. */
  private static final String CLAIM = "claimed by a cluster";

  private LocalFolders() {}

  /** Claims a folder for one cluster, and creates it if necessary. */
  public static Path ofCluster(Path folder) {
    try {
      PrivateFiles.createFolders(folder);
      List<Path> there = filesIn(folder);
      if (!there.isEmpty()) {
        throw notEmpty(folder, there.get(0));
      }
      PrivateFiles.open(
              folder.resolve(CLAIM), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)
          .close();
      return folder;
    } catch (FileAlreadyExistsException taken) {
      throw Files.isDirectory(folder)
          ? notEmpty(folder, Path.of(taken.getFile()))
          : unusable(folder, taken.getFile() + " is a file", taken);
    } catch (AccessDeniedException forbidden) {
      throw unusable(folder, "this user may not write to " + forbidden.getFile(), forbidden);
    } catch (IOException failed) {
      throw unusable(folder, failed.getMessage(), failed);
    }
  }

  private static IllegalArgumentException notEmpty(Path folder, Path file) {
    return new IllegalArgumentException("the folder " + folder + " is not empty, '"
        + file.getFileName() + "' is in it: choose an empty one, because a cluster cannot continue"
        + " the work of another one. To keep data from one run of a program to the next, use"
        + " DistributedCluster");
  }

  private static IllegalArgumentException unusable(Path folder, String why, IOException cause) {
    return new IllegalArgumentException(
        "a cluster cannot use the folder " + folder + ": " + why
            + "; choose one that is empty or can be created, and is writable",
        cause);
  }

  /** The folder of a node. */
  static Path ofNode(Path cluster, String node) {
    if (!node.matches("[\\w.-]*\\w[\\w.-]*")) {
      throw new IllegalArgumentException("'" + node
          + "' cannot be the name of a folder: the name of a node with a disk may contain letters,"
          + " digits, '.', '-' and '_'");
    }
    return cluster.resolve(node);
  }

  /** Removes what a node has in its folder, if that is there. */
  static void empty(Path folder) {
    try {
      if (Files.isDirectory(folder)) {
        for (Path file : filesIn(folder)) {
          Files.delete(file);
        }
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
