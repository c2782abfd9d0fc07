package dev.understudy.lab.cli;

import dev.understudy.launch.PrivateFiles;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The folders of the project.
 *
 * @param root the folder with the script {@code lab}
 */
public record Project(Path root) {
  /** Makes the path absolute, because child processes have other working directories. */
  public Project {
    root = root.toAbsolutePath().normalize();
  }

  /** The project of the script that started this JVM, or else the current folder. */
  public static Project ofThisProcess() {
    return new Project(Path.of(System.getProperty("understudy.home", "")));
  }

  /** The committed notebooks. */
  public Path notebooks() {
    return root.resolve("notebooks");
  }

  /** The exercises, with the files of the learner. */
  public Path exercises() {
    return root.resolve("exercises");
  }

  /** The committed histories of operations. */
  public Path histories() {
    return root.resolve("docs/histories");
  }

  /** The committed benchmark results. */
  public Path benchmarkResults() {
    return root.resolve("benchmarks/results");
  }

  /** The folder for all files that commands write and that are not committed. */
  public Path privateFolder() {
    // The script names another place if the project folder is read-only.
    return root.resolve(System.getProperty("understudy.private", ".lab"));
  }

  /** A subfolder of the private folder, which is created if necessary. */
  public Path privateFolder(String name) {
    Path folder = privateFolder().resolve(name);
    try {
      return PrivateFiles.createFolders(folder);
    } catch (IOException failure) {
      throw new WrongInput("cannot write to " + folder + ": the project folder must be writable");
    }
  }
}
