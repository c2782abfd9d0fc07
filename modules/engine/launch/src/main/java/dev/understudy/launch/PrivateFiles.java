package dev.understudy.launch;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Creates folders with mode 700 and files with mode 600, from their first moment: those for data,
 * backups, keys, seeds, marks and feedback. A folder that exists keeps its mode. On a file system
 * without POSIX modes they get its usual rights.
 */
public final class PrivateFiles {
  private PrivateFiles() {}

  /** Like {@link Files#createDirectories}. The missing parents become private too. */
  public static Path createFolders(Path folder) throws IOException {
    return Files.createDirectories(folder, FileModes.initial(folder, "rwx------"));
  }

  /** Like {@link Files#createDirectory}. */
  public static Path createFolder(Path folder) throws IOException {
    return Files.createDirectory(folder, FileModes.initial(folder, "rwx------"));
  }

  /** Like {@link FileChannel#open}. A file that exists keeps its mode. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return FileChannel.open(file, Set.of(options), ofFile(file));
  }

  /** Like {@link Files#newOutputStream}. */
  public static OutputStream newOutputStream(Path file) throws IOException {
    return Channels.newOutputStream(open(file, CREATE, TRUNCATE_EXISTING, WRITE));
  }

  /** Like {@link Files#write}. */
  public static Path write(Path file, byte[] content) throws IOException {
    try (OutputStream out = newOutputStream(file)) {
      out.write(content);
    }
    return file;
  }

  /**
   * Writes or replaces a file in one step, durably: a reader finds all of one version, also after a
   * power cut. The new version is private whatever the old one was.
   */
  public static void replace(Path file, byte[] content) throws IOException {
    TemporaryFiles.replace(file, ofFile(file), part -> Files.write(part, content));
    TemporaryFiles.syncName(file);
  }

  /** Like {@link #replace}, and private on Windows too, where a file inherits its folder's rights. */
  public static void replaceSecret(Path file, TemporaryFiles.Content content) throws IOException {
    TemporaryFiles.replace(file, ofFile(file), part -> {
      AclFileAttributeView rights = Files.getFileAttributeView(part, AclFileAttributeView.class);
      if (rights != null && Files.getFileStore(part).supportsFileAttributeView("acl")) {
        rights.setAcl(List.of(AclEntry.newBuilder()
            .setType(AclEntryType.ALLOW)
            .setPrincipal(rights.getOwner())
            .setPermissions(AclEntryPermission.values())
            .build()));
      }
      content.writeTo(part);
    });
    TemporaryFiles.syncName(file);
  }

  /** The same for a text, in UTF-8. */
  public static void replaceSecret(Path file, String text) throws IOException {
    replaceSecret(file, part -> Files.writeString(part, text));
  }

  /**
   * Why a file of a course must not be handed out: it is an exam's or a student's, or it or its
   * folder is private and the course's README is not. Empty if it may be.
   */
  public static Optional<String> objectionToPublishing(Path course, Path file) throws IOException {
    if (TeachersFiles.contains(course, file)) {
      return Optional.of(onlyForTheTeacher(course, file));
    }
    Path readme = course.resolve("README.md");
    if (!Files.exists(readme) || !FileModes.isShared(readme)) {
      return Optional.empty();
    }
    return privatePartOf(course, file);
  }

  /**
   * The same for files of any folder, where a private one counts if the folder or another one is not.
   */
  public static Optional<String> objectionToPublishing(Path folder, List<Path> files)
      throws IOException {
    boolean isShared = FileModes.isShared(folder);
    Optional<String> objection = Optional.empty();
    for (Path file : files) {
      if (TeachersFiles.contains(folder, file)) {
        return Optional.of(onlyForTheTeacher(folder, file));
      }
      isShared |= FileModes.isShared(file);
      objection = objection.isPresent() ? objection : privatePartOf(folder, file);
    }
    return isShared ? objection : Optional.empty();
  }

  private static String onlyForTheTeacher(Path folder, Path file) {
    return folder.relativize(file) + " belongs to an exam, or has students' feedback or marks, so"
        + " nothing was written: move it, and its folder if it has one, out of " + folder;
  }

  private static Optional<String> privatePartOf(Path course, Path file) throws IOException {
    Path path = course;
    for (Path name : course.relativize(file)) {
      path = path.resolve(name);
      if (Files.exists(path) && !FileModes.isShared(path)) {
        return Optional.of("only its owner may read " + course.relativize(path) + ", so nothing was"
            + " written: move it out of the course, or publish it with chmod -R go+rX");
      }
    }
    return Optional.empty();
  }

  private static FileAttribute<?>[] ofFile(Path file) {
    return FileModes.initial(file, "rw-------");
  }
}
